import { addTo } from '../../../base/index.ts';
import type { Columns } from './columns.ts';
import { isHeadless } from '../relations/read-links.ts';
import type { Box, Line, LineKind } from './diagram.ts';
import { isPodBox } from './group-boxes.ts';
import type { PlacedBox, Placement } from './place-boxes.ts';

/** The looks of lines. */
export type LineStyle = 'owns' | 'requests' | 'names' | 'calls' | 'uses' | 'controls';

const lineStyles: Readonly<Record<LineKind, LineStyle>> = {
  owns: 'owns',
  selects: 'requests',
  routes: 'requests',
  calls: 'calls',
  uses: 'uses',
  binds: 'uses',
  grants: 'uses',
  scales: 'controls',
  covers: 'controls',
};

/** The look of a line. A headless Service only names its pods in DNS. */
export const styleOf = ({ relation, from }: Line): LineStyle =>
  relation === 'selects' && isHeadless(from.items[0]?.address) ? 'names' : lineStyles[relation];

/** A line between two places. */
export interface Span {
  readonly line: Line;
  readonly from: PlacedBox;
  readonly to: PlacedBox;
  /** The same two, from left to right. */
  readonly left: PlacedBox;
  readonly right: PlacedBox;
  /** The index of the gutter that has its vertical part. */
  readonly gutter: number;
}

/** Finds the ends of lines. The call of a workload leaves from its last pod, and arrives at its first. */
export function spansOf(lines: readonly Line[], { boxes, inlets }: Placement, columns: Columns): readonly Span[] {
  const places = new Map(boxes.map((placed) => [placed.box, placed]));
  const owners = new Map<Box | undefined, Box>();
  for (const { from, to, relation } of lines) if (relation === 'owns') owners.set(to, from);
  const pods = new Map<Box | undefined, PlacedBox[]>();
  for (const placed of boxes) {
    const owner = isPodBox(placed.box) ? owners.get(placed.box) : undefined;
    if (owner !== undefined) for (const each of [owner, owners.get(owner)]) addTo(pods, each, placed);
  }
  return lines.map((line) => {
    const isCall = line.relation === 'calls';
    const from = ((isCall && pods.get(line.from)?.at(-1)) || places.get(line.from)) as PlacedBox;
    const to = ((isCall && pods.get(line.to)?.[0]) || places.get(line.to)) as PlacedBox;
    const [left, right] = from.x < to.x ? [from, to] : [to, from];
    const isToVolume = line.to.kind === 'PersistentVolume' && from.isOwnClaim;
    const isOutside = left.column === right.column && (isCall || isToVolume || line.relation === 'routes');
    if (entersRow({ from, to })) return { line, from, to, left, right, gutter: from.column + Number(from === left) };
    const gutter = inlets.has(line) ? columns.sides + 1 : right.column + Number(isOutside);
    return { line, from, to, left, right, gutter };
  });
}

/** True for the line from a pod down to the account with which a band of RBAC begins. */
export function entersRow({ from, to }: Pick<Span, 'from' | 'to'>): boolean {
  const isBelowAndAside = to.bandTop > from.bandTop && to.column !== from.column;
  return to.box.kind === 'ServiceAccount' && to.y === to.bandTop && isBelowAndAside;
}

/**
 * Groups the lines that may share a trunk: those of one owner or one Ingress, and those of boxes that have the same
 * lines to the same boxes. So whatever a trunk seems to connect is connected.
 */
export function bundleSpans(spans: readonly Span[]): readonly (readonly Span[])[] {
  const hubOf = ({ line: { relation }, from, to, left, right }: Span): PlacedBox =>
    relation === 'owns' || relation === 'routes'
      ? from
      : relation === 'calls'
        ? to
        : isPodBox(right.box)
          ? left
          : right;
  const lookOf = (span: Span): string => {
    const { relation, state } = span.line;
    const mood = relation === 'calls' ? state : relation === 'routes' ? span.from.box.key : state === 'broken';
    return `${span.gutter} ${styleOf(span.line)} ${hubOf(span) === span.from} ${mood}`;
  };
  const byHub = new Map<string, Span[]>();
  for (const span of spans) addTo(byHub, `${lookOf(span)} ${hubOf(span).box.key}`, span);
  const bundles = new Map<string, Span[]>();
  for (const group of byHub.values()) {
    const ends = group.map((span) => (hubOf(span) === span.from ? span.to : span.from));
    const key = `${lookOf(group[0] as Span)} ${ends.map(({ column, y }) => `${column},${y}`)}`;
    for (const span of group) addTo(bundles, key, span);
  }
  return [...bundles.values()];
}
