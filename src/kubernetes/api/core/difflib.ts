/** From this many lines on, a match does not start at a line that makes up more than 1 % of the text. */
const popularFromLines = 200;
/** After this many pairs of equal lines, the rest counts as replaced. So a huge text can't hold up the server. */
const pairsMax = 200_000;

/** Some lines of each text. The ends are exclusive. */
type Area = readonly [beforeStart: number, beforeEnd: number, afterStart: number, afterEnd: number];

interface Search {
  readonly before: readonly string[];
  readonly after: readonly string[];
  /** The places of each line in `after`. */
  readonly places: ReadonlyMap<string, readonly number[]>;
  pairsLeft: number;
}

/**
 * Keeps the longest sequence of lines that both texts contain, then compares the lines before and after it in the same
 * way. Returns all lines, each with ' ', '-' or '+' before it. Kubernetes: difflib, SequenceMatcher.
 */
export function difflibSteps(before: readonly string[], after: readonly string[]): readonly string[] {
  const search: Search = { before, after, places: placesOf(after), pairsLeft: pairsMax };
  const steps: string[] = [];
  const add = (sign: string, lines: readonly string[], start: number, end: number) => {
    for (let at = start; at < end; at++) steps.push(sign + lines[at]);
  };
  const compare = (area: Area) => {
    const [beforeStart, beforeEnd, afterStart, afterEnd] = area;
    const run = longestRun(search, area);
    if (run[0] === run[1]) {
      add('-', before, beforeStart, beforeEnd);
      add('+', after, afterStart, afterEnd);
      return;
    }
    compare([beforeStart, run[0], afterStart, run[2]]);
    add(' ', before, run[0], run[1]);
    compare([run[1], beforeEnd, run[3], afterEnd]);
  };
  compare([0, before.length, 0, after.length]);
  return steps;
}

function placesOf(lines: readonly string[]): Search['places'] {
  const places = new Map<string, number[]>();
  for (const [index, line] of lines.entries()) {
    const known = places.get(line);
    if (known === undefined) places.set(line, [index]);
    else known.push(index);
  }
  if (lines.length < popularFromLines) return places;
  return new Map([...places].filter(([, { length }]) => length <= Math.floor(lines.length / 100) + 1));
}

function longestRun(search: Search, [beforeStart, beforeEnd, afterStart, afterEnd]: Area): Area {
  const { before, after, places } = search;
  let [bestRow, bestColumn, bestLength] = [beforeStart, afterStart, 0];
  let previous = new Map<number, number>();
  for (let row = beforeStart; row < beforeEnd && search.pairsLeft > 0; row++) {
    const current = new Map<number, number>();
    const columns = places.get(before[row] as string) ?? [];
    search.pairsLeft -= columns.length + 1;
    for (const column of columns) {
      if (column < afterStart || column >= afterEnd) continue;
      const length = (previous.get(column - 1) ?? 0) + 1;
      current.set(column, length);
      if (length > bestLength) [bestRow, bestColumn, bestLength] = [row - length + 1, column - length + 1, length];
    }
    previous = current;
  }
  // The run goes on over popular lines.
  const isPair = (offset: number) => {
    const [row, column] = [bestRow + offset, bestColumn + offset];
    const isInside = row >= beforeStart && row < beforeEnd && column >= afterStart && column < afterEnd;
    return isInside && before[row] === after[column];
  };
  let [start, end] = [0, bestLength];
  while (isPair(start - 1)) start--;
  while (isPair(end)) end++;
  return [bestRow + start, bestRow + end, bestColumn + start, bestColumn + end];
}
