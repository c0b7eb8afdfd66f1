/** Tells the virtual clock of scripts/lesson/virtual-time.ts what is going on in a browser. */
import type { IdleDetector } from '../../../scripts/lesson/idle.ts';
import { countWaitingTurns, onNextTurn } from '../../../src/platform/browser/event-loop.ts';

type WorkerClass = new (...args: unknown[]) => { terminate(): void };

const workers = new Set<object>();
const scope = globalThis as unknown as { Worker: WorkerClass };
scope.Worker = class extends scope.Worker {
  constructor(...args: unknown[]) {
    super(...args);
    workers.add(this);
  }

  override terminate(): void {
    workers.delete(this);
    super.terminate();
  }
};

const cryptoJobs = new Set<Promise<unknown>>();
for (const name of ['generateKey', 'importKey', 'exportKey', 'sign', 'verify', 'digest'] as const) {
  const start = crypto.subtle[name];
  const startAndNote = (...args: unknown[]) => {
    const job = Reflect.apply(start, crypto.subtle, args) as Promise<unknown>;
    const ended: Promise<unknown> = Promise.allSettled([job]).then(() => cryptoJobs.delete(ended));
    cryptoJobs.add(ended);
    return job;
  };
  Object.assign(crypto.subtle, { [name]: startAndNote });
}

/** Files and sockets are in memory, so their work is over when no turn of the event loop is wanted. */
export function createIdleDetector(): IdleDetector {
  return {
    async untilIdle() {
      do {
        await Promise.all(cryptoJobs);
        await new Promise<void>(onNextTurn);
      } while (countWaitingTurns() > 0 || cryptoJobs.size > 0);
      return workers.size;
    },
    dispose() {},
  };
}

/** A browser does not say whether a Worker sleeps, so each counts as working. */
export function watchChildActivity() {
  return { countSleepingPods: () => 0, letCompute: async () => {}, dispose() {} };
}
