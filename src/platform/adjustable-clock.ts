import type { Disposable } from '../base/index.ts';
import type { Clock } from './world.ts';
import { sleepOn } from './sleep.ts';

/** A clock that can run faster than the clock below it, and be put forward. It never goes back. */
export interface AdjustableClock extends Clock {
  /** How many seconds pass in one second of the clock below. */
  readonly speed: number;
  /** From 1 up. Timers that wait already follow the new speed. */
  setSpeed(speed: number): void;
  /** Puts the time forward, so that it is at least this, in milliseconds since 1970. Timers don't notice. */
  putForwardTo(timeMs: number): void;
}

/**
 * The waiting timers form a ring. A Set would do, but V8 links each of its replaced tables to the next one, so that
 * timers which have run stay until the next full garbage collection.
 */
class Timer implements Disposable {
  readonly dueMs: number;
  readonly run: () => void;
  wait: Disposable | undefined;
  next: Timer = this;
  private previous: Timer = this;

  constructor(dueMs: number, run: () => void) {
    this.dueMs = dueMs;
    this.run = run;
  }

  insertBefore(other: Timer): void {
    this.previous = other.previous;
    this.next = other;
    this.previous.next = other.previous = this;
  }

  leaveRing(): void {
    this.previous.next = this.next;
    this.next.previous = this.previous;
    this.next = this.previous = this;
  }

  dispose(): void {
    this.leaveRing();
    this.wait?.dispose();
  }
}

/** While time runs faster, the time that was gained is added up this often, in milliseconds of the clock below. */
const stepMs = 20;
/**
 * Only so much of a step runs faster. If the process stands still for seconds (a slow disk, a laptop that sleeps), that
 * must not count as minutes: leases would expire without anybody's fault.
 */
const fastMsMax = 5 * stepMs;

/** Makes a clock that shows the same time as base until it is changed. */
export function createAdjustableClock(base: Clock): AdjustableClock {
  const ring = new Timer(0, () => undefined);
  let speed = 1;
  /** The time that was gained before the current step, and when this step began. */
  let gainedMs = 0;
  let stepStartMs = 0;
  let step: Disposable | undefined;
  let forwardMs = 0;

  const gained = () =>
    speed === 1 ? gainedMs : gainedMs + (speed - 1) * Math.min(base.elapsedMs() - stepStartMs, fastMsMax);
  /** Adds up what was gained, and goes on with this speed. */
  const startStep = (next: number) => {
    gainedMs = gained();
    stepStartMs = base.elapsedMs();
    speed = next;
    step = speed === 1 ? undefined : base.schedule(stepMs, () => startStep(speed));
  };
  const wait = (timer: Timer, delayMs: number) => {
    timer.wait = base.schedule(delayMs / speed, () => {
      const leftMs = speed === 1 ? 0 : timer.dueMs - clock.elapsedMs();
      if (leftMs > 0.1) return wait(timer, leftMs);
      timer.leaveRing();
      timer.run();
    });
  };
  const clock: AdjustableClock = {
    get speed() {
      return speed;
    },
    nowMs: () => base.nowMs() + forwardMs + gained(),
    elapsedMs: () => base.elapsedMs() + gained(),
    holdFor: base.holdFor,
    schedule(delayMs, run) {
      if (delayMs <= 0) return base.schedule(0, run);
      const timer = new Timer(clock.elapsedMs() + delayMs, run);
      timer.insertBefore(ring);
      wait(timer, delayMs);
      return timer;
    },
    sleep: (delayMs, signal) => sleepOn(clock, delayMs, signal),
    setSpeed(next) {
      if (next === speed) return;
      step?.dispose();
      startStep(next);
      for (let timer = ring.next; timer !== ring; timer = timer.next) {
        timer.wait?.dispose();
        wait(timer, timer.dueMs - clock.elapsedMs());
      }
    },
    putForwardTo(timeMs) {
      forwardMs += Math.max(0, timeMs - clock.nowMs());
    },
  };
  return clock;
}
