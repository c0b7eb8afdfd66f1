import { AsyncLocalStorage } from 'node:async_hooks';
import { realClock } from '../../src/platform/real/index.ts';

/** A wait fails after so long without progress. */
const stallMsMax = 60_000;
/** With progress, it fails after so long. */
export const waitMsMax = 300_000;

/** What has happened so far in the lab of the caller. */
const progress = new AsyncLocalStorage<Set<string>>();

/** Waits until something holds. Rejects with `what` after a minute without progress. */
export async function until(what: () => string, holds: () => boolean | Promise<boolean>, periodMs = 25): Promise<void> {
  const seen = progress.getStore();
  const startMs = realClock.elapsedMs();
  let latest = { count: seen?.size, atMs: startMs };
  while (!(await holds())) {
    const nowMs = realClock.elapsedMs();
    if (seen?.size !== latest.count) latest = { count: seen?.size, atMs: nowMs };
    if (nowMs - latest.atMs > stallMsMax || nowMs - startMs > waitMsMax) throw new Error(what());
    await realClock.sleep(periodMs);
  }
}

/** Within `work`, noteProgress prolongs each wait. In real time, a busy machine is slow but not stuck. */
export function withProgress<T>(work: () => Promise<T>): Promise<T> {
  return progress.run(new Set(), work);
}

/** A line counts as progress if it is new in more than its numbers, such as an age. */
export function noteProgress(text: string): void {
  for (const line of text.split('\n')) progress.getStore()?.add(line.replaceAll(/[\d\s]+/g, ' '));
}
