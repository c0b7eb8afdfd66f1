import type { Column, Columns } from './columns.ts';
import type { Box, Frame } from './diagram.ts';
import { groupBoxes, isPodBox, type Tree } from './group-boxes.ts';

/** A box and its place, in pixels. */
export interface PlacedBox {
  readonly box: Box;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  readonly column: number;
  /** The namespace of its frame. */
  readonly frame: string;
  /** The top of its band. No box is in the gap above it. */
  readonly bandTop: number;
  /** The box that it is indented under. */
  readonly under: Box | undefined;
}

/** The height that a box needs at a width, in the frame of a namespace. */
export type MeasureBox = (box: Box, width: number, frame: string) => number;

/** Between two bands. */
export const bandGap = 20;
const boxGap = 8;
/** For a box that stands under its parent, because there is no column beside it. */
export const indentWidth = 14;
const indentsMax = 2;

/** Places the boxes of a frame from `top` on. The places of a band depend on the bands above only by their height. */
export function placeBoxes(
  frame: Frame,
  columns: Columns,
  top: number,
  measure: MeasureBox,
): { readonly boxes: readonly PlacedBox[]; readonly bottom: number } {
  const { bands, loose } = groupBoxes(frame);
  const { pods, all } = columns;
  const placer = new Placer(frame.namespace, columns, top, measure);
  for (const { owners, sides } of bands) {
    for (const tree of owners) placer.placeOwner(tree, placer.columnOfRoot(tree), undefined);
    for (const tree of sides) placer.placeSide(tree, pods + 1, undefined);
    placer.endBand();
  }
  const singles = loose.filter(({ children }) => children.length === 0);
  for (const tree of loose) if (tree.children.length > 0) placer.placeSide(tree, 0, undefined);
  placer.endBand();
  for (const [index, tree] of singles.entries()) placer.placeSide(tree, index % all.length, undefined);
  placer.endBand();
  return { boxes: placer.boxes, bottom: Math.max(top, placer.bandTop - bandGap) };
}

const isScaler = ({ kind }: Box): boolean => kind === 'HorizontalPodAutoscaler';

/** Fills columns from the top. A parent stands level with its first child, so it stays when more children come. */
class Placer {
  readonly boxes: PlacedBox[] = [];
  bandTop: number;
  private readonly frame: string;
  private readonly columns: Columns;
  private readonly measure: MeasureBox;
  /** Where each column has room. */
  private readonly free: number[];

  constructor(frame: string, columns: Columns, top: number, measure: MeasureBox) {
    this.frame = frame;
    this.columns = columns;
    this.measure = measure;
    this.bandTop = top;
    this.free = columns.all.map(() => top);
  }

  endBand(): void {
    const bottom = Math.max(...this.free);
    if (bottom > this.bandTop) this.bandTop = bottom - boxGap + bandGap;
    this.free.fill(this.bandTop);
  }

  /** A ReplicaSet or a Job has the same column with and without an owner. */
  columnOfRoot({ box }: Tree): number {
    const { pods } = this.columns;
    return isPodBox(box) ? pods : box.kind === 'ReplicaSet' || box.kind === 'Job' ? pods - 1 : 0;
  }

  placeOwner({ box, children }: Tree, column: number, parent: PlacedBox | undefined): void {
    const { pods } = this.columns;
    const placed = this.put(box, column, isScaler(box) ? column : pods, parent);
    const columnOf = (child: Tree): number => {
      if (isPodBox(child.box)) return pods;
      const staysLeft = ['Deployment', 'CronJob', 'HorizontalPodAutoscaler'].includes(child.box.kind);
      return staysLeft ? column : Math.max(column, pods - 1);
    };
    for (const child of children.toSorted(
      (a, b) => columnOf(b) - columnOf(a) || Number(isScaler(b.box)) - Number(isScaler(a.box)),
    ))
      this.placeOwner(child, columnOf(child), placed);
  }

  placeSide({ box, children }: Tree, column: number, parent: PlacedBox | undefined): void {
    const last = this.columns.all.length - 1;
    const placed = this.put(box, column, children.length === 0 ? column : last, parent);
    for (const child of children) this.placeSide(child, Math.min(last, column + 1), placed);
  }

  /** Puts a box below all that is in its column and in the next ones, up to `reach`. */
  private put(box: Box, column: number, reach: number, parent: PlacedBox | undefined): PlacedBox {
    const { x: left, width: full } = this.columns.all[column] as Column;
    const isUnder = parent?.column === column;
    const indent = isUnder ? Math.min(parent.x - left + indentWidth, indentsMax * indentWidth) : 0;
    const y = Math.max(parent?.y ?? 0, ...this.free.slice(column, reach + 1));
    const width = full - indent;
    const height = this.measure(box, width, this.frame);
    const under = isUnder && left + indent > parent.x ? parent.box : undefined;
    const placed = { box, x: left + indent, y, width, height, column, frame: this.frame, bandTop: this.bandTop, under };
    this.boxes.push(placed);
    this.free[column] = y + height + boxGap;
    // The row of a pod without an owner stays empty, and so does the way from an owner to its first pod.
    if (isPodBox(box))
      for (let at = parent ? parent.column + 1 : 0; at < column; at++) this.free[at] = y + height + boxGap;
    return placed;
  }
}
