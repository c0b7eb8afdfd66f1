import { type Disposable, toDisposable } from '../base/index.ts';
import { sleepOn } from './sleep.ts';
import type { Clock } from './world.ts';

const beatMs = 20;
/** So much counts of the time between two beats. The rest was a stall. */
const beatMsMax = 80;

/**
 * A clock whose timers and `elapsedMs` leave out the time in which this process stands still. After a stall, timers
 * keep their distances, and the work between them gets done. `nowMs` stays the date. It has a timer until it is disposed.
 */
export function createStallFreeClock(base: Clock): Clock & Disposable {
  let beatAtMs = base.elapsedMs();
  let stalledBeforeMs = 0;
  const stalledMs = (): number => stalledBeforeMs + Math.max(0, base.elapsedMs() - beatAtMs - beatMsMax);
  const beat = (): void => {
    stalledBeforeMs = stalledMs();
    beatAtMs = base.elapsedMs();
    nextBeat = base.schedule(beatMs, beat);
  };
  let nextBeat = base.schedule(beatMs, beat);

  const clock: Clock & Disposable = {
    nowMs: () => base.nowMs(),
    elapsedMs: () => Math.min(base.elapsedMs(), beatAtMs + beatMsMax) - stalledBeforeMs,
    holdFor: base.holdFor,
    schedule(delayMs, run) {
      if (delayMs <= 0) return base.schedule(0, run);
      const dueMs = clock.elapsedMs() + delayMs;
      const wait = (waitMs: number): Disposable => {
        const stalledAtStartMs = stalledMs();
        return base.schedule(waitMs, () => {
          const leftMs = stalledMs() > stalledAtStartMs ? dueMs - clock.elapsedMs() : 0;
          if (leftMs > 0) timer = wait(leftMs);
          else run();
        });
      };
      let timer = wait(delayMs);
      return toDisposable(() => timer.dispose());
    },
    sleep: (delayMs, signal) => sleepOn(clock, delayMs, signal),
    dispose() {
      nextBeat.dispose();
      beatAtMs = Number.POSITIVE_INFINITY; // timers that are left must still run
    },
  };
  return clock;
}
