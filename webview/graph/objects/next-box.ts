import type { PlacedBox } from '../../../src/editor/graph/index.ts';

const directions: ReadonlyMap<string, readonly [x: number, y: number]> = new Map([
  ['ArrowLeft', [-1, 0]],
  ['ArrowRight', [1, 0]],
  ['ArrowUp', [0, -1]],
  ['ArrowDown', [0, 1]],
]);

/** The box that a key leads to from another one. Undefined for keys that don't move. */
export function nextBox<T extends Pick<PlacedBox, 'column' | 'y'>>(
  boxes: readonly T[],
  from: T,
  key: string,
): T | undefined {
  if (key === 'Home' || key === 'End') return boxes.at(key === 'Home' ? 0 : -1);
  const direction = directions.get(key);
  if (direction === undefined) return undefined;
  let [best, bestCost] = [from, Number.POSITIVE_INFINITY];
  for (const other of boxes) {
    const [columns, pixels] = [other.column - from.column, other.y - from.y];
    const isAhead = columns * direction[0] + pixels * direction[1] > 0;
    // Up and down leave the column only at its end.
    const cost = Math.abs(pixels) + Math.abs(columns) * (direction[0] === 0 ? 1e9 : 30);
    if (isAhead && cost < bestCost) [best, bestCost] = [other, cost];
  }
  return best;
}
