import { Emitter, type Listen } from '../base/index.ts';
import type { Clock } from './world.ts';

/** Smaller steps are a time server's corrections, and are followed. */
const toleranceMs = 1000;

/** A clock that goes on when the computer's date is set back. */
export interface SteadyClock extends Clock {
  /** Fires when its distance from the computer's date has changed. */
  readonly onDateChange: Listen<void>;
}

/** It stays ahead of a date that was set back, until that date jumps forward, as after a correction or a sleep. */
export function createSteadyClock(base: Clock): SteadyClock {
  const changes = new Emitter<void>();
  /** This clock's date when elapsedMs was 0. */
  let originMs = base.nowMs() - base.elapsedMs();
  let reportedAheadMs = 0;
  return {
    nowMs() {
      const dateMs = base.nowMs();
      const lagMs = originMs + base.elapsedMs() - dateMs;
      const aheadMs = lagMs > toleranceMs ? Math.round(lagMs) : 0;
      if (aheadMs === 0) originMs -= lagMs;
      if (Math.abs(aheadMs - reportedAheadMs) > toleranceMs) {
        reportedAheadMs = aheadMs;
        queueMicrotask(() => changes.fire());
      }
      return dateMs + aheadMs;
    },
    elapsedMs: () => base.elapsedMs(),
    holdFor: base.holdFor,
    schedule: (delayMs, run) => base.schedule(delayMs, run),
    sleep: (delayMs, signal) => base.sleep(delayMs, signal),
    onDateChange: changes.event,
  };
}
