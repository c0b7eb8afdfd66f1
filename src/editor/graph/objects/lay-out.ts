import { type Columns, columnsFor, frameMargin } from './columns.ts';
import type { Frame } from './diagram.ts';
import { type MeasureBox, type PlacedBox, placeBoxes } from './place-boxes.ts';
import { type RoutedLine, routeLines } from './route-lines.ts';

/** A frame and its place, in pixels. A folded one has no boxes. */
export interface PlacedFrame {
  readonly frame: Frame;
  readonly y: number;
  readonly height: number;
  readonly isFolded: boolean;
}

/** Where everything stands. */
export interface Layout {
  readonly columns: Columns;
  readonly height: number;
  readonly frames: readonly PlacedFrame[];
  /** In reading order: an owner, what it owns, and then what stands beside its pods. */
  readonly boxes: readonly PlacedBox[];
  readonly lines: readonly RoutedLine[];
}

/** The height of a frame's label. */
export const frameHeadHeight = 26;
const framePadding = 10;

/** Places frames one below the other. */
export function layOut(
  frames: readonly Frame[],
  width: number,
  measure: MeasureBox,
  isFolded: (namespace: string) => boolean,
): Layout {
  const columns = columnsFor(width);
  let y = frameMargin;
  const parts = frames.map((frame) => {
    const isEmpty = isFolded(frame.namespace) || frame.boxes.length === 0;
    const { boxes = [], bottom = 0 } = isEmpty ? {} : placeBoxes(frame, columns, y + frameHeadHeight + 2, measure);
    const height = isEmpty ? frameHeadHeight : bottom + framePadding - y;
    const placed = { frame, y, height, isFolded: isFolded(frame.namespace) };
    y += height + frameMargin;
    return { placed, boxes, lines: isEmpty ? [] : routeLines(frame.lines, boxes, columns) };
  });
  return {
    columns,
    height: y,
    frames: parts.map(({ placed }) => placed),
    boxes: parts.flatMap(({ boxes }) => boxes),
    lines: parts.flatMap(({ lines }) => lines),
  };
}
