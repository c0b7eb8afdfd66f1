import { type Disposable, toDisposable } from '../../base/index.ts';
import type { Clock } from '../../platform/index.ts';

/** A clock for the back-offs of API requests. They can all be cut short when the API server is back. */
export class RetryClock implements Clock {
  private readonly clock: Clock;
  private waiting: Set<() => void> | undefined;

  constructor(clock: Clock) {
    this.clock = clock;
  }

  nowMs(): number {
    return this.clock.nowMs();
  }

  elapsedMs(): number {
    return this.clock.elapsedMs();
  }

  schedule(delayMs: number, run: () => void): Disposable {
    if (delayMs <= 0) return this.clock.schedule(delayMs, run);
    const cancel = (): boolean => {
      timer.dispose();
      return this.waiting?.delete(fire) === true;
    };
    const fire = (): void => {
      if (cancel()) run();
    };
    const timer = this.clock.schedule(delayMs, fire);
    (this.waiting ??= new Set()).add(fire);
    return toDisposable(cancel);
  }

  async sleep(delayMs: number, signal?: AbortSignal): Promise<void> {
    const early = new AbortController();
    const timer = this.schedule(delayMs, () => early.abort());
    await this.clock.sleep(delayMs, signal ? AbortSignal.any([signal, early.signal]) : early.signal);
    timer.dispose();
  }

  retryNow(): void {
    for (const fire of [...(this.waiting ?? [])]) fire();
  }
}
