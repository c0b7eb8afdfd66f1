/**
 * Takes the place of src/lab/jq/thread.ts. Without shared memory, jq can't wait for an answer. So a request without one
 * ends the run, and jq starts again when the answer is there. It then gets the same answers and times as before, and
 * what it has written already is left out.
 */
import { on, once } from 'node:events';
import { type MessagePort, parentPort, Worker, workerData } from 'node:worker_threads';
import type { JqAnswer, JqEnd, JqRequest, JqStart, JqThread, RunJq } from '../../lab/jq/messages.ts';
import { realClock } from '../../platform/real/clock.ts';

/** Each answer costs a run. So a read collects input until it pauses, or for at most this long. */
const inputPauseMs = 20;
const collectMsMax = 500;
/** All input is kept for the next run. */
const inputBytesMax = 64 * 1024 ** 2;
/** jq writes this much, or as much again as before, and then waits for its reader. */
const aheadBytesMin = 1024 ** 2;

type Answer = (request: JqRequest) => Promise<JqAnswer>;
/** A write has no answer. `drain` has one when all earlier writes are done. */
type Request = JqRequest | { readonly type: 'drain' };

/** Starts the thread, and answers its requests in their order. */
export function startJqThread(start: JqStart, answer: Answer): JqThread {
  const worker = new Worker('jq.js', { workerData: start });
  const read = createCollectingRead(answer);
  const answerAll = async (): Promise<JqEnd> => {
    let inputBytes = 0;
    for await (const [request] of on(worker, 'message') as AsyncIterable<[Request | JqEnd]>) {
      if (request.type === 'exit') return request;
      const reply = request.type === 'drain' ? {} : await (request.type === 'read' ? read(request) : answer(request));
      inputBytes += reply.bytes?.length ?? 0;
      if (inputBytes > inputBytesMax) break;
      if (request.type !== 'write') worker.postMessage(reply);
    }
    return {
      type: 'exit',
      exitCode: 2,
      message: `jq: error: a browser takes ${inputBytesMax / 1024 ** 2} MiB of input`,
    };
  };
  return { worker, ended: answerAll(), stop: () => void worker.terminate() };
}

function createCollectingRead(answer: Answer): (request: JqRequest & { type: 'read' }) => Promise<JqAnswer> {
  /** By descriptor, the read that has begun and is not yet handed on. */
  const begun = new Map<number, Promise<JqAnswer>>();
  return async (request) => {
    const first = await (begun.get(request.descriptor) ?? answer(request));
    begun.delete(request.descriptor);
    if (first.bytes === undefined) return first;

    const chunks = [first.bytes];
    let sizeBytes = first.bytes.length;
    const endMs = realClock.elapsedMs() + collectMsMax;
    while (realClock.elapsedMs() < endMs && sizeBytes <= inputBytesMax) {
      const next = answer(request);
      const bytes = await new Promise<Uint8Array | undefined>((resolve) => {
        const pause = realClock.schedule(inputPauseMs, () => resolve(undefined));
        void next
          .then(
            ({ bytes }) => bytes,
            () => undefined,
          )
          .then(resolve)
          .finally(() => pause.dispose());
      });
      if (bytes === undefined) {
        begun.set(request.descriptor, next);
        break;
      }
      chunks.push(bytes);
      sizeBytes += bytes.length;
    }
    return { bytes: new Uint8Array(Buffer.concat(chunks)) };
  };
}

/** Runs jq in the thread until no answer is missing, and tells the process how it has ended. */
export async function serveJq(run: RunJq): Promise<void> {
  const port = parentPort as MessagePort;
  const answers: JqAnswer[] = [];
  const timesMs: number[] = [];
  const { now } = Date;
  let sentBytes = 0;
  for (;;) {
    const sentBytesMax = sentBytes + Math.max(sentBytes, aheadBytesMin);
    const seen = { answers: 0, times: 0, bytes: 0 };
    let missing: Request | undefined;
    const write = ({ descriptor, bytes }: JqRequest & { type: 'write' }): JqAnswer | undefined => {
      const fresh = bytes.subarray(Math.max(0, sentBytes - seen.bytes));
      seen.bytes += bytes.length;
      sentBytes += fresh.length;
      if (fresh.length > 0) port.postMessage({ type: 'write', descriptor, bytes: fresh } satisfies Request);
      return sentBytes > sentBytesMax ? undefined : {};
    };
    const ask = (request: JqRequest): JqAnswer => {
      const known = missing ? undefined : request.type === 'write' ? write(request) : answers[seen.answers++];
      if (known !== undefined) return known;
      missing ??= request.type === 'write' ? { type: 'drain' } : request;
      throw new Error('jq has to wait');
    };
    Date.now = () => (timesMs[seen.times++] ??= now());

    const end = await run(workerData as JqStart, ask);
    port.postMessage(missing ?? end);
    if (missing === undefined) return;
    const [reply] = await once(port, 'message');
    if (missing.type !== 'drain') answers.push(reply as JqAnswer);
  }
}
