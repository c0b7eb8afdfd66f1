import { type ByteReader, type ByteWriter, createDeferred } from '../../../../base/index.ts';
import type { ProcessStreams, TerminalSize } from '../../../../kubernetes/client/index.ts';
import { internalError } from '../http-errors.ts';
import type { RemoteStreams, StreamOptions } from './remote-streams.ts';

export interface LateStreams {
  readonly process: ProcessStreams;
  connect(remote: RemoteStreams): void;
  /** Says that the client's streams could not be opened. */
  fail(): void;
}

/** Streams for a process that starts before its client's streams are ready. */
export function createLateStreams(options: StreamOptions): LateStreams {
  const { promise: remote, resolve, reject } = createDeferred<RemoteStreams>();
  let connected: RemoteStreams | undefined;
  const whenConnected = (use: (streams: RemoteStreams) => unknown) => void remote.then(use, () => undefined);
  whenConnected((streams) => (connected = streams));
  const lateWriter = (name: 'stdout' | 'stderr'): ByteWriter => ({
    write: (chunk) =>
      connected === undefined
        ? remote.then((streams) => streams[name]?.write(chunk))
        : (connected[name]?.write(chunk) ?? Promise.resolve()),
    end: () => whenConnected((streams) => streams[name]?.end()),
    abort: (error) => whenConnected((streams) => streams[name]?.abort(error)),
  });
  const stdin: ByteReader = {
    read: async () => (connected ?? (await remote)).stdin?.read(),
    cancel: () => whenConnected((streams) => streams.stdin?.cancel()),
  };
  const onResize = (listener: (size: TerminalSize) => void) =>
    whenConnected(({ resize }) => readSizes(resize, listener));
  return {
    process: {
      tty: options.tty,
      ...(options.stdin && { stdin }),
      ...(options.stdout && { stdout: lateWriter('stdout') }),
      ...(options.stderr && { stderr: lateWriter('stderr') }),
      ...(options.tty && { onResize }),
    },
    connect: resolve,
    fail: () => reject(internalError('the client has gone')),
  };
}

/** Reads sizes such as {"Width":80,"Height":24}, one after the other. Invalid ones are ignored. */
async function readSizes(reader: ByteReader | undefined, listener: (size: TerminalSize) => void): Promise<void> {
  if (reader === undefined) return;
  let text = '';
  try {
    for (let chunk = await reader.read(); chunk !== undefined; chunk = await reader.read()) {
      text += Buffer.from(chunk).toString('latin1');
      for (let end = text.indexOf('}'); end >= 0; end = text.indexOf('}')) {
        const size = parseSize(text.slice(0, end + 1));
        text = text.slice(end + 1);
        if (size !== undefined) listener(size);
      }
      if (text.length > 1024) text = '';
    }
  } catch {
    // The connection is closed, so there are no more sizes.
  }
}

function parseSize(text: string): TerminalSize | undefined {
  const columns = /"Width"\s*:\s*(\d{1,5})\b/i.exec(text)?.[1];
  const rows = /"Height"\s*:\s*(\d{1,5})\b/i.exec(text)?.[1];
  return columns === undefined || rows === undefined ? undefined : { columns: Number(columns), rows: Number(rows) };
}
