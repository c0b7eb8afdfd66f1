/** A column of boxes, or the part of a gutter in which lines may run up and down. In pixels. */
export interface Column {
  readonly x: number;
  readonly width: number;
}

/** How many columns the boxes of a frame could fill. */
export interface ColumnNeeds {
  readonly owners: number;
  readonly pods: number;
  readonly sides: number;
  /** For what belongs to no app. It stands below the apps, in their columns. */
  readonly loose: number;
  /** Of the sides: 1 for Ingresses or routes, 2 with their Gateways. */
  readonly routers: number;
  /** 3 for the rows of RBAC, which get them at any width. Otherwise 0. */
  readonly access: number;
  /** Lines from claims to their volumes run down behind the claims. */
  readonly hasClaims: boolean;
}

/** The columns of a frame: owners, pods, and then everything else. */
export interface Columns {
  readonly all: readonly Column[];
  /** One before each column, and one after the last. */
  readonly gutters: readonly Column[];
  /** The index of the pods' column. */
  readonly pods: number;
  /** The index of the Services' column. */
  readonly sides: number;
  /** The room for the labels of routes beside the Services. With 0, they stand above them. */
  readonly labelWidth: number;
}

/** From the picture's edge to a frame. */
export const frameMargin = 8;
/** A narrower panel scrolls. */
export const pictureWidthMin = 460;
const boxWidthMax = 260;
const routeLabelWidth = 184;

/** Divides a width. Spare room goes to Ingresses, then to ReplicaSets, then to route labels, then to longer chains. */
export function columnsFor(width: number, needs: ColumnNeeds): Columns {
  const isWide = width >= 700;
  let spare = !isWide ? 3 : width < 1020 ? 4 : width < 1220 ? 5 : width < 1500 ? 6 : 7;
  const take = (wanted: number): number => {
    const given = Math.max(0, Math.min(spare, wanted));
    spare -= given;
    return given;
  };
  let count = take(Math.min(1, needs.owners) + needs.pods + Math.min(1, needs.sides));
  const routers = take(needs.routers);
  const middle = take(needs.owners - 1);
  const fillers = take(needs.access - count - routers - middle);
  const labelWidth = take(Math.min(1, routers)) * routeLabelWidth;
  const pods = Math.min(1, needs.owners) + middle;
  const sides = pods + needs.pods;
  count += routers + middle + fillers + take(needs.sides - 1 - routers - fillers);
  if (needs.routers === 0) count += take(needs.loose - count);

  const edge = isWide ? 10 : 7;
  const gutterBefore = (index: number): number => {
    if (index === 0) return edge;
    if (index === count && needs.hasClaims) return edge + 22;
    // Routes or calls run along the frame's edge.
    if (index === count) return count <= sides + needs.routers ? edge + 15 : edge;
    if (index === sides) return width >= 1020 ? 70 : isWide ? 56 : 38; // most lines meet here
    return (isWide ? 38 : 22) + (index === sides + 1 ? labelWidth : 0);
  };
  // Pods have the longest names, and a route's label is as wide as its Service.
  const shareOf = (index: number): number =>
    index === sides && needs.routers > 0 && labelWidth === 0 ? 1.16 : isWide && index === pods ? 1.16 : 1;
  const indexes = Array.from({ length: count }, (_, index) => index);
  const sumOf = (each: (index: number) => number): number => indexes.reduce((sum, index) => sum + each(index), 0);
  const room = width - 2 * frameMargin - sumOf(gutterBefore) - gutterBefore(count);
  const unit = Math.min(boxWidthMax, room / sumOf(shareOf));
  const all: Column[] = [];
  const gutters: Column[] = [];
  let x = frameMargin;
  for (const index of [...indexes, count]) {
    const labels = index === sides + 1 ? labelWidth : 0;
    gutters.push({ x: x + labels, width: gutterBefore(index) - labels });
    const column = { x: x + gutterBefore(index), width: Math.floor(unit * shareOf(index)) };
    if (index < count) all.push(column);
    x = column.x + column.width;
  }
  return { all, gutters, pods, sides, labelWidth };
}
