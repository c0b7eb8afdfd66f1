import { concatBytes, createDeferred, DisposableStore } from '../../../base/index.ts';
import { type ByteStream, relaying } from '../../shared/index.ts';
import type { Docker } from '../docker-command.ts';
import { noTerminalError } from './ask-user.ts';

/** How a process is connected to this terminal. */
export interface StreamMode {
  readonly tty: boolean;
  readonly interactive: boolean;
}

const frameHeadBytes = 8;
/** Ctrl-P, then Ctrl-Q, leaves a container and lets it run. */
const controlP = 16;
const controlQ = 17;

/** The output of a process. Without a terminal, each piece has a head with its stream and its length. */
export async function* outputFrames(
  chunks: AsyncIterable<Uint8Array>,
  tty: boolean,
): AsyncIterable<{ readonly isError: boolean; readonly data: Uint8Array }> {
  let rest: Uint8Array = new Uint8Array();
  for await (const chunk of chunks) {
    if (tty) yield { isError: false, data: chunk };
    else rest = concatBytes([rest, chunk]);
    while (rest.length >= frameHeadBytes) {
      const end = frameHeadBytes + new DataView(rest.buffer, rest.byteOffset).getUint32(4);
      if (rest.length < end) break;
      yield { isError: rest[0] !== 1, data: rest.subarray(frameHeadBytes, end) };
      rest = rest.subarray(end);
    }
  }
}

/** Copies the output of a process to stdout and stderr. */
export async function copyOutput({ machine }: Docker, chunks: AsyncIterable<Uint8Array>, tty: boolean): Promise<void> {
  for await (const { isError, data } of outputFrames(chunks, tty))
    await relaying(isError ? machine.errors : machine.output, 'program').write(data);
}

/** Throws if a process needs keys from a terminal, but the input is a file or a pipe. */
export function requireTerminal({ machine }: Docker, { tty, interactive }: StreamMode): void {
  if (tty && interactive && !machine.input.isTerminal) throw noTerminalError(machine, 'the input device is not a TTY');
}

/** Connects a running process to this terminal. `path` is its container or exec in the API. */
export async function joinTerminal(
  docker: Docker,
  path: string,
  stream: ByteStream,
  { tty, interactive }: StreamMode,
): Promise<'ended' | 'detached'> {
  const { input, output } = docker.machine;
  const disposables = new DisposableStore();
  const detached = createDeferred<'detached'>();
  const sendInput = async () => {
    let held: Uint8Array = new Uint8Array();
    for await (const chunk of input.chunks()) {
      const keys = concatBytes([held, chunk]);
      if (tty && keys[0] === controlP && keys[1] === controlQ) return detached.resolve('detached');
      held = tty && keys.length === 1 && keys[0] === controlP ? keys : new Uint8Array();
      if (held.length === 0) await stream.write(keys);
    }
    stream.end();
  };
  if (tty && output.isTerminal) {
    // This fails if the process has just ended.
    const resize = () =>
      void docker.engine.post(`${path}/resize`, { h: output.rows, w: output.columns }).catch(() => undefined);
    disposables.add(output.onResize(resize));
    resize();
  }
  if (tty && interactive) disposables.add(input.rawMode());
  if (interactive) sendInput().catch(() => stream.end());
  try {
    return await Promise.race([
      copyOutput(docker, stream.chunks(), tty).then(() => 'ended' as const),
      detached.promise,
    ]);
  } finally {
    disposables.dispose();
    stream.destroy();
  }
}
