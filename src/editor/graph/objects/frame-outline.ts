import { notchMargin, type PlacedBox } from './place-boxes.ts';
import type { Point } from './route-lines.ts';

type Edges = Readonly<Record<'left' | 'right' | 'top' | 'bottom', number>>;

/** A part that is cut out of one side of a frame. x: its inner edge. */
interface Notch {
  readonly x: number;
  readonly top: number;
  readonly bottom: number;
}

const sideMargin = 9;

/**
 * The corners of a frame's outline, clockwise. It goes round those boxes in the rows of RBAC that are not of its
 * namespace, so that a row can be one line and each box still stands where it belongs.
 */
export function outlineOf(edges: Edges, boxes: readonly PlacedBox[]): readonly Point[] {
  const left = new Map<number, Notch>();
  const right = new Map<number, Notch>();
  for (const { x, y, width, height, outsideOn } of boxes) {
    const rows = { top: y - notchMargin, bottom: y + height + notchMargin };
    if (outsideOn === 'left') left.set(y, { ...rows, x: x + width + sideMargin });
    if (outsideOn === 'right' && !right.has(y)) right.set(y, { ...rows, x: x - sideMargin });
  }
  return [
    ...sideOf(edges.right, edges, [...right.values()]),
    ...sideOf(edges.left, edges, [...left.values()]).toReversed(),
  ];
}

/** From top to bottom. */
function sideOf(edge: number, frame: Edges, notches: readonly Notch[]): readonly Point[] {
  const points: Point[] = [[edge, frame.top]];
  for (const { x, top, bottom } of notches) {
    if (points.at(-1)?.[1] === top) points.pop();
    else points.push([edge, top]);
    points.push([x, top]);
    if (frame.bottom - bottom < notchMargin) return [...points, [x, frame.bottom]];
    points.push([x, bottom], [edge, bottom]);
  }
  return [...points, [edge, frame.bottom]];
}
