/** A stretch of a scenario's time. */
export interface Span {
  readonly startMs: number;
  readonly endMs: number;
}

/** True if both share a moment, or come closer than `slackMs`. */
export const overlaps = (a: Span, b: Span, slackMs = 0): boolean =>
  a.startMs <= b.endMs + slackMs && b.startMs <= a.endMs + slackMs;

/** Joins the spans that come closer than `slackMs`, and sorts them. */
export function joinSpans(spans: readonly Span[], slackMs = 0): readonly Span[] {
  const joined: Span[] = [];
  for (const { startMs, endMs } of spans.toSorted((a, b) => a.startMs - b.startMs)) {
    const last = joined.at(-1);
    if (last === undefined || startMs > last.endMs + slackMs) joined.push({ startMs, endMs });
    else joined[joined.length - 1] = { startMs: last.startMs, endMs: Math.max(last.endMs, endMs) };
  }
  return joined;
}

/** The parts of a span that none of the others covers. */
export function uncovered({ startMs, endMs }: Span, others: readonly Span[]): readonly Span[] {
  const covered = joinSpans(others);
  const starts = [startMs, ...covered.map((each) => Math.max(startMs, each.endMs))];
  return starts
    .map((start, index) => ({ startMs: start, endMs: Math.min(endMs, covered[index]?.startMs ?? endMs) }))
    .filter((part) => part.startMs < part.endMs);
}

/** How long they take together. */
export const totalMs = (spans: readonly Span[]): number =>
  spans.reduce((sum, { startMs, endMs }) => sum + endMs - startMs, 0);
