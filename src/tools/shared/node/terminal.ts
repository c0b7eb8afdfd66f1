import type { ReadStream, WriteStream } from 'node:tty';
import { inEnglish, type Message, toDisposable } from '../../../base/index.ts';
import type { Input, Output } from '../machine.ts';

/** stdout or stderr. Text is dropped if nobody reads it any more. */
export function toOutput(stream: WriteStream): Output {
  stream.on('error', (error: NodeJS.ErrnoException) => {
    // `kubectl get pods | head -1` closes the pipe early. This is no error.
    if (error.code === 'EPIPE') process.exit(0);
    // A terminal that was closed takes no more text, but the tool may have to clean up.
    if (error.code !== 'EIO' || !stream.isTTY) throw error;
  });
  return {
    isTerminal: stream.isTTY === true,
    get columns() {
      return stream.columns ?? 80;
    },
    get rows() {
      return stream.rows ?? 24;
    },
    write: (data) =>
      new Promise((resolve) => {
        if (data.length === 0 || stream.write(data, () => resolve())) resolve();
      }),
    t: inEnglish,
    onResize(run) {
      stream.on('resize', run);
      return toDisposable(() => stream.off('resize', run));
    },
  };
}

/** Standard input. It is opened when a command first reads from it. */
export function toInput(getStream: () => ReadStream, getKeyboardAdvice?: () => Message | undefined): Input {
  return {
    get keyboardAdvice() {
      return getKeyboardAdvice?.();
    },
    get isTerminal() {
      return getStream().isTTY === true;
    },
    async readAll() {
      const chunks: Uint8Array[] = [];
      for await (const chunk of getStream()) chunks.push(chunk as Uint8Array);
      return Buffer.concat(chunks);
    },
    chunks: () => ({ [Symbol.asyncIterator]: () => readChunks(getStream()) }),
    rawMode() {
      const stream = getStream();
      if (stream.isTTY !== true) return toDisposable(() => undefined);
      stream.setRawMode(true);
      return toDisposable(() => {
        stream.setRawMode(false);
        stream.pause();
      });
    },
  };
}

/** A stream's own iterator ends only after a pending read, so a question that nobody answers would keep the process. */
function readChunks(stream: ReadStream): AsyncIterator<Uint8Array> {
  const chunks: AsyncIterator<Uint8Array> = stream[Symbol.asyncIterator]();
  const end = { done: true, value: undefined } as const;
  let isEnded = false;
  return {
    next: () => chunks.next().catch((error: unknown) => (isEnded ? end : Promise.reject(error))),
    async return() {
      isEnded = true;
      stream.destroy();
      return end;
    },
  };
}
