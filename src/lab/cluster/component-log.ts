import {
  type ByteReader,
  type ByteWriter,
  createBytePipe,
  createDeferred,
  type Disposable,
  Emitter,
  encodeText,
} from '../../base/index.ts';
import type { LogOptions } from '../../kubernetes/client/index.ts';
import { formatLogTime } from '../../linux/lib/index.ts';
import type { Clock } from '../../platform/index.ts';

/** How many lines of each component are kept, and how many characters of each line. */
const linesMax = 2000;
const lineLengthMax = 2000;

interface Line {
  readonly timeMs: number;
  readonly text: string;
}

/** The log of a component of the control plane. It becomes the log of its pod. */
export interface ComponentLog {
  info(text: string): void;
  error(text: string): void;
  read(options: LogOptions): ByteReader;
  onLine(listener: (line: string) => void): Disposable;
}

/**
 * A log in memory, in klog's format; without a component, the lines stay as they are. Every line also goes to `sink`. A
 * reader who follows it too slowly misses lines.
 */
export function createComponentLog(
  component: string | undefined,
  clock: Clock,
  sink: (line: string) => void,
): ComponentLog {
  let lines: Line[] = [];
  /** How many lines were dropped before the first one in `lines`. */
  let dropped = 0;
  let nextLine = createDeferred<void>();
  const written = new Emitter<string>();
  const write = (severity: 'I' | 'E', text: string) => {
    const timeMs = clock.nowMs();
    const head = component === undefined ? '' : `${severity}${klogTime(timeMs)}       1 ${component}] `;
    const line = `${head}${text}`.slice(0, lineLengthMax);
    if (lines.length >= 2 * linesMax) {
      dropped += lines.length - linesMax;
      lines = lines.slice(-linesMax);
    }
    lines.push({ timeMs, text: line });
    nextLine.resolve();
    nextLine = createDeferred();
    sink(line);
    written.fire(line);
  };
  /** Sends all lines from number `from` on, until the reader closes. */
  const follow = async (writer: ByteWriter, from: number, bytesOf: (some: readonly Line[]) => Uint8Array) => {
    for (let next = from; ;) {
      const more = nextLine.promise;
      const waiting = bytesOf(lines.slice(Math.max(0, next - dropped)));
      next = dropped + lines.length;
      if (waiting.length > 0) await writer.write(waiting);
      if (next === dropped + lines.length) await more;
    }
  };
  return {
    info: (text) => write('I', text),
    error: (text) => write('E', text),
    onLine: written.event,
    read({ tailLines, follow: isFollowed, timestamps, sinceSeconds, sinceTime }) {
      const sinceMs = sinceSeconds === undefined ? Date.parse(sinceTime ?? '') : clock.nowMs() - sinceSeconds * 1000;
      const textOf = ({ timeMs, text }: Line) =>
        timeMs < sinceMs ? '' : `${timestamps ? `${formatLogTime(timeMs)} ` : ''}${text}\n`;
      const bytesOf = (some: readonly Line[]) => encodeText(some.map(textOf).join(''));
      const { reader, writer } = createBytePipe();
      const last = dropped + lines.length;
      const first = tailLines === undefined ? dropped : Math.max(dropped, last - tailLines);
      if (isFollowed === true) follow(writer, first, bytesOf).catch(() => undefined);
      else {
        const shown = bytesOf(lines.slice(first - dropped));
        if (shown.length > 0) writer.write(shown).catch(() => undefined);
        writer.end();
      }
      return reader;
    },
  };
}

/** MMDD hh:mm:ss.uuuuuu, in UTC. */
export function klogTime(timeMs: number): string {
  const [date = '', time = ''] = new Date(timeMs).toISOString().split('T');
  return `${date.slice(5, 7)}${date.slice(8, 10)} ${time.slice(0, 12)}000`;
}
