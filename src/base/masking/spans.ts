/** A part of a text that is hidden. */
export interface Span {
  readonly start: number;
  readonly end: number;
  /** What it spells, without quotes and escapes, if its finder knows that. */
  readonly value?: string | Uint8Array;
  /** The secrets that it holds, to hide in other places too. A guess has none. */
  readonly secrets?: readonly string[];
}

/** What stands in place of a secret. */
export const secretMask = '***';

/** Replaces each span with the mask. Spans that overlap or touch get one mask, and lose their values. */
export function maskSpans(
  text: string,
  spans: readonly Span[],
  maskOf: (span: Span) => string = () => secretMask,
): string {
  const sorted = spans.filter(({ start, end }) => end > start).sort((a, b) => a.start - b.start || b.end - a.end);
  const merged: Span[] = [];
  for (const span of sorted) {
    const last = merged.at(-1);
    if (last === undefined || span.start > last.end) merged.push(span);
    else if (span.end > last.end) merged[merged.length - 1] = { start: last.start, end: span.end };
  }
  const masked = merged.map((span, at) => text.slice(merged[at - 1]?.end ?? 0, span.start) + maskOf(span));
  return masked.join('') + text.slice(merged.at(-1)?.end ?? 0);
}

/** Matches a sticky pattern at a position. */
export function matchAt(pattern: RegExp, text: string, at: number): RegExpExecArray | undefined {
  pattern.lastIndex = at;
  return pattern.exec(text) ?? undefined;
}

/** The position after the match of a sticky pattern, or the same position if it does not match there. */
export const skipAt = (pattern: RegExp, text: string, at: number): number =>
  at + (matchAt(pattern, text, at)?.[0].length ?? 0);
