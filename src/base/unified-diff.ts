import { stepsBetween } from './line-diff.ts';

/** Some lines of a text. `start` is the number of lines before them. */
export interface LineRange {
  readonly start: number;
  readonly length: number;
}

/** Changes that are close together. Each step is a line with ' ', '-' or '+' before it. */
export interface Hunk {
  readonly before: LineRange;
  readonly after: LineRange;
  readonly steps: readonly string[];
}

/**
 * The difference of two texts as `diff -u` prints it, without file names. Returns '' if the texts are equal.
 * `compare` chooses the lines that count as unchanged.
 */
export function unifiedDiff(before: string, after: string, compare = allStepsBetween): string {
  return Array.from(hunksOf(compare(linesOf(before), linesOf(after))), unifiedHunk).join('');
}

/** All lines of two texts, each with ' ', '-' or '+' before it. */
export const stepsBetweenTexts = (before: string, after: string): readonly string[] =>
  allStepsBetween(linesOf(before), linesOf(after));

/** Groups the changes, with so many unchanged lines around each. */
export function* hunksOf(steps: readonly string[], contextLines = 3): Generator<Hunk> {
  let [removed, added] = [0, 0];
  for (let at = 0; at < steps.length; at++) {
    if (!isChange(steps[at] as string)) continue;
    const start = Math.max(0, at - contextLines);
    for (let next = at; next < steps.length && next <= at + 2 * contextLines + 1; next++)
      if (isChange(steps[next] as string)) at = next;
    const shown = steps.slice(start, at + contextLines + 1);
    const count = (sign: string) => shown.filter((step) => step[0] === sign).length;
    yield {
      before: { start: start - added, length: shown.length - count('+') },
      after: { start: start - removed, length: shown.length - count('-') },
      steps: shown,
    };
    [removed, added] = [removed + count('-'), added + count('+')];
  }
}

/** A hunk as `diff -u` prints it. */
export function unifiedHunk({ before, after, steps }: Hunk): string {
  const range = ({ start, length }: LineRange) => (length === 1 ? start + 1 : `${start + Math.sign(length)},${length}`);
  return `@@ -${range(before)} +${range(after)} @@\n${steps.join('\n')}\n`;
}

const linesOf = (text: string): readonly string[] => (text === '' ? [] : text.replace(/\n$/, '').split('\n'));
const isChange = (step: string): boolean => step[0] !== ' ';

function allStepsBetween(a: readonly string[], b: readonly string[]): readonly string[] {
  const work = stepsBetween(a, b);
  for (let part = work.next(); ; part = work.next()) if (part.done === true) return part.value;
}
