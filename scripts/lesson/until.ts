import { AsyncLocalStorage } from 'node:async_hooks';
import { createWaiter, type Waiter } from '../../src/editor/extension/replay/waiter.ts';
import { realClock } from '../../src/platform/real/index.ts';

export { waitMsMax } from '../../src/editor/extension/replay/waiter.ts';

/** What has happened so far in the lab of the caller. */
const progress = new AsyncLocalStorage<Set<string>>();

/** How tests wait. */
export const waiter: Waiter = createWaiter(realClock, () => progress.getStore());
export const { until, noteProgress } = waiter;

/** Within `work`, noteProgress prolongs each wait. In real time, a busy machine is slow but not stuck. */
export function withProgress<T>(work: () => Promise<T>): Promise<T> {
  return progress.run(new Set(), work);
}
