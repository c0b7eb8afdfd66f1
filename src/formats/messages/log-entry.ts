import type { Message } from '../../base/index.ts';

/** One row of a workload's merged logs. It is plain JSON. */
export type LogEntry =
  /** What a container has written. Of all control characters, it may have only tabs and the sequences for colours. */
  | { readonly type: 'line'; readonly source: LogSource; readonly text: string }
  /** What has happened to a pod or a container, or without a source to the connection. */
  | { readonly type: LogMark; readonly source?: LogSource; readonly text: Message };

/** `failed`: a container has ended with an error. `skipped`: its log is too fast. `note`: anything else that explains a gap. */
export type LogMark = 'added' | 'removed' | 'ended' | 'failed' | 'skipped' | 'note';

/** The pod, or the container, that an entry is about. */
export interface LogSource {
  readonly pod: string;
  /** The random end of a generated name. Within one workload, it is enough to tell the pod. */
  readonly suffix?: string;
  /** Only if the pod has several containers. */
  readonly container?: string;
  /** The index of the pod's colour, below `logColourCount`. */
  readonly colour: number;
}

/** Pods share a colour only if more than so many exist at a time. */
export const logColourCount = 6;

/** What a mark begins with. stern marks pods with + and -. */
export const logSigns: Readonly<Record<LogMark, string>> = {
  added: '+',
  removed: '-',
  ended: '■',
  failed: '×',
  skipped: '…',
  note: '…',
};

/** A pod's name, or `pod/container`. Empty without a pod. */
export const labelOfLog = ({
  pod = '',
  container,
}: {
  readonly pod?: string | undefined;
  readonly container?: string | undefined;
}): string => (container === undefined ? pod : `${pod}/${container}`);
