import { Readable } from 'node:stream';
import { type Answer, type ChildMessage, cancelledCode, inputBytesMax } from './node-messages.ts';

/** How a program talks to the runtime, in a child process or in a Worker. */
interface Channel {
  ask(make: (id: number) => ChildMessage, onAnswer: (answer: Answer) => void): number;
  hold(id: number, isHeld: boolean): void;
  tell(message: ChildMessage): void;
}

/** Makes `process.stdin`. It asks for input, and keeps the program running, only while the program reads it. */
export function createStandardInput({ ask, hold, tell }: Channel): Readable {
  let request = 0;
  let isHeld = true;
  /** As in Node.js, pause() also stops a read that begins before the next tick. */
  let isPausing = false;
  const read = (): void => {
    if (isPausing) return process.nextTick(onStopped);
    request = ask((id) => ({ type: 'input', id, length: inputBytesMax }), onAnswer);
    hold(request, isHeld);
  };
  const onAnswer = ({ data, error }: Answer): void => {
    if (input.destroyed) return;
    if (error === undefined) input.push(data ? Buffer.from(data, 'base64') : null);
    else if (error.code === cancelledCode) onStopped();
    else input.destroy(Object.assign(new Error(`read ${error.code}`), { code: error.code, syscall: 'read' }));
  };
  const onStopped = (): void => {
    if (input.destroyed) return;
    if (input.readableFlowing || input.listenerCount('readable') > 0) read();
    else input.push(Buffer.alloc(0)); // ends this read without data
  };
  const cancel = () => {
    isPausing = true;
    process.nextTick(() => (isPausing = false));
    tell({ type: 'cancelInput', id: request });
  };
  const holdIf = (value: boolean) => () => {
    isHeld = value;
    hold(request, value);
    return input;
  };
  // Without a buffer to fill, the stream does not read ahead.
  const input: Readable = new Readable({ highWaterMark: 0, read });
  input.on('pause', cancel).on('close', cancel);
  return Object.assign(input, { fd: 0, ref: holdIf(true), unref: holdIf(false) });
}
