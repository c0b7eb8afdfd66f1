import { addTo } from '../../../base/index.ts';
import type { Point } from '../objects/route-lines.ts';
import type { OverviewEdge } from './overview.ts';
import type { Slot } from './stack-slots.ts';

/** An edge and its curve. */
export interface PlacedEdge {
  readonly edge: OverviewEdge;
  /** Its start, and then three points for each cubic curve. */
  readonly curve: readonly Point[];
}

/** An edge from left to right: the slots of its boxes, and between them its lanes. */
export interface Way {
  readonly edge: OverviewEdge;
  /** The column of its first slot. */
  readonly first: number;
  readonly stops: readonly Slot[];
  readonly isReversed: boolean;
  /** Both boxes are in one column. */
  readonly isLoop: boolean;
}

/** Between two lines that meet the same side of a box. */
const portGapMax = 8;

/** Makes the curves. They bend only in the gutters between the `spans` of the columns. */
export function drawWays(
  ways: readonly Way[],
  spans: readonly (readonly [left: number, right: number])[],
  gutter: number,
): readonly PlacedEdge[] {
  const starts = new Map<Way, number>();
  const ends = new Map<Way, number>();
  /** For each side of a box: the lines that meet it, with the height at which they go on. */
  const sides = [new Map<Slot, Meeting[]>(), new Map<Slot, Meeting[]>()] as const;
  type Meeting = { readonly way: Way; readonly heights: Map<Way, number>; readonly towards: number };
  for (const way of ways) {
    const { stops, isLoop } = way;
    addTo(sides[0], stops[0] as Slot, { way, heights: starts, towards: stops[1]?.y ?? 0 });
    addTo(sides[isLoop ? 0 : 1], stops.at(-1) as Slot, { way, heights: ends, towards: stops.at(-2)?.y ?? 0 });
  }
  for (const [{ y, height }, meetings] of [...sides[0], ...sides[1]]) {
    const gap = Math.min(portGapMax, (height - 10) / meetings.length);
    meetings.sort((a, b) => a.towards - b.towards);
    for (const [at, { way, heights }] of meetings.entries())
      heights.set(way, y + (at - (meetings.length - 1) / 2) * gap);
  }

  return ways.map((way) => {
    const { edge, first, stops, isReversed, isLoop } = way;
    const start: Point = [spans[first]?.[1] ?? 0, starts.get(way) ?? 0];
    const endY = ends.get(way) ?? 0;
    if (isLoop) {
      const x = start[0] + Math.min(gutter, 22 + Math.abs(endY - start[1]) / 5);
      return { edge, curve: [start, [x, start[1]], [x, endY], [start[0], endY]] };
    }
    const curve: Point[] = [start];
    for (const [at, { y: laneY }] of stops.slice(1).entries()) {
      const [left = 0, right = 0] = spans[first + 1 + at] ?? [];
      const isLast = at === stops.length - 2;
      const y = isLast ? endY : laneY;
      curve.push([left - gutter / 2, curve.at(-1)?.[1] ?? y], [left - gutter / 2 - 4, y], [left, y]);
      if (!isLast) curve.push([left, y], [right, y], [right, y]);
    }
    return { edge, curve: isReversed ? curve.reverse() : curve };
  });
}
