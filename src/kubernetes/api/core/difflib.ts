/**
 * Keeps the longest sequence of lines that both texts contain, then compares the lines before and after it in the same
 * way. Returns all lines, each with ' ', '-' or '+' before it. Kubernetes: difflib, SequenceMatcher.
 */
export function difflibSteps(before: readonly string[], after: readonly string[]): readonly string[] {
  const { beforeStart, afterStart, length } = longestRun(before, after);
  if (length === 0) {
    return [...before.map((line) => `-${line}`), ...after.map((line) => `+${line}`)];
  }
  return [
    ...difflibSteps(before.slice(0, beforeStart), after.slice(0, afterStart)),
    ...before.slice(beforeStart, beforeStart + length).map((line) => ` ${line}`),
    ...difflibSteps(before.slice(beforeStart + length), after.slice(afterStart + length)),
  ];
}

function longestRun(
  before: readonly string[],
  after: readonly string[],
): { beforeStart: number; afterStart: number; length: number } {
  let best = { beforeStart: 0, afterStart: 0, length: 0 };
  let previous = new Map<number, number>();
  for (let row = 0; row < before.length; row += 1) {
    const current = new Map<number, number>();
    for (let column = 0; column < after.length; column += 1) {
      if (before[row] !== after[column]) continue;
      const length = (previous.get(column - 1) ?? 0) + 1;
      current.set(column, length);
      if (length > best.length) best = { beforeStart: row - length + 1, afterStart: column - length + 1, length };
    }
    previous = current;
  }
  return best;
}
