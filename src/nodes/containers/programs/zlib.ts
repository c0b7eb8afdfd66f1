import { concatBytes } from '../../../base/index.ts';
import { FileError } from '../files/inodes.ts';
import type { Process } from '../process/process.ts';
import { allChunks } from './long-bytes.ts';

/** The bytes are not what gzip writes. */
export class GzipError extends Error {}

/**
 * The machine's zlib. A simulated clock stands still while it works: while output is wanted, and input is not. At other
 * times it waits for a program, which may wait for the clock.
 */
function openZlib({ system: { clock } }: Process, mode: 'compress' | 'decompress') {
  const stream = mode === 'compress' ? new CompressionStream('gzip') : new DecompressionStream('gzip');
  const writer = stream.writable.getWriter();
  const reader = (stream.readable as ReadableStream<Uint8Array>).getReader();
  const waits: Record<'read' | 'write', Promise<unknown>> = { read: Promise.resolve(), write: Promise.resolve() };
  const hold = <T>(side: keyof typeof waits, work: Promise<T>): Promise<T> => {
    waits[side] = work;
    clock.holdFor?.(Promise.race([waits.read, waits.write]).catch(() => undefined));
    return work;
  };
  return {
    read: () => hold('read', reader.read()),
    write: (bytes: Uint8Array) => hold('write', writer.write(new Uint8Array(bytes))),
    close(): Promise<void> {
      void hold('write', reader.closed);
      return writer.close();
    },
    abort: (error: unknown) => writer.abort(error).catch(() => undefined),
    cancel: () => reader.cancel().catch(() => undefined),
  };
}

/** Compresses a stream of bytes, or decompresses it. Throws GzipError if it can't be decompressed. */
export async function* recoded(
  process: Process,
  input: AsyncIterable<Uint8Array>,
  mode: 'compress' | 'decompress',
): AsyncGenerator<Uint8Array> {
  const zlib = openZlib(process, mode);
  let inputError: unknown;
  const feeding = (async () => {
    try {
      for await (const chunk of input) await zlib.write(chunk);
      await zlib.close();
    } catch (error) {
      inputError = error;
      await zlib.abort(error);
    }
  })();
  try {
    while (true) {
      const { value } = await process.block(
        zlib.read().catch((error: unknown) => {
          throw inputError instanceof FileError ? inputError : new GzipError(String(error));
        }),
      );
      if (value === undefined) break;
      yield value;
    }
    await feeding;
  } finally {
    await zlib.cancel();
  }
}

/** Like recoded, for bytes that are all there. It takes no simulated time. Throws MemoryLimitError. */
export function recodeBytes(process: Process, bytes: Uint8Array, mode: 'compress' | 'decompress'): Promise<Uint8Array> {
  const input = async function* () {
    yield bytes;
  };
  const work = allChunks(recoded(process, input(), mode)).then(concatBytes);
  process.system.clock.holdFor?.(work);
  return work;
}

/** Compresses what is written to it. `emit` gets the compressed bytes. */
export function compressor(process: Process, emit: (bytes: Uint8Array) => Promise<void>) {
  const zlib = openZlib(process, 'compress');
  const emitting = (async () => {
    try {
      for (let next = await zlib.read(); !next.done; next = await zlib.read()) await emit(next.value);
    } finally {
      await zlib.cancel();
    }
  })();
  emitting.catch(() => undefined); // end() throws it
  return {
    write: (bytes: Uint8Array): Promise<void> => process.block(zlib.write(bytes)),
    async end(): Promise<void> {
      await process.block(zlib.close());
      await process.block(emitting);
    },
  };
}
