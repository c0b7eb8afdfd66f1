import { addTo } from '../../../base/index.ts';
import type { Column, Columns } from './columns.ts';
import type { Box, Line } from './diagram.ts';
import { isPodBox } from './group-boxes.ts';
import type { Relation } from './object-item.ts';
import { bandGap, indentWidth, type PlacedBox } from './place-boxes.ts';

export type Point = readonly [x: number, y: number];

/** A line and its corners, from its start to its arrowhead. All its parts are horizontal or vertical. */
export interface RoutedLine {
  readonly line: Line;
  readonly points: readonly Point[];
  readonly top: number;
  readonly bottom: number;
}

/** The four looks of lines. Each meets a box at a height of its own. */
export type LineStyle = 'owns' | 'requests' | 'uses' | 'controls';

/** The look of each relation. */
export const lineStyles: Readonly<Record<Relation, LineStyle>> = {
  owns: 'owns',
  selects: 'requests',
  routes: 'requests',
  uses: 'uses',
  binds: 'uses',
  grants: 'uses',
  scales: 'controls',
  covers: 'controls',
};

/**
 * Below a box's top: where a line meets it, and where it meets the right-hand box if it comes from another row. So it
 * never seems to come from the box that happens to stand opposite.
 */
const ports: Readonly<Record<LineStyle, readonly [level: number, shifted: number]>> = {
  owns: [20, 12],
  requests: [20, 12],
  uses: [33, 40],
  controls: [47, 27],
};
const laneWidth = 7;

/** A line with its ends sorted from left to right. */
interface Span {
  readonly line: Line;
  readonly left: PlacedBox;
  readonly right: PlacedBox;
}

/** Lines that share one vertical part, in the gutter left of a column. */
interface Trunk {
  readonly column: number;
  readonly spans: Span[];
  readonly top: number;
  readonly bottom: number;
}

/** Finds a way for each line that crosses no box. */
export function routeLines(
  lines: readonly Line[],
  boxes: readonly PlacedBox[],
  columns: Columns,
): readonly RoutedLine[] {
  const places = new Map(boxes.map((placed) => [placed.box, placed]));
  const bands = new Map<number, PlacedBox[]>();
  for (const placed of boxes) if (!isPodBox(placed.box)) addTo(bands, placed.bandTop, placed);
  const routed: RoutedLine[] = [];
  const add = ({ line, left }: Span, points: Point[]): void => {
    const heights = points.map(([, y]) => y);
    if (left.box !== line.from) points.reverse();
    routed.push({ line, points, top: Math.min(...heights), bottom: Math.max(...heights) });
  };
  const spans: Span[] = [];
  for (const line of lines) {
    const [from, to] = [places.get(line.from), places.get(line.to)] as [PlacedBox, PlacedBox];
    const span = from.x <= to.x ? { line, left: from, right: to } : { line, left: to, right: from };
    if (span.right.under === span.left.box) add(span, elbow(span));
    else spans.push(span);
  }
  for (const [trunk, x] of assignLanes(trunksOf(spans), columns)) {
    const level = new Set(trunk.spans.filter(({ left, right }) => left.y === right.y).map(({ right }) => right));
    for (const span of trunk.spans) {
      const isLevel = level.has(span.right) || span.line.relation === 'owns';
      add(span, cornersOf(span, x, isLevel, isBlocked(span, bands.get(span.left.bandTop) ?? [], columns), columns));
    }
  }
  return routed;
}

/** An autoscaler's arrow points up, so it must not share the way of those that point down. */
function elbow({ line, left, right }: Span): Point[] {
  const x = left.x + (line.relation === 'scales' ? indentWidth - 4 : 4);
  const y = right.y + ports.owns[0];
  return [
    [x, left.y + left.height],
    [x, y],
    [right.x, y],
  ];
}

/** True if a box may stand between the left end and the column of the right one. */
function isBlocked({ left, right }: Span, band: readonly PlacedBox[], { pods }: Columns): boolean {
  if (right.column - left.column < 2) return false;
  if (left.column < pods && right.column > pods) return true;
  const isBetween = ({ column }: PlacedBox): boolean => column > left.column && column < right.column;
  return band.some((other) => isBetween(other) && other.y < left.y + left.height && other.y + other.height > left.y);
}

/** A blocked line goes round through the gap above the band of its left end. */
function cornersOf(
  { line, left, right }: Span,
  x: number,
  isLevel: boolean,
  goesRound: boolean,
  columns: Columns,
): Point[] {
  const [port, shifted] = ports[lineStyles[line.relation]];
  const start: Point = [left.column === right.column ? left.x : left.x + left.width, left.y + (goesRound ? 6 : port)];
  const end: Point = [right.x, right.y + (isLevel && !goesRound ? port : shifted)];
  if (!goesRound) return [start, [x, start[1]], [x, end[1]], end];
  const out = (columns.all[left.column] as Column).x + (columns.all[left.column] as Column).width + 6;
  const above = left.bandTop - bandGap / 4;
  return [start, [out, start[1]], [out, above], [x, above], [x, end[1]], end];
}

/** The lines of one owner share a trunk. So do those of boxes that have the same lines to the same boxes. */
function trunksOf(spans: readonly Span[]): readonly Trunk[] {
  const byHub = new Map<string, Span[]>();
  const hubOf = ({ line, left, right }: Span): Box =>
    line.relation === 'owns' ? line.from : isPodBox(right.box) ? left.box : right.box;
  for (const span of spans)
    addTo(byHub, `${span.right.column} ${lineStyles[span.line.relation]} ${hubOf(span).key}`, span);
  const merged = new Map<string, Span[]>();
  for (const group of byHub.values()) {
    const { right, line } = group[0] as Span;
    const ends = group.map((span) => (hubOf(span) === span.left.box ? span.right : span.left));
    const key = `${right.column} ${lineStyles[line.relation]} ${line.state === 'broken'} ${ends.map(({ column, y }) => `${column},${y}`)}`;
    for (const span of group) addTo(merged, key, span);
  }
  return [...merged.values()].map((group) => {
    let [top, bottom] = [Number.POSITIVE_INFINITY, 0];
    for (const { left, right } of group) {
      top = Math.min(top, left.y, right.y);
      bottom = Math.max(bottom, left.y, right.y);
    }
    return { column: (group[0] as Span).right.column, spans: group, top, bottom };
  });
}

/** Gives each trunk the first lane of its gutter that is free at its height. If none is, trunks share one. */
function assignLanes(trunks: readonly Trunk[], { all }: Columns): readonly (readonly [Trunk, x: number])[] {
  const bottoms = all.map((): number[] => []);
  return trunks
    .toSorted((a, b) => a.top - b.top)
    .map((trunk) => {
      const { x } = all[trunk.column] as Column;
      const before = all[trunk.column - 1];
      if (before === undefined) return [trunk, x - 5];
      const gutter = x - before.x - before.width;
      const count = Math.max(1, Math.floor((gutter - 20) / laneWidth) + 1);
      const lanes = bottoms[trunk.column] as number[];
      const free = lanes.findIndex((bottom) => bottom < trunk.top);
      const lane = free >= 0 ? free : lanes.length;
      if (trunk.bottom > trunk.top) lanes[lane] = trunk.bottom;
      const first = count > 3 ? 1 : Math.floor((count - 1) / 2);
      return [trunk, x - gutter + 10 + ((first + lane) % count) * laneWidth];
    });
}
