/** What this file needs of a diagnostic. */
export interface LineProblem {
  readonly range: { readonly start: { readonly line: number }; readonly end: { readonly line: number } };
  readonly message: string;
  readonly code?: unknown;
}

/** The line on which the learner has typed last, while the cursor is still there. */
export interface TypedLine {
  readonly line: number;
  readonly text: string;
  /** True if no key has come for a few seconds. */
  readonly isPaused: boolean;
}

/**
 * The problems to show while a line is typed. None appears before a pause, and on that line only once it has a value.
 * Those that were repaired go at once. `shown` is the last result, and `found` what the text has now.
 */
export function problemsWhileTyping<Problem extends LineProblem>(
  found: readonly Problem[],
  shown: readonly Problem[],
  { line, text, isPaused }: TypedLine,
): readonly Problem[] {
  const isElsewhere = ({ range }: Problem): boolean => line < range.start.line || line > range.end.line;
  const content = text.trim();
  // Half a key or an open quote breaks the syntax, which hides the other problems and blames other lines.
  if (found.length > 0 && isUnfinished(content)) return shown.filter(isElsewhere);
  if (!isPaused) {
    const known = new Set(shown.map(({ message }) => message));
    return found.filter((problem) => isElsewhere(problem) && known.has(problem.message));
  }
  const hasValue = content !== '' && !content.endsWith(':');
  return found.filter((problem) => isElsewhere(problem) || (hasValue && problem.code !== 'missing-field'));
}

function isUnfinished(content: string): boolean {
  const count = (symbols: RegExp): number => content.match(symbols)?.length ?? 0;
  return /^(- +[a-z]\w*|[\w./-]+)$/.test(content) || count(/"/g) % 2 === 1 || count(/[[{]/g) > count(/[\]}]/g);
}
