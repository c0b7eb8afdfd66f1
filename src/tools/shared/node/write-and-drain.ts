import type { Writable } from 'node:stream';

/** Writes bytes. Resolves when the stream can take more, or is closed. A closed stream drops the bytes. */
export function writeAndDrain(stream: Writable, bytes: Uint8Array): Promise<void> {
  return new Promise((resolve) => {
    if (stream.destroyed || stream.write(bytes)) return resolve();
    const done = () => {
      stream.off('drain', done).off('close', done);
      resolve();
    };
    stream.on('drain', done).on('close', done);
  });
}
