import type { Clock } from '../../../../platform/index.ts';

const secondMs = 1000;

/** A number and its peak in the last second, which shows short requests, too. Kubernetes: requestWatermark. */
export class PeakGauge {
  private readonly clock: Clock;
  private current = 0;
  private max = 0;
  private maxBefore = 0;
  private sinceMs = 0;

  constructor(clock: Clock) {
    this.clock = clock;
  }

  add(change: 1 | -1): void {
    this.current += change;
    if (change < 0) return;
    this.turn();
    if (this.current > this.max) this.max = this.current;
  }

  peak(): number {
    this.turn();
    return Math.max(this.max, this.maxBefore);
  }

  private turn(): void {
    const nowMs = this.clock.elapsedMs();
    const pastMs = nowMs - this.sinceMs;
    if (pastMs < secondMs) return;
    this.maxBefore = pastMs < 2 * secondMs ? this.max : this.current;
    this.max = this.current;
    this.sinceMs = nowMs;
  }
}
