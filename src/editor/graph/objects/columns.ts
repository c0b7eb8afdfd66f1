/** A column of boxes, in pixels. */
export interface Column {
  readonly x: number;
  readonly width: number;
}

/** The columns of a picture. They depend only on its width, so no object ever moves them. */
export interface Columns {
  readonly all: readonly Column[];
  /** The index of the pods' column. Owners stand left of it, and everything else right of it. */
  readonly pods: number;
  /** Of the picture. More than was given, if that is too little. */
  readonly width: number;
}

/** From the picture's edge to a frame. */
export const frameMargin = 8;
const widthMin = 460;
const boxWidthMax = 260;

/** Divides a width. */
export function columnsFor(available: number): Columns {
  const width = Math.max(widthMin, available);
  const pods = width < 700 ? 1 : 2;
  const count = pods + (width < 1020 ? 2 : width < 1300 ? 3 : 4);
  const isWide = pods === 2;
  const edge = frameMargin + (isWide ? 10 : 7);
  // Most lines meet right of the pods, and pods have the longest names.
  const widestGutter = count > 4 ? 70 : isWide ? 56 : 34;
  const gutterAfter = (index: number): number =>
    index === count - 1 ? 0 : index === pods ? widestGutter : isWide ? 38 : 22;
  const shareOf = (index: number): number => (!isWide ? 1 : index < pods ? 0.93 : index === pods ? 1.14 : 1.04);
  const indexes = Array.from({ length: count }, (_, index) => index);
  const sumOf = (each: (index: number) => number): number => indexes.reduce((sum, index) => sum + each(index), 0);
  const unit = Math.min(boxWidthMax, (width - 2 * edge - sumOf(gutterAfter)) / sumOf(shareOf));
  let x = edge;
  const all = indexes.map((index) => {
    const column = { x, width: Math.floor(unit * shareOf(index)) };
    x += column.width + gutterAfter(index);
    return column;
  });
  return { all, pods, width };
}
