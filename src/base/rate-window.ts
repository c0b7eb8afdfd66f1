/** A rate is the average of at least so many milliseconds. Kubernetes: metrics-server, --metric-resolution. */
const windowMs = 15_000;
/** The window moves in steps of this length. */
const stepMs = 5000;

/** How fast a total has grown: by so much in each millisecond of the window. */
export interface Rate {
  readonly perMs: number;
  readonly windowMs: number;
}

/** Knows how fast a total has grown in the last 15 to 20 seconds. It needs no timer. */
export class RateWindow {
  private readonly totalAt: (timeMs: number) => number;
  /** The total at the last few steps, the oldest first. */
  private marks: { readonly timeMs: number; readonly total: number }[];
  private nextStepMs: number;

  /** The total was 0 at startMs. `totalAt` must know it for every time since the last call of `advance`. */
  constructor(startMs: number, totalAt: (timeMs: number) => number) {
    this.totalAt = totalAt;
    this.marks = [{ timeMs: startMs, total: 0 }];
    this.nextStepMs = startMs + stepMs;
  }

  /** Call this before each change of the total. */
  advance(nowMs: number): void {
    if (nowMs < this.nextStepMs) return;
    const skippedSteps = Math.floor((nowMs - windowMs - this.nextStepMs) / stepMs);
    for (this.nextStepMs += Math.max(0, skippedSteps) * stepMs; this.nextStepMs <= nowMs; this.nextStepMs += stepMs)
      this.marks.push({ timeMs: this.nextStepMs, total: this.totalAt(this.nextStepMs) });
    this.marks = this.marks.slice(-(windowMs / stepMs + 1));
  }

  rate(nowMs: number): Rate {
    this.advance(nowMs);
    const { timeMs = nowMs, total = 0 } = this.marks[0] ?? {};
    const lengthMs = nowMs - timeMs;
    return { perMs: lengthMs > 0 ? Math.max(0, this.totalAt(nowMs) - total) / lengthMs : 0, windowMs: lengthMs };
  }
}
