import type { Answer, ChildMessage } from '../../../images/nodejs/node-messages.ts';
import { setReferenced } from '../../../platform/browser/event-loop.ts';
import type { FromWorker } from '../processes/worker-messages.ts';

/** Taken at the start, because the program does not get it. */
const postToLab = (globalThis as unknown as { postMessage(message: FromWorker): void }).postMessage.bind(globalThis);

const waiting = new Map<number, (answer: Answer) => void>();
let lastId = 0;
let isClosed = false;

/** Sends a message to the lab's thread, unless the process has ended. */
export function post(message: FromWorker): void {
  if (!isClosed) postToLab(message);
}

/** Sends a message to the runtime. */
export function tell(message: ChildMessage): void {
  post({ type: 'runtime', message });
}

/** Sends a request to the runtime, and keeps the program running until the answer arrives. */
export function ask(make: (id: number) => ChildMessage): Promise<Answer> {
  const id = ++lastId;
  return new Promise((resolve) => {
    waiting.set(id, resolve);
    setReferenced(resolve, true);
    tell(make(id));
  });
}

/** Says if a request that has no answer yet keeps the program running. */
export function hold(id: number, isHeld: boolean): void {
  const resolve = waiting.get(id);
  if (resolve !== undefined) setReferenced(resolve, isHeld);
}

/** Gives an answer to the function that has asked. */
export function settle(answer: Answer): void {
  const resolve = waiting.get(answer.id);
  if (resolve === undefined) return;
  waiting.delete(answer.id);
  resolve(answer);
  setReferenced(resolve, false);
}

/** Ends the process. Code may run on until the lab stops the Worker, but nothing of it reaches the lab. */
export function closeChannel(code: number): void {
  post({ type: 'exit', code });
  isClosed = true;
}

/** True after `closeChannel`. */
export function hasEnded(): boolean {
  return isClosed;
}
