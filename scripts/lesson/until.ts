import { AsyncLocalStorage } from 'node:async_hooks';
import { createWaiter, type Waiter } from '../../src/editor/extension/course/player/waiter.ts';
import { realClock } from '../../src/platform/real/index.ts';
import { waitFactor } from '../wait-limits.ts';

export { waitMsMax } from '../../src/editor/extension/course/player/waiter.ts';

/** What has happened so far in the lab of the caller. */
const progress = new AsyncLocalStorage<Set<string>>();

/** How tests wait. */
export const waiter: Waiter = createWaiter(realClock, () => progress.getStore());
export const { noteProgress } = waiter;

/** The waiter's `until`. Under `withLongerWaits`, a wait that runs out begins again. */
export const until: Waiter['until'] = async (what, holds, periodMs) => {
  for (let roundsLeft = waitFactor() - 1; roundsLeft > 0; roundsLeft--) {
    const runOut = 'the round has run out';
    try {
      return await waiter.until(() => runOut, holds, periodMs);
    } catch (error) {
      if (!(error instanceof Error) || error.message !== runOut) throw error;
    }
  }
  return waiter.until(what, holds, periodMs);
};

/** Within `work`, noteProgress prolongs each wait. In real time, a busy machine is slow but not stuck. */
export function withProgress<T>(work: () => Promise<T>): Promise<T> {
  return progress.run(new Set(), work);
}
