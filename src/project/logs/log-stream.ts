import { createDeferred, type Disposable } from '../../base/index.ts';
import type { Pod, StatusError } from '../../kubernetes/api/index.ts';
import type { Transport } from '../../kubernetes/client/index.ts';

/** A transport that can also read a long answer as text. It must not split a character between two texts. */
export interface LogTransport extends Transport {
  stream(
    path: string,
    sink: { onText(text: string): unknown; onClose(error: StatusError | undefined): void },
  ): Disposable;
}

/** Kubernetes: PodLogOptions. */
export interface LogQuery {
  readonly container: string;
  readonly follow: boolean;
  readonly previous: boolean;
  readonly tailLines: number | undefined;
  readonly sinceTime: string | undefined;
}

/** A line of a log, without its line end. `time` is the kubelet's timestamp, or empty if the kubelet itself speaks. */
export interface StampedLine {
  readonly time: string;
  readonly text: string;
}

/** The answer is complete, the caller has aborted it, or it has failed. */
export type StreamEnd = 'complete' | 'aborted' | StatusError;

/** The rest of a longer line is left out. The length includes the timestamp. */
export const lineLengthMax = 16_384;

const timestamp = /^\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d)(?= )/;

/** Reads a container's log in whole lines. The stream waits for what `onLines` returns. Never rejects. */
export async function streamLog(
  transport: LogTransport,
  { metadata }: Pod,
  query: LogQuery,
  onLines: (lines: readonly StampedLine[]) => unknown,
  signal: AbortSignal,
): Promise<StreamEnd> {
  const parameters = new URLSearchParams({ timestamps: 'true' });
  for (const [name, value] of Object.entries(query))
    if (value !== undefined && value !== false) parameters.set(name, String(value));

  const end = createDeferred<StreamEnd>();
  let partial = '';
  const stream = transport.stream(`/api/v1/namespaces/${metadata.namespace}/pods/${metadata.name}/log?${parameters}`, {
    onText(text) {
      if (signal.aborted) return undefined;
      const lines = (partial + text).split('\n');
      partial = (lines.pop() ?? '').slice(0, lineLengthMax + 1);
      return lines.length === 0 ? undefined : onLines(lines.map(parseLine));
    },
    onClose(error) {
      // After an error, the next request brings the whole line.
      if (error === undefined && partial !== '' && !signal.aborted) onLines([parseLine(partial)]);
      end.resolve(error ?? 'complete');
    },
  });
  signal.addEventListener('abort', () => end.resolve('aborted'));
  return end.promise.finally(() => stream.dispose());
}

function parseLine(whole: string): StampedLine {
  const line = whole.length > lineLengthMax ? `${whole.slice(0, lineLengthMax).replace(/\p{Cs}$/u, '')}…` : whole;
  const time = timestamp.exec(line)?.[0] ?? '';
  return { time, text: time === '' ? line : line.slice(time.length + 1) };
}
