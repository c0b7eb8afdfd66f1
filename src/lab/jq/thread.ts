/** Both ends of jq's thread. jq's calls are synchronous, so the thread sleeps on shared memory until its answer is there. */
import { on } from 'node:events';
import path from 'node:path';
import { MessageChannel, type MessagePort, receiveMessageOnPort, Worker, workerData } from 'node:worker_threads';
import type { JqAnswer, JqEnd, JqRequest, JqStart, JqThread, RunJq } from './messages.ts';

interface ThreadData {
  readonly start: JqStart;
  /** Takes the requests, and brings the answers. */
  readonly port: MessagePort;
  /** Its only item becomes 1 when an answer is on the port. */
  readonly answered: Int32Array;
}

/** Starts the thread, and answers its requests in their order. */
export function startJqThread(start: JqStart, answer: (request: JqRequest) => Promise<JqAnswer>): JqThread {
  const { port1: port, port2 } = new MessageChannel();
  const answered = new Int32Array(new SharedArrayBuffer(4));
  const worker = new Worker(path.join(__dirname, 'jq.js'), {
    workerData: { start, port: port2, answered } satisfies ThreadData,
    transferList: [port2],
    resourceLimits: { maxOldGenerationSizeMb: 64, stackSizeMb: 8 },
  });
  const answerAll = async (): Promise<JqEnd> => {
    for await (const [request] of on(port, 'message') as AsyncIterable<[JqRequest | JqEnd]>) {
      if (request.type === 'exit') return request;
      port.postMessage(await answer(request));
      Atomics.store(answered, 0, 1);
      Atomics.notify(answered, 0);
    }
    return { type: 'exit', exitCode: 1 };
  };
  const stop = (): void => {
    port.close();
    void worker.terminate();
  };
  return { worker, ended: answerAll(), stop };
}

/** Runs jq in the thread, and tells the process how it has ended. */
export async function serveJq(run: RunJq): Promise<void> {
  const { start, port, answered } = workerData as ThreadData;
  const ask = (request: JqRequest): JqAnswer => {
    Atomics.store(answered, 0, 0);
    port.postMessage(request);
    // The notification of the previous answer may come late.
    while (Atomics.load(answered, 0) === 0) Atomics.wait(answered, 0, 0);
    return receiveMessageOnPort(port)?.message as JqAnswer;
  };
  port.postMessage(await run(start, ask));
}
