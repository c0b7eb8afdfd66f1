import childProcess from 'node:child_process';
import { PassThrough, type Readable } from 'node:stream';
import { containerDescriptor } from './container-files.ts';
import type { EmscriptenModule } from './emscripten.ts';
import { Endpoint, endpointOf, openEndpoint } from './endpoint.ts';
import { StandardStream } from './standard-streams.ts';

/** pipe(2), or socketpair(2) if it goes both ways. Returns the two descriptors. */
export function openPipe(module: EmscriptenModule, isDuplex: boolean): readonly number[] {
  const [down, up] = [new PassThrough(), isDuplex ? new PassThrough() : undefined];
  return [new Endpoint().attach(down, up), new Endpoint().attach(up, down)].map((end) => openEndpoint(module, end));
}

/** What Python's `subprocess` asks for. `stdio` has three descriptors of the interpreter. */
export interface ChildRequest {
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly cwd: string;
  readonly stdio: readonly number[];
  readonly detached: boolean;
}

/**
 * Starts a program of the container. Resolves with its pid, or with the code of an error. onExit gets the exit code or
 * the name of a signal.
 */
export function spawnChild(
  module: EmscriptenModule,
  { args: [file = '', ...args], stdio, ...options }: ChildRequest,
  onExit: (pid: number, end: number | string) => void,
): Promise<number | string> {
  const ends = stdio.map((descriptor) => endpointOf(module, descriptor));
  const child = childProcess.spawn(file, args, {
    ...options,
    stdio: ends.map((end, index) =>
      end instanceof StandardStream ? end.share() : end ? 'pipe' : containerDescriptor(module, stdio[index] ?? index),
    ),
  });
  for (const [index, end] of ends.entries()) {
    const pipe = child.stdio[index];
    if (end === undefined || !pipe || child.pid === undefined) continue;
    end.referenceCount++; // the child has its own reference
    const { source, sink } = end.streams;
    pipe.on('error', () => undefined);
    if (index === 0) child.once('exit', () => end.release());
    else pipe.once('close', () => end.release());
    if (index === 0) source?.pipe(pipe as NodeJS.WritableStream);
    else if (sink !== undefined) (pipe as Readable).pipe(sink, { end: false });
  }
  return new Promise((resolve) => {
    child.once('spawn', () => resolve(child.pid ?? 0));
    child.once('error', (error: NodeJS.ErrnoException) => resolve(error.code ?? 'EIO'));
    child.once('exit', (code, signal) => onExit(child.pid ?? 0, signal ?? code ?? 0));
  });
}
