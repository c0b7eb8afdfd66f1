import { groupAccessRows } from './access-rows.ts';
import { type Column, type Columns, columnsFor, frameMargin, pictureWidthMin } from './columns.ts';
import type { Box, Frame } from './diagram.ts';
import { outlineOf } from './frame-outline.ts';
import { groupBoxes, withTiles } from './group-boxes.ts';
import { columnNeedsOf, type Measures, type PlacedBox, type Placement, placeBoxes } from './place-boxes.ts';
import { type Point, type RoutedLine, routeLines } from './route-lines.ts';

/** A frame and its place, in pixels. A folded one has no boxes. */
export interface PlacedFrame {
  readonly frame: Frame;
  readonly y: number;
  readonly height: number;
  readonly isFolded: boolean;
  /** The corners of its outline. */
  readonly outline: readonly Point[];
}

/** Where everything stands. */
export interface Layout {
  readonly width: number;
  readonly height: number;
  readonly frames: readonly PlacedFrame[];
  /** In reading order: an Ingress, an owner, what it owns, and then what stands beside its pods. */
  readonly boxes: readonly PlacedBox[];
  readonly lines: readonly RoutedLine[];
}

/** The height of a frame's label. */
export const frameHeadHeight = 26;
const framePadding = 10;

/** Places frames one below the other. */
export function layOut(
  frames: readonly Frame[],
  available: number,
  measures: Measures,
  isFolded: (namespace: string) => boolean,
): Layout {
  const width = Math.max(pictureWidthMin, available);
  let y = frameMargin;
  const parts = frames.map((frame) => {
    const isEmpty = isFolded(frame.namespace) || frame.boxes.length === 0;
    const {
      boxes = [],
      lines = [],
      bottom = 0,
      outsideBottom = 0,
    } = isEmpty ? {} : layOutFrame(frame, width, y + frameHeadHeight + 2, measures);
    const height = isEmpty ? frameHeadHeight : bottom + framePadding - y;
    const outline = outlineOf({ left: frameMargin, right: width - frameMargin, top: y, bottom: y + height }, boxes);
    const placed = { frame, y, height, outline, isFolded: isFolded(frame.namespace) };
    y = Math.max(y + height, outsideBottom) + frameMargin;
    return { placed, boxes, lines };
  });
  return {
    width,
    height: y,
    frames: parts.map(({ placed }) => placed),
    boxes: parts.flatMap(({ boxes }) => boxes),
    lines: parts.flatMap(({ lines }) => lines),
  };
}

type Drawing = Pick<Layout, 'boxes' | 'lines'>;

function layOutFrame(
  frame: Frame,
  width: number,
  top: number,
  measures: Measures,
): Drawing & Pick<Placement, 'bottom' | 'outsideBottom'> {
  const access = groupAccessRows(frame);
  const { bands, loose } = groupBoxes(partInTrees(frame, new Set(access.flat(2))));
  // Tiles fill the gutters too, so no line may have to pass them.
  const hasLongLines = frame.lines.some(({ relation }) => relation !== 'owns' && relation !== 'selects');
  const grouping = { bands: hasLongLines ? bands : withTiles(bands, frame), loose, access };
  const needs = columnNeedsOf(grouping);
  const columns = columnsFor(width, { ...needs, loose: Math.max(1, needs.loose) });
  const placement = placeBoxes(frame, grouping, columns, top, measures);
  const drawing = { boxes: placement.boxes, lines: routeLines(frame.lines, placement, columns) };
  return { ...placement, ...(needs.routers > 0 ? mirror(drawing, columns) : drawing) };
}

/** Leaves out RBAC's rows and what is cluster-scoped. */
function partInTrees(frame: Frame, inRows: ReadonlySet<Box | undefined>): Frame {
  const isInside = (box: Box): boolean => !inRows.has(box) && (frame.namespace === '' || box.namespace !== undefined);
  const lines = frame.lines.filter(({ from, to }) => isInside(from) && isInside(to));
  return { ...frame, boxes: frame.boxes.filter(isInside), lines };
}

/** Swaps left and right, so that a route reads as it is written: Ingress, Service, pod. */
function mirror({ boxes, lines }: Drawing, { all, gutters }: Columns): Drawing {
  const last = gutters.at(-1) as Column;
  const flip = (x: number): number => last.x + last.width + frameMargin - x;
  return {
    boxes: boxes.map((placed) => ({
      ...placed,
      x: flip(placed.x + placed.width),
      column: all.length - 1 - placed.column,
      vacantSide: placed.vacantSide === 'left' ? 'right' : placed.vacantSide,
    })),
    lines: lines.map(({ points, label, ...rest }) => ({
      ...rest,
      points: points.map(([x, y]) => [flip(x), y]),
      label: label && { ...label, x: flip(label.x + label.width) },
    })),
  };
}
