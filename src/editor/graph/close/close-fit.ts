import type { App } from '../app.ts';
import type { NodeItem } from '../graph-item.ts';
import { type Grid, margin } from '../node-columns.ts';
import { type Level, shapeRow } from '../row-shape.ts';

const podsMax = 60;
const appsMax = 20;
const nodeWidthMin = 150;
const serviceWidthMin = 200;
/** In a narrower node, CPU and memory have a line each. */
const metersInLineMin = 240;

/** The height of the nodes' heads at the other levels, in pixels. */
export const plainHeadsHeight = 50;

/** The height of the nodes' heads, which stay on the screen while the rows scroll. */
export function headsHeightOf(level: Level, grid: Grid): number {
  if (level !== 'close') return plainHeadsHeight;
  return hasMetersInLine(grid) ? 66 : 88;
}

/** True if a node's CPU and memory stand side by side. */
export const hasMetersInLine = ({ columns }: Grid): boolean => (columns[0]?.width ?? 0) >= metersInLineMin;

/** True if the details have been sent and the boxes are wide enough to read, however far the rows scroll. */
export function canDrawClose(apps: readonly App[], nodes: readonly NodeItem[], { width, left }: Grid): boolean {
  if (apps.length > appsMax || nodes.length === 0 || (width - left) / nodes.length < nodeWidthMin) return false;
  if (apps.some(({ services }) => services.length * serviceWidthMin > width)) return false;
  return hasCloseDetails(apps, nodes);
}

/** True if the apps have few enough pods for the close level, and their details have been sent. */
export function hasCloseDetails(apps: readonly App[], nodes: readonly NodeItem[]): boolean {
  if (nodes.length === 0 || nodes.some(({ details }) => details === undefined)) return false;
  const cells = apps.flatMap(({ sets }) => sets.flatMap(({ pods }) => [...pods.cells.values()]));
  if (cells.reduce((sum, { count }) => sum + count, 0) > podsMax) return false;
  const pods = cells.flatMap(({ slots }) => slots.flatMap((pod) => pod?.item ?? []));
  return pods.every(({ details }) => details !== undefined);
}

/** The columns of one app's close-up. If room is short, it drops the nodes without its pods, and then scrolls sideways. */
export function fitCloseUp(
  { sets, services }: App,
  all: readonly string[],
  width: number,
  hasWaiting: boolean,
): { readonly nodes: readonly string[]; readonly width: number } {
  const widthFor = ({ length }: readonly string[]): number => 2 * margin + (length + Number(hasWaiting)) * nodeWidthMin;
  const hasPods = (node: string): boolean => sets.some(({ pods }) => (pods.cells.get(node)?.count ?? 0) > 0);
  const nodes = widthFor(all) <= width ? all : all.filter(hasPods);
  return { nodes, width: Math.max(width, widthFor(nodes), services.length * serviceWidthMin) };
}

/** True if all apps fit on the screen. height: the room below heads of the plain height. */
export function fitsClose(apps: readonly App[], grid: Grid, height: number): boolean {
  if ((grid.columns[0]?.width ?? 0) < nodeWidthMin) return false;
  const room = height + plainHeadsHeight - headsHeightOf('close', grid);
  const heights = apps.map((app) => {
    const { close, height: now } = shapeRow(app, 'close', grid, () => 'live', 0);
    return close === undefined ? now : now + Math.max(0, close.steadyBottom - close.podsBottom);
  });
  return heights.reduce((sum, each) => sum + each, 0) <= room;
}
