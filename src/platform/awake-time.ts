/**
 * Waiting on a computer that may sleep. On macOS and Windows, timers count the time of a sleep, and so they do on any
 * system while a process is stopped. A plain timer then ends a wait whose work has had no time to run.
 */
import type { Disposable } from '../base/index.ts';
import type { Clock } from './world.ts';

const tickMs = 1000;
/** A process that has stood still for so long has slept. */
const sleepMsMin = 5000;

/** A time limit that leaves out sleep. Dispose of it when the wait ends. */
export interface Deadline extends Disposable {
  readonly hasPassed: boolean;
}

/** Starts a time limit. It counts ticks, so a sleep of any length uses up one second of it at most. */
export function startDeadline(clock: Clock, durationMs: number, onPassed?: () => void): Deadline {
  let leftMs = durationMs;
  const scheduleTick = (): Disposable =>
    clock.schedule(Math.min(leftMs, tickMs), () => {
      leftMs -= tickMs;
      if (leftMs > 0) timer = scheduleTick();
      else onPassed?.();
    });
  let timer = scheduleTick();
  return {
    get hasPassed() {
      return leftMs <= 0;
    },
    dispose: () => timer.dispose(),
  };
}

/**
 * Runs work again if it fails and the computer has slept meanwhile. This is for work with time limits that we can't
 * change, such as that of `kubectl wait`. The work must be safe to repeat. Once the signal has aborted, a failure is final.
 */
export async function repeatAfterSleep<T>(clock: Clock, work: () => Promise<T>, signal: AbortSignal): Promise<T> {
  while (true) {
    const watch = watchForSleep(clock);
    try {
      return await work();
    } catch (error) {
      if (signal.aborted || !watch.hasSlept()) throw error;
    } finally {
      watch.dispose();
    }
  }
}

/** It reads the date, because on Linux `elapsedMs` stands still during a sleep. */
function watchForSleep(clock: Clock): Disposable & { hasSlept(): boolean } {
  let tickAtMs = clock.nowMs();
  const hasSlept = (): boolean => clock.nowMs() - tickAtMs >= tickMs + sleepMsMin;
  const tick = (): void => {
    if (hasSlept()) return; // the answer stays true
    tickAtMs = clock.nowMs();
    timer = clock.schedule(tickMs, tick);
  };
  let timer = clock.schedule(tickMs, tick);
  return { hasSlept, dispose: () => timer.dispose() };
}
