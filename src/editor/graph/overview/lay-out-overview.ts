import { addTo } from '../../../base/index.ts';
import { drawWays, type PlacedEdge, type Way } from './draw-ways.ts';
import type { Overview, OverviewEdge, OverviewNode } from './overview.ts';
import { rankNodes } from './rank-nodes.ts';
import { type Slot, stackSlots } from './stack-slots.ts';

/** In pixels. It must not depend on a state, or boxes would move during a rollout. */
export interface NodeSize {
  readonly width: number;
  readonly height: number;
}

export interface PlacedNode extends NodeSize {
  readonly node: OverviewNode;
  readonly column: number;
  readonly x: number;
  readonly y: number;
}

export interface OverviewLayout extends NodeSize {
  /** Column by column, and then the boxes without a line. */
  readonly nodes: readonly PlacedNode[];
  readonly edges: readonly PlacedEdge[];
}

interface Column {
  readonly nodes: readonly OverviewNode[];
  readonly width: number;
}

const margin = 12;
const gutterMin = 36;
const gutterMax = 240;
const boxMarginMin = 6;
const boxMarginMax = 40;
const laneMargin = 4;
/** With more lines through one column, the later ones share their lanes with others to the same box. */
const lanesMax = 12;
const columnsMax = 10;

/**
 * Places callers to the left of what they call, in as many columns as the width has room for. No line crosses a box.
 * The boxes move apart to fill this height, but the gaps between them have a limit.
 */
export function layOutOverview(
  overview: Overview,
  width: number,
  sizeOf: (node: OverviewNode) => NodeSize,
  height = 0,
): OverviewLayout {
  const tight = layOutWithMargin(overview, width, sizeOf, boxMarginMin);
  if (tight.height >= height) return tight;
  const loose = layOutWithMargin(overview, width, sizeOf, boxMarginMax);
  if (loose.height <= height) return loose;
  // The height grows no faster than in proportion between these two, so the result fits.
  const share = (height - tight.height) / (loose.height - tight.height);
  return layOutWithMargin(overview, width, sizeOf, Math.floor(boxMarginMin + share * (boxMarginMax - boxMarginMin)));
}

/** boxMargin: the room above and below each box. */
function layOutWithMargin(
  { nodes, edges }: Overview,
  width: number,
  sizeOf: (node: OverviewNode) => NodeSize,
  boxMargin: number,
): OverviewLayout {
  const ranks = rankNodes(
    nodes.map(({ key }) => key),
    edges,
  );
  const sizes = new Map(nodes.map((node) => [node, sizeOf(node)]));
  const knownSizeOf = (node: OverviewNode): NodeSize => sizes.get(node) as NodeSize;
  const columns = fitColumns({ nodes, edges }, ranks, width - 2 * margin, knownSizeOf);
  const tiers = placeTiers(columns, edges, ranks, width, knownSizeOf, boxMargin);
  const tiles = placeTiles(
    nodes.filter(({ key }) => !ranks.has(key)),
    width,
    tiers.bottom,
    knownSizeOf,
    boxMargin,
  );
  const all = [...tiers.nodes, ...tiles];
  return {
    width: all.reduce((right, placed) => Math.max(right, placed.x + placed.width + margin), width),
    height: all.reduce((bottom, { y, height }) => Math.max(bottom, y + height), tiers.bottom) + margin,
    nodes: all,
    edges: tiers.edges,
  };
}

/** One column for each tier. While they are too wide, the two neighbours with the fewest lines and boxes share one. */
function fitColumns(
  { nodes, edges }: Overview,
  ranks: ReadonlyMap<string, number>,
  room: number,
  sizeOf: (node: OverviewNode) => NodeSize,
): readonly Column[] {
  const tiersEach = Math.ceil((Math.max(0, ...ranks.values()) + 1) / columnsMax);
  const byTier = new Map<number, OverviewNode[]>();
  for (const node of nodes) {
    const rank = ranks.get(node.key);
    if (rank !== undefined) addTo(byTier, Math.floor(rank / tiersEach), node);
  }
  const toColumn = (own: readonly OverviewNode[]): Column => ({
    nodes: own,
    width: Math.max(...own.map((node) => sizeOf(node).width)),
  });
  const columns = [...byTier].sort(([a], [b]) => a - b).map(([, own]) => toColumn(own));

  // Only shared columns have lines that turn round, behind the last one too.
  const needed = (): number =>
    columns.reduce((sum, { width }) => sum + width + gutterMin, columns.length === byTier.size ? -gutterMin : 0);
  while (columns.length > 1 && needed() > room) {
    const pairs = columns.slice(1).map((column, at) => [...(columns[at]?.nodes ?? []), ...column.nodes]);
    const costs = pairs.map((pair) => {
      const own = new Set(pair);
      return pair.length + 2 * edges.filter(({ from, to }) => own.has(from) && own.has(to)).length;
    });
    const cheapest = costs.indexOf(Math.min(...costs));
    columns.splice(cheapest, 2, toColumn(pairs[cheapest] ?? []));
  }
  return columns;
}

