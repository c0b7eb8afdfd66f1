import { formatTime, parseTime } from '../../kubernetes/api/index.ts';
import type { StampedLine } from './log-stream.ts';

/** The lines that one answer has had: all from the time `first` to the time `last`, and `lastCount` with that time. */
interface Span {
  readonly runId: string;
  readonly opening: StampedLine;
  first: string;
  last: string;
  lastCount: number;
}

const spansMax = 4;

/**
 * Knows by their timestamps which lines of a container have been read. The API can't continue a log at a line, and a
 * request for the current run gets the next run if the container has just restarted.
 */
export class SeenLines {
  private spans: readonly Span[] = [];

  /** From when to read the rest of a run. Undefined: nothing of it has been read. */
  sinceTime(runId: string): string | undefined {
    const span = this.spans.findLast((each) => each.runId === runId);
    // One second more, in case that answer was from the next run.
    return span && formatTime(parseTime(span.last) - 1000);
  }

  /** Begins an answer. Call the result with each of its lines, in order. It returns true for a new line. */
  beginAnswer(runId: string, tailLines: number | undefined): (line: StampedLine) => boolean {
    let earlier: readonly Span[] = [];
    let span: Span | undefined;
    let count = 0;
    return (line) => {
      const { time, text } = line;
      if (span === undefined) {
        earlier = this.spans.filter(
          (each) => each.runId === runId || (each.opening.time === time && each.opening.text === text),
        );
        span = { runId, opening: line, first: time, last: time, lastCount: 0 };
        this.spans = [...this.spans, span].slice(-spansMax);
      }
      if (time === span.last) span.lastCount++;
      else if (time > span.last) Object.assign(span, { last: time, lastCount: 1 });
      const place = span.lastCount;

      if (++count === tailLines) {
        // The answer is cut, perhaps within the lines of one moment. What is before it must not come later.
        if (span.first === span.last) span.lastCount = Number.POSITIVE_INFINITY;
        span.first = '';
      }
      return !earlier.some(
        ({ first, last, lastCount }) => time >= first && (time < last || (time === last && place <= lastCount)),
      );
    };
  }

  forget(): void {
    this.spans = [];
  }
}
