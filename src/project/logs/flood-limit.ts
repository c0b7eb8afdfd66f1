import type { Clock } from '../../platform/index.ts';
import type { StampedLine } from './log-stream.ts';

/** A container may write so many lines at once, and so many in each further second. */
const burstLinesMax = 5000;
const linesPerSecondMax = 1000;
/** A line counts once more for each so many characters. */
const charactersPerLine = 200;
/** Above so many skipped lines, it costs too much to count them. */
const countedLinesMax = 20_000;

/** So many lines are shown after a gap, because the end of a log tells most. */
export const linesAfterGap = 100;

/** Lines that were skipped, and the newest ones after them. */
export interface Gap {
  readonly skippedCount: number;
  readonly newest: readonly StampedLine[];
}

/** A token bucket for the lines of one container. Once it is empty, lines are held back until `takeGap`. */
export class FloodLimit {
  private readonly clock: Clock;
  private tokens = burstLinesMax;
  private filledMs: number;
  private held: StampedLine[] = [];
  private heldCost = 0;

  constructor(clock: Clock) {
    this.clock = clock;
    this.filledMs = clock.elapsedMs();
  }

  get isHolding(): boolean {
    return this.held.length > 0;
  }

  /** True if the caller should stop reading, and continue at the log's end. */
  get isOverrun(): boolean {
    return this.heldCost > countedLinesMax;
  }

  /** Returns the lines to show now. */
  pass(lines: readonly StampedLine[]): readonly StampedLine[] {
    const nowMs = this.clock.elapsedMs();
    this.tokens = Math.min(burstLinesMax, this.tokens + ((nowMs - this.filledMs) / 1000) * linesPerSecondMax);
    this.filledMs = nowMs;

    const passed: StampedLine[] = [];
    for (const line of lines) {
      const cost = 1 + Math.floor(line.text.length / charactersPerLine);
      if (this.isHolding || cost > this.tokens) {
        this.held.push(line);
        this.heldCost += cost;
      } else {
        passed.push(line);
        this.tokens -= cost;
      }
    }
    return passed;
  }

  takeGap(): Gap {
    const newest = this.held.slice(-linesAfterGap);
    const skippedCount = this.held.length - newest.length;
    this.held = [];
    this.heldCost = 0;
    return { skippedCount, newest };
  }
}
