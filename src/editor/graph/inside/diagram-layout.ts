import type { InsidePod } from './node-pods.ts';
import type { ClusterPart, PartId } from './replay.ts';

/** A rectangle of the diagram. */
export interface Rect {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** The places in a node. */
export interface NodeLayout
  extends Readonly<Record<'frame' | 'kubelet' | 'proxy' | 'runtime' | 'pods' | 'foot', Rect>> {
  readonly name: string;
}

/** A vertical line from the part that calls to the part that answers. */
export interface PartWire {
  /** The end that is not the API server. A runtime's wire comes from its kubelet. */
  readonly part: PartId;
  readonly x: number;
  readonly fromY: number;
  readonly toY: number;
}

/** Where everything stands. The API server is a bar across the diagram, so each wire is short, and no two cross. */
export interface DiagramLayout extends Readonly<Record<ClusterPart, Rect>> {
  readonly width: number;
  readonly height: number;
  /** The frame of the control plane has the shape of an L: the client stands in its corner, outside of it. */
  readonly plane: { readonly outer: Rect; readonly cornerX: number; readonly cornerY: number };
  readonly nodes: readonly NodeLayout[];
  /** The box for the nodes that have no room. */
  readonly folded: Rect | undefined;
  readonly wires: readonly PartWire[];
}

/** The size of the diagram in its own units, and the pixels for each unit. */
export interface DiagramSize {
  readonly width: number;
  readonly height: number;
  readonly scale: number;
}

const widthMin = 500;
const heightMin = 174;
/** Below this height the boxes shrink to their texts. */
const lowHeight = 216;
/** Below this height the gaps shrink. */
const usualHeight = 268;
/** Below this height the components of a node have only their names. */
const tightHeight = 250;
const heightMax = 520;
const margin = 8;
const nodeGap = 8;

/** A large page enlarges the diagram. A page that is too small scrolls: text never shrinks. */
export function diagramSize(widthPx: number, heightPx: number): DiagramSize {
  const scale = Math.max(1, Math.min(widthPx / 1000, heightPx / 460, 1.6));
  return {
    width: Math.max(widthMin, Math.floor(widthPx / scale)),
    height: Math.max(heightMin, Math.min(heightMax, Math.floor(heightPx / scale))),
    scale,
  };
}

/** How many nodes stand side by side. The lab's three always do. */
export const nodesThatFit = ({ width }: DiagramSize): number => Math.max(3, Math.floor(width / 190));

/** Places the parts. nodes: the names of those that are drawn. */
export function layOutDiagram(
  { width, height }: DiagramSize,
  nodes: readonly string[],
  hasFolded: boolean,
): DiagramLayout {
  const grow = (usual: number, large: number, tight = usual, low = tight): number => {
    if (height < lowHeight) return Math.round(low + ((tight - low) * (height - heightMin)) / (lowHeight - heightMin));
    return height < usualHeight
      ? tight
      : Math.round(usual + (large - usual) * Math.min(1, (height - usualHeight) / 170));
  };
  const isTight = height < tightHeight;
  const gap = width < 640 ? 8 : 16;
  const inner = { x: margin + 6, width: width - 2 * margin - 12 };
  const row = { y: grow(23, 34, 20, 16), height: grow(40, 58, 37, 33) };
  const client = { x: inner.x, ...row, width: Math.round(Math.min(150, inner.width * 0.16)) };
  const cornerX = client.x + client.width + gap;
  const share = (inner.x + inner.width - cornerX - 3 * gap) / 3;
  const inRow = (index: number): Rect => ({
    x: Math.round(cornerX + gap + index * (share + gap)),
    ...row,
    width: Math.floor(share),
  });
  const api = {
    ...inner,
    y: row.y + row.height + grow(22, 42, 19, 12),
    height: isTight ? grow(38, 38, 38, 33) : grow(42, 58),
  };
  const top = grow(4, 10, 2);
  const outer = { x: margin, y: top, width: width - 2 * margin, height: api.y + api.height + grow(4, 8) - top };
  const band = { ...inner, y: api.y + api.height + grow(20, 42, 18, 12) };
  const bandHeight = height - band.y - grow(4, 10, 2, 1);
  const foldedWidth = hasFolded ? Math.max(104, Math.round(band.width / (nodes.length + 1) / 1.6)) : 0;
  const room = band.width - (hasFolded ? foldedWidth + nodeGap : 0) + nodeGap;
  const pitch = Math.min(440, room / Math.max(1, nodes.length));
  const left = band.x + (room - pitch * nodes.length) / 2;
  const placed = nodes.map((name, index) => {
    const frame = {
      x: Math.round(left + index * pitch),
      y: band.y,
      width: Math.floor(pitch - nodeGap),
      height: bandHeight,
    };
    return layOutNode(
      name,
      frame,
      isTight ? grow(21, 21, 21, 18) : grow(34, 42),
      grow(12, 20, 12, 7),
      grow(6, 6, 6, 3),
    );
  });
  const folded = hasFolded
    ? { x: band.x + band.width - foldedWidth, y: band.y, width: foldedWidth, height: bandHeight }
    : undefined;
  const parts = { client, api, controllers: inRow(0), scheduler: inRow(1), etcd: inRow(2) };
  const plane = { outer, cornerX, cornerY: api.y - grow(4, 8) };
  return { width, height, ...parts, plane, nodes: placed, folded, wires: wiresOf(parts, placed, folded) };
}

function layOutNode(name: string, frame: Rect, boxHeight: number, gapY: number, padY: number): NodeLayout {
  const pad = frame.width < 200 ? 4 : 7;
  const [x, width] = [frame.x + pad, frame.width - 2 * pad];
  const kubelet = { x, y: frame.y + padY, width: Math.round((width - pad) * 0.43), height: boxHeight };
  const right = { x: x + kubelet.width + pad, width: width - kubelet.width - pad };
  const runtime = { ...kubelet, y: kubelet.y + boxHeight + gapY };
  const foot = { x, y: frame.y + frame.height - 21, width, height: 20 };
  // In a tall node the pods stand below their runtime, and in a flat one beside it.
  const belowY = runtime.y + boxHeight + 8;
  const isTall = foot.y - belowY >= 44;
  return {
    name,
    frame,
    kubelet,
    proxy: { ...kubelet, ...right },
    runtime: isTall ? { ...runtime, width } : runtime,
    pods: isTall
      ? { x, y: belowY, width, height: foot.y - belowY }
      : { ...right, y: runtime.y, height: foot.y - runtime.y },
    foot,
  };
}

const middleOf = ({ x, width }: Rect): number => Math.round(x + width / 2);
const bottomOf = ({ y, height }: Rect): number => y + height;

function wiresOf(
  parts: Readonly<Record<ClusterPart, Rect>>,
  nodes: readonly NodeLayout[],
  folded: Rect | undefined,
): readonly PartWire[] {
  const { api, etcd } = parts;
  const fromBelow = (part: PartId, box: Rect): PartWire => ({
    part,
    x: middleOf(box),
    fromY: box.y,
    toY: bottomOf(api),
  });
  return [
    ...(['client', 'controllers', 'scheduler'] as const).map((part) => ({
      part,
      x: middleOf(parts[part]),
      fromY: bottomOf(parts[part]),
      toY: api.y,
    })),
    { part: 'etcd', x: middleOf(etcd), fromY: api.y, toY: bottomOf(etcd) },
    ...nodes.flatMap(({ name, kubelet, proxy, runtime }): readonly PartWire[] => [
      fromBelow(`kubelet/${name}`, kubelet),
      fromBelow(`proxy/${name}`, proxy),
      { part: `runtime/${name}`, x: middleOf(kubelet), fromY: bottomOf(kubelet), toY: runtime.y },
    ]),
    ...(folded === undefined ? [] : [fromBelow('kubelet/*', folded)]),
  ];
}

/** The wires that a route uses, in its order. Parts of folded nodes have none. */
export function wiresOnRoute({ wires }: DiagramLayout, route: readonly PartId[]): readonly PartWire[] {
  return route.flatMap((part) => wires.find((wire) => wire.part === part) ?? []);
}

/** The way of a request as an SVG path: along its wires, and between them along the edge of the API server. */
export function pathOfRoute({ wires, api }: DiagramLayout, route: readonly PartId[]): string {
  const points: string[] = [];
  let last: { readonly x: number; readonly y: number } | undefined;
  for (const [index, to] of route.entries()) {
    const from = route[index - 1];
    if (from === undefined) continue;
    const wire = wires.find(({ part }) => part === (to === 'api' || from.startsWith('runtime/') ? from : to));
    if (wire === undefined) return '';
    const isForward = wire.part === 'etcd' || wire.part.startsWith('runtime/') ? wire.part === to : to === 'api';
    const [startY, endY] = isForward ? [wire.fromY, wire.toY] : [wire.toY, wire.fromY];
    if (last !== undefined && last.y === bottomOf(api)) points.push(`${wire.x} ${last.y}`);
    points.push(`${wire.x} ${startY}`, `${wire.x} ${endY}`);
    last = { x: wire.x, y: endY };
  }
  return points.length === 0 ? '' : `M${points.join('L')}`;
}

/** The pods that have room in an area. */
export interface PlacedPods {
  /** A chip has the pod's name, and a mark only its state. */
  readonly level: 'chip' | 'mark';
  readonly pods: readonly { readonly pod: InsidePod; readonly rect: Rect }[];
  /** The place for the number of the others. */
  readonly rest: { readonly count: number; readonly rect: Rect } | undefined;
}

const chip = { width: 62, widthMax: 150, height: 20, gap: 3 };
const mark = { size: 12, gap: 3 };
/** The number of the others takes the room of this many marks. */
const restMarks = 3;

/** Places pods as chips if all fit, and else as marks. If these don't fit either, chosen and unwell pods come first. */
export function placeInsidePods(pods: readonly InsidePod[], area: Rect): PlacedPods {
  const countThatFit = (room: number, size: number, gap: number): number =>
    Math.max(1, Math.floor((room + gap) / (size + gap)));
  const grid = (shown: readonly InsidePod[], columns: number, width: number, height: number, gap: number) =>
    shown.map((pod, index) => ({
      pod,
      rect: {
        x: area.x + (index % columns) * (width + gap),
        y: area.y + Math.floor(index / columns) * (height + gap),
        width,
        height,
      },
    }));
  const chipRows = countThatFit(area.height, chip.height, chip.gap);
  if (area.height >= chip.height && pods.length <= chipRows * countThatFit(area.width, chip.width, chip.gap)) {
    const columns = Math.max(Math.ceil(pods.length / chipRows), Math.round(area.width / chip.widthMax), 1);
    const width = Math.floor((area.width + chip.gap) / columns) - chip.gap;
    return { level: 'chip', pods: grid(pods, columns, width, chip.height, chip.gap), rest: undefined };
  }
  const [columns, rows] = [
    countThatFit(area.width, mark.size, mark.gap),
    countThatFit(area.height, mark.size, mark.gap),
  ];
  if (pods.length <= columns * rows)
    return { level: 'mark', pods: grid(pods, columns, mark.size, mark.size, mark.gap), rest: undefined };
  const rankOf = ({ isChosen, look }: InsidePod): number =>
    (isChosen ? 0 : 2) + (look === 'ready' || look === 'done' ? 1 : 0);
  const shown = pods.toSorted((a, b) => rankOf(a) - rankOf(b)).slice(0, Math.max(0, columns * rows - restMarks));
  const pitch = mark.size + mark.gap;
  const rect = {
    x: area.x + Math.max(0, columns - restMarks) * pitch,
    y: area.y + (rows - 1) * pitch,
    width: restMarks * pitch - mark.gap,
    height: mark.size,
  };
  return {
    level: 'mark',
    pods: grid(shown, columns, mark.size, mark.size, mark.gap),
    rest: { count: pods.length - shown.length, rect },
  };
}
