import type { Message } from '../../base/index.ts';
import type { SchedulingDecision } from '../../kubernetes/api/index.ts';

/** One stop of a request's way. */
export interface Stop {
  readonly id:
    | 'send'
    | 'authentication'
    | 'authorization'
    | 'admission'
    | 'store'
    | 'replicaset'
    | 'pods'
    | 'pods-ended'
    | 'schedule'
    | 'start'
    | 'ready'
    | 'endpoints';
  /** Milliseconds after the request's start. */
  readonly atMs: number;
  /** True for those that talk to the API server. False for what happens inside it. */
  readonly isOutside: boolean;
  /** What happens, and more in a second line. */
  readonly title: Message;
  readonly line: Message;
  /** The chosen stop: a heading, and one or two sentences. */
  readonly heading: Message;
  readonly text: Message;
  /** The object that came of it, as it was then. */
  readonly object?: {
    readonly group: string;
    readonly resource: string;
    readonly namespace?: string;
    readonly name: string;
    readonly revision: string;
  };
  /** Lines of code: the request, or the fields that were added or changed. */
  readonly code?: readonly { readonly text: string; readonly isNew?: true }[];
  readonly decision?: SchedulingDecision;
}

/** Where the time went. */
export interface Phase {
  readonly label: Message;
  readonly fromMs: number;
  readonly toMs: number;
  readonly isControlPlane?: true;
}

/** What one request set off. */
export interface Story {
  /** The request's header Kubectl-Command. */
  readonly command: string | undefined;
  /** Where the request came from. */
  readonly origin: Message;
  /** The revision of the write. */
  readonly revision: string;
  readonly summary: Message;
  readonly phases: readonly Phase[];
  /** In the order of time. */
  readonly stops: readonly Stop[];
  /** When the sender got its answer, in ms after the start. */
  readonly answeredMs: number;
}
