import { type Disposable, Heap } from '../../base/index.ts';
import type { Clock } from '../world.ts';
import { sleepOn } from '../sleep.ts';

/** Added to a date, a shorter delay may be rounded away. A timer that waits for its remaining time would then spin. */
const delayMsMin = 0.001;

class Timer implements Disposable {
  /** Undefined after it has run or was cancelled. */
  private run: (() => void) | undefined;
  private readonly pending: { count: number };

  constructor(run: () => void, pending: { count: number }) {
    this.run = run;
    this.pending = pending;
    pending.count++;
  }

  /** Takes its function, so that it runs at most once. */
  take(): (() => void) | undefined {
    const { run } = this;
    if (run !== undefined) this.pending.count--;
    this.run = undefined;
    return run;
  }

  dispose(): void {
    this.take();
  }
}

/** The timers that are due at the same time, in the order in which they were set. */
interface Moment {
  readonly dueMs: number;
  readonly timers: Timer[];
  /** How many of them were taken. */
  taken: number;
  /** How many of them were there when the event loop last had a turn. */
  turnLength: number;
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

/**
 * A clock that stays at startMs (milliseconds since 1970) until advance() is called. It awaits `untilIdle` before it moves
 * on, which must take at least one turn of the event loop.
 */
export function createSimulatedClock(startMs: number, untilIdle: () => Promise<void> = nextTurn): SimulatedClock {
  const moments = new Heap<Moment>((a, b) => a.dueMs < b.dueMs);
  const byTime = new Map<number, Moment>();
  let now = startMs;
  let jumpedMs = 0;
  const pending = { count: 0 };
  let held: Promise<unknown>[] = [];

  /** Lets every promise settle that can: the microtask queue is empty when a macrotask runs. */
  const settle = async (): Promise<void> => {
    await untilIdle();
    while (held.length > 0) {
      const work = held;
      held = [];
      await Promise.allSettled(work);
      await untilIdle();
    }
  };
  /** Runs the next timer that is due until limitMs. Returns its moment, or undefined if there is none. */
  const runNext = (limitMs: number): Moment | undefined => {
    for (let moment = moments.peek(); moment !== undefined && moment.dueMs <= limitMs; moment = moments.peek()) {
      if (moment.taken >= moment.turnLength) moment.turnLength = moment.timers.length;
      const run = (moment.timers[moment.taken++] as Timer).take();
      if (moment.taken === moment.timers.length) {
        moments.pop();
        byTime.delete(moment.dueMs);
      }
      if (run === undefined) continue;
      now = Math.max(now, moment.dueMs);
      run();
      return moment;
    }
    return undefined;
  };
  /** Runs timers until the condition holds. Returns false if none is due until limitMs before that. */
  const runUntil = async (condition: () => boolean, limitMs: number): Promise<boolean> => {
    await settle();
    while (!condition()) {
      const moment = runNext(limitMs);
      if (moment === undefined) return false;
      // As in Node.js, timers that are due together share one turn of the event loop.
      if (moment.taken < moment.turnLength) await endOfMicrotasks();
      if (moment.taken >= moment.turnLength || held.length > 0) await settle();
    }
    return true;
  };
  const clock: SimulatedClock = {
    nowMs: () => now + jumpedMs,
    elapsedMs: () => now,
    schedule(delayMs, run) {
      const dueMs = delayMs > 0 ? now + Math.max(delayMs, delayMsMin) : now;
      const timer = new Timer(run, pending);
      if (byTime.get(dueMs)?.timers.push(timer) === undefined) {
        const moment = { dueMs, timers: [timer], taken: 0, turnLength: 0 };
        byTime.set(dueMs, moment);
        moments.push(moment);
      }
      return timer;
    },
    sleep: (delayMs, signal) => sleepOn(clock, delayMs, signal),
    holdFor: (work) => void held.push(work),
    async advance(durationMs) {
      const end = now + durationMs;
      await runUntil(() => false, end);
      now = end;
    },
    async advanceUntil(condition, limitMs) {
      if (!(await runUntil(condition, now + limitMs)))
        throw new Error(`the condition was still false after ${limitMs} ms of simulated time`);
    },
    jump(durationMs, system = 'linux') {
      if (system === 'linux') jumpedMs += durationMs;
      else now += durationMs;
    },
    get pendingCount() {
      return pending.count;
    },
  };
  return clock;
}

/** Call this in a microtask. Node.js then runs all other microtasks before the next tick. */
function endOfMicrotasks(): Promise<void> {
  return new Promise((resolve) => process.nextTick(resolve));
}

function nextTurn(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}
