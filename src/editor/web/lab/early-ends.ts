/** Counts how often in a row the tab has ended soon after a container's program started. */
import type { Disposable } from '../../../base/index.ts';
import type { Clock } from '../../../platform/index.ts';

/** A program that fills the tab's memory does so within this time. Against a slower one, the learner has time to act. */
export const soonMs = 60_000;
/** One early end may be a shutdown, or a tab that the browser has discarded. */
const endsBeforeAsking = 2;

/** A number that outlasts the tab, also when it is killed. */
export interface StoredCount {
  get(): number;
  set(count: number): void;
}

/** The record of one visit. */
export interface EarlyEnds {
  /** True if the visits before this one have ended as a faulty program would end them. */
  readonly isSuspect: boolean;
  /** From now on, and for `soonMs`, an end of the tab counts. */
  noteStart(): void;
  /** No program runs, so an end of the tab does not count. */
  noteIdle(): void;
}

/** A tab can't store anything as it crashes. So the count is raised at each start, and reset when the tab outlives it. */
export function countEarlyEnds(stored: StoredCount, clock: Clock, wasClosed: boolean): EarlyEnds {
  let before = wasClosed ? 0 : stored.get();
  let timer: Disposable | undefined;
  const store = (count: number) => count === stored.get() || stored.set(count);
  const noteIdle = () => {
    timer?.dispose();
    store(0);
  };
  const isSuspect = before >= endsBeforeAsking;
  store(before);

  return {
    isSuspect,
    noteIdle,
    noteStart() {
      store(before + 1);
      timer?.dispose();
      timer = clock.schedule(soonMs, () => {
        before = 0;
        noteIdle();
      });
    },
  };
}
