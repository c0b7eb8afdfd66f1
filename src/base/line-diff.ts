// The package's index would load all its other algorithms too.
import { diffArrays } from 'diff/lib/diff/array.js';

/** One call of `diffArrays` can't pause. These limit its edits, and its edits times its lines. */
const editsMax = 200;
const comparisonsMax = 500_000;
const linesPerPause = 1024;

interface Line {
  /** The same for equal lines. */
  readonly id: number;
  isKept: boolean;
}

type Lines = readonly Line[];
type Work<T> = Generator<undefined, T>;

/**
 * All lines, each with ' ', '-' or '+' before it. Texts that differ very much are compared in parts, so the result
 * may have more changes than needed. It yields where the caller may pause.
 */
export function* stepsBetween(before: readonly string[], after: readonly string[]): Work<readonly string[]> {
  const ids = new Map<string, number>();
  const [a, b] = [yield* numbered(before, ids), yield* numbered(after, ids)];
  yield* keepCommonLines(a, b);
  const steps: string[] = [];
  for (let i = 0, j = 0; i < a.length || j < b.length;) {
    if (a[i]?.isKept === false) steps.push(`-${before[i++]}`);
    else if (b[j++]?.isKept === false) steps.push(`+${after[j - 1]}`);
    else steps.push(` ${before[i++]}`);
    if (steps.length % linesPerPause === 0) yield;
  }
  return steps;
}

function* numbered(texts: readonly string[], ids: Map<string, number>): Work<Lines> {
  const lines: Line[] = [];
  for (const text of texts) {
    const id = ids.get(text) ?? ids.size;
    ids.set(text, id);
    if (lines.push({ id, isKept: false }) % linesPerPause === 0) yield;
  }
  return lines;
}

function* keepCommonLines(before: Lines, after: Lines): Work<void> {
  const [left, right] = keepEqualEnds(before, after);
  const [inLeft, inRight] = [yield* indexesOf(left), yield* indexesOf(right)];
  // A line that only one side has is always a change, so the search can skip it.
  const [a, b] = [left.filter(({ id }) => inRight.has(id)), right.filter(({ id }) => inLeft.has(id))];
  if (a.length === 0) return;
  const changes = diffArrays(a, b, {
    comparator: (one, other) => one.id === other.id,
    maxEditLength: Math.min(editsMax, comparisonsMax / (a.length + b.length)),
  });
  yield;
  if (changes === undefined) {
    const [i, j] = yield* splitPoint(a, b);
    yield* keepCommonLines(a.slice(0, i), b.slice(0, j));
    return yield* keepCommonLines(a.slice(i), b.slice(j));
  }
  let [i, j] = [0, 0];
  for (const { added, removed, count } of changes) {
    if (!added && !removed) for (let at = 0; at < count; at++) keepIfEqual(a[i + at], b[j + at]);
    if (!added) i += count;
    if (!removed) j += count;
  }
}

/** Returns the lines from the first difference to the last. */
function keepEqualEnds(a: Lines, b: Lines): readonly [Lines, Lines] {
  let [start, end] = [0, 0];
  while (keepIfEqual(a[start], b[start])) start++;
  while (start + end < Math.min(a.length, b.length) && keepIfEqual(a.at(-1 - end), b.at(-1 - end))) end++;
  return [a.slice(start, a.length - end), b.slice(start, b.length - end)];
}

function keepIfEqual(a: Line | undefined, b: Line | undefined): boolean {
  if (a === undefined || a.id !== b?.id) return false;
  a.isKept = true;
  b.isKept = true;
  return true;
}

/** The index of each id, or undefined if several lines have it. */
function* indexesOf(lines: Lines): Work<ReadonlyMap<number, number | undefined>> {
  const indexes = new Map<number, number | undefined>();
  for (const [index, { id }] of lines.entries()) {
    indexes.set(id, indexes.has(id) ? undefined : index);
    if (index % linesPerPause === 0) yield;
  }
  return indexes;
}

/**
 * Where to cut both sides: at a line that each has once, or else in the middle. The line is in the middle half of `a`,
 * which keeps the recursion shallow. It has the median shift, because a line that was moved alone is a bad place.
 */
function* splitPoint(a: Lines, b: Lines): Work<readonly [number, number]> {
  const [inA, inB] = [yield* indexesOf(a), yield* indexesOf(b)];
  const points: (readonly [number, number])[] = [];
  for (const [id, i] of inA) {
    const j = inB.get(id);
    if (i !== undefined && j !== undefined && Math.abs(i - a.length / 2) < a.length / 4) points.push([i, j]);
  }
  yield;
  points.sort((one, other) => one[1] - one[0] - (other[1] - other[0]));
  return points[points.length >> 1] ?? [a.length >> 1, b.length >> 1];
}