function placeTiers(
  columns: readonly Column[],
  edges: readonly OverviewEdge[],
  ranks: ReadonlyMap<string, number>,
  width: number,
  sizeOf: (node: OverviewNode) => NodeSize,
  boxMargin: number,
): Pick<OverviewLayout, 'nodes' | 'edges'> & { readonly bottom: number } {
  const columnOf = new Map(columns.flatMap(({ nodes }, index) => nodes.map((node) => [node, index] as const)));
  const newSlot = (height: number, around: number, priority = 0): Slot => ({
    height,
    margin: around,
    priority,
    before: [],
    after: [],
    y: 0,
  });
  // If several tiers share the first column, the way in reads from its top down.
  const priorityOf = (node: OverviewNode): number => (columnOf.get(node) === 0 ? (ranks.get(node.key) ?? 0) : 0);
  const slotOf = new Map(
    [...columnOf.keys()].map((node) => [node, newSlot(sizeOf(node).height, boxMargin, priorityOf(node))]),
  );
  const slots = columns.map(({ nodes }) => nodes.map((node) => slotOf.get(node) as Slot));
  const lanes = columns.map(() => new Map<OverviewEdge | OverviewNode, Slot>());
  const ways = edges.map((edge): Way => {
    const [start = 0, end = 0] = [edge.from, edge.to].map((node) => columnOf.get(node));
    const [left, right] = start <= end ? [edge.from, edge.to] : [edge.to, edge.from];
    const first = Math.min(start, end);
    const passed = lanes.slice(first + 1, Math.max(start, end)).map((own) => {
      const key = own.size < lanesMax ? edge : edge.to;
      return own.get(key) ?? (own.set(key, newSlot(0, laneMargin)).get(key) as Slot);
    });
    return {
      edge,
      first,
      isReversed: start > end,
      isLoop: start === end,
      stops: [slotOf.get(left) as Slot, ...passed, slotOf.get(right) as Slot],
    };
  });
  for (const [index, own] of lanes.entries()) slots[index]?.push(...own.values());
  for (const { stops, isLoop } of ways)
    for (const [at, slot] of isLoop ? [] : stops.slice(1).entries()) {
      stops[at]?.after.push(slot);
      slot.before.push(stops[at] as Slot);
    }
  const bottom = stackSlots(slots, margin - boxMarginMin);

  const hasLastLoop = ways.some(({ isLoop, first }) => isLoop && first === columns.length - 1);
  const free = width - 2 * margin - columns.reduce((sum, column) => sum + column.width, 0);
  const gutter = Math.max(
    0,
    Math.min(gutterMax, Math.floor(free / Math.max(1, columns.length - Number(!hasLastLoop)))),
  );
  let x = margin - gutter;
  const spans = columns.map((column) => [x + gutter, (x += gutter + column.width)] as const);
  const nodes = columns.flatMap(({ nodes: own, width: columnWidth }, column) =>
    own
      .map((node) => {
        const { y, height } = slotOf.get(node) as Slot;
        return { node, column, x: spans[column]?.[0] ?? 0, y: y - height / 2, width: columnWidth, height };
      })
      .sort((a, b) => a.y - b.y),
  );
  return { nodes, edges: drawWays(ways, spans, gutter), bottom };
}

/** Boxes without a line fill rows below the others. */
function placeTiles(
  nodes: readonly OverviewNode[],
  width: number,
  top: number,
  sizeOf: (node: OverviewNode) => NodeSize,
  boxMargin: number,
): readonly PlacedNode[] {
  const step = Math.max(0, ...nodes.map((node) => sizeOf(node).width)) + 2 * boxMarginMin;
  const rowHeight = Math.max(0, ...nodes.map((node) => sizeOf(node).height)) + 2 * boxMargin;
  const perRow = Math.max(1, Math.floor((width - 2 * margin + 2 * boxMarginMin) / step));
  return nodes.map((node, index) => ({
    node,
    column: index % perRow,
    x: margin + (index % perRow) * step,
    y: top + boxMargin + Math.floor(index / perRow) * rowHeight,
    width: step - 2 * boxMarginMin,
    height: sizeOf(node).height,
  }));
}
