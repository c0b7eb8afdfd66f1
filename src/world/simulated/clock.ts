import { Heap } from '../../base/index.ts';
import type { Clock } from '../world.ts';

interface Timer {
  readonly dueMs: number;
  readonly sequence: number;
  readonly run: () => void;
  cancelled: boolean;
}

/** A clock that moves only when advance() is called. It jumps from one timer to the next. */
export interface SimulatedClock extends Clock {
  /** Runs all timers that are due within durationMs, in order. Promises settle between them. */
  advance(durationMs: number): Promise<void>;
  /** Advances until the condition holds; throws after limitMs of simulated time. */
  advanceUntil(condition: () => boolean, limitMs: number): Promise<void>;
  /**
   * Moves the wall clock forward, as after a laptop has slept. On Linux timers still wait for the rest of their time.
   * On macOS and Windows they count the time of the sleep, so that many timers may be due at once.
   */
  jump(durationMs: number, system?: 'linux' | 'macos'): void;
  /** How many timers are waiting. */
  readonly pendingCount: number;
}

/** A clock that stays at startMs (milliseconds since 1970) until advance() is called. */
export function createSimulatedClock(startMs: number): SimulatedClock {
  const timers = new Heap<Timer>((a, b) => a.dueMs < b.dueMs || (a.dueMs === b.dueMs && a.sequence < b.sequence));
  let now = startMs;
  let jumpedMs = 0;
  let sequence = 0;
  let cancelledCount = 0;
  let held: Promise<unknown>[] = [];

  /** Lets every promise settle that can: the microtask queue is empty when a macrotask runs. */
  const settle = async (): Promise<void> => {
    await nextTurn();
    while (held.length > 0) {
      const work = held;
      held = [];
      await Promise.allSettled(work);
      await nextTurn();
    }
  };
  const nextTimer = (limitMs: number): Timer | undefined => {
    for (let timer = timers.peek(); timer !== undefined && timer.dueMs <= limitMs; timer = timers.peek()) {
      timers.pop();
      if (!timer.cancelled) return timer;
      cancelledCount--;
    }
    return undefined;
  };
  const clock: SimulatedClock = {
    nowMs: () => now + jumpedMs,
    elapsedMs: () => now,
    schedule(delayMs, run) {
      const timer: Timer = { dueMs: now + Math.max(0, delayMs), sequence: sequence++, run, cancelled: false };
      timers.push(timer);
      return {
        dispose() {
          if (timer.cancelled) return;
          timer.cancelled = true;
          cancelledCount++;
        },
      };
    },
    sleep: (delayMs, signal) =>
      new Promise((resolve) => {
        if (signal?.aborted === true) return resolve();
        const timer = clock.schedule(delayMs, resolve);
        signal?.addEventListener('abort', () => {
          timer.dispose();
          resolve();
        });
      }),
    holdFor: (work) => void held.push(work),
    async advance(durationMs) {
      const end = now + durationMs;
      await settle();
      for (let timer = nextTimer(end); timer !== undefined; timer = nextTimer(end)) {
        now = Math.max(now, timer.dueMs);
        timer.cancelled = true; // dispose() must not count a timer that runs or has run
        timer.run();
        await settle();
      }
      now = end;
    },
    async advanceUntil(condition, limitMs) {
      const end = now + limitMs;
      await settle();
      while (!condition()) {
        const timer = nextTimer(end);
        if (timer === undefined) throw new Error(`the condition was still false after ${limitMs} ms of simulated time`);
        now = Math.max(now, timer.dueMs);
        timer.cancelled = true;
        timer.run();
        await settle();
      }
    },
    jump(durationMs, system = 'linux') {
      if (system === 'linux') jumpedMs += durationMs;
      else now += durationMs;
    },
    get pendingCount() {
      return timers.size - cancelledCount;
    },
  };
  return clock;
}

function nextTurn(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}
