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

/**
 * All lines, each with ' ', '-' or '+' before it, so that as many lines as possible stay the same. Time and memory grow
 * with the product of both lengths. It yields where the caller may pause.
 */
export function* stepsBetween(a: readonly string[], b: readonly string[]): Generator<undefined, readonly string[]> {
  let start = 0;
  while (start < a.length && start < b.length && a[start] === b[start]) start++;
  const common: Uint32Array[] = Array.from({ length: a.length - start + 1 });
  const at = (i: number, j: number) => common[i - start]?.[j - start] ?? 0;
  for (let i = a.length - 1; i >= start; i--) {
    const row = new Uint32Array(b.length - start + 1);
    common[i - start] = row;
    for (let j = b.length - 1; j >= start; j--)
      row[j - start] = a[i] === b[j] ? at(i + 1, j + 1) + 1 : Math.max(at(i + 1, j), at(i, j + 1));
    yield;
  }
  const steps = a.slice(0, start).map((line) => ` ${line}`);
  let [i, j] = [start, start];
  while (i < a.length || j < b.length) {
    if (i < a.length && j < b.length && a[i] === b[j]) {
      steps.push(` ${a[i]}`);
      i++;
      j++;
    } else if (i < a.length && (j === b.length || at(i + 1, j) >= at(i, j + 1))) steps.push(`-${a[i++]}`);
    else steps.push(`+${b[j++]}`);
  }
  return steps;
}
