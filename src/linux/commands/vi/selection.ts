import { fail } from './errors.ts';
import { cursorCell, markPosition } from './motions/motions.ts';
import { Scanner } from './motions/scanner.ts';
import type { Extent, Selection, ViState } from './state.ts';
import { comparePositions, type Position } from './text/buffer.ts';
import { characterAt, columnOf, nextColumn, widthAt } from './text/characters.ts';
import type { Block, Region, Shape } from './text/region.ts';

/** Two positions in the order of the text. */
export const inTextOrder = (one: Position, other: Position): [Position, Position] =>
  comparePositions(one, other) <= 0 ? [one, other] : [other, one];

/** What a selection covers. With `takesNewline`, one that ends after a line's last character ends on the next line. */
export function selectedRegion(vi: ViState, { shape, anchor }: Selection, takesNewline = false): Region {
  const [start, last] = inTextOrder(shape === 'lines' ? { ...anchor, column: 0 } : anchor, vi.cursor);
  if (shape === 'lines') return { shape, start, end: last };
  if (shape === 'block') {
    const right = vi.wantedCell === Infinity ? Infinity : Math.max(cellAfter(vi, start), cellAfter(vi, last));
    return blockOf(vi, start.row, last.row, Math.min(vi.cellAt(start), vi.cellAt(last)), right);
  }
  const end = new Scanner(vi.buffer, last);
  if (takesNewline || end.character !== '') end.forward();
  return { shape, start, end: end.position };
}

/** The size of a selection, for `.`. */
export function extentOf(vi: ViState, selection: Selection): Extent {
  const [start, last] = inTextOrder(selection.anchor, vi.cursor);
  const region = selectedRegion(vi, selection);
  const rowsBelow = last.row - start.row;
  const cells =
    region.shape === 'block'
      ? region.right - region.left
      : cellAfter(vi, last) - (rowsBelow === 0 ? vi.cellAt(start) : 0);
  return { shape: selection.shape, rowsBelow, cells: vi.wantedCell === Infinity ? Infinity : cells };
}

/** A region of the given size that starts at the cursor. */
export function regionAtCursor(vi: ViState, { shape, rowsBelow, cells }: Extent, takesNewline: boolean): Region {
  const { cursor } = vi;
  const row = Math.min(cursor.row + rowsBelow, vi.buffer.lastRow);
  if (shape === 'lines') return { shape, start: cursor, end: { row, column: 0 } };
  if (shape === 'block') return blockOf(vi, cursor.row, row, vi.cellAt(cursor), vi.cellAt(cursor) + cells);
  const anchor = atCell(vi, row, (rowsBelow === 0 ? cursorCell(vi) : 0) + cells - 1);
  return selectedRegion(vi, { shape, anchor }, takesNewline);
}

/** `v`, `V` and Ctrl-V start visual mode, change its shape, or end it. */
export function toggleSelection(vi: ViState, shape: Shape, count: number): void {
  const { selection, cursor } = vi;
  if (selection?.shape === shape) return endSelection(vi);
  vi.wantedCell ??= cursorCell(vi);
  vi.selection = { shape, anchor: selection?.anchor ?? cursor };
  if (selection !== undefined || count === 1) return;
  vi.cursor =
    shape === 'lines'
      ? { ...cursor, row: cursor.row + count - 1 }
      : { ...cursor, column: nextColumn(vi.buffer.line(), cursor.column, count - 1) };
}

/** Leaves visual mode, and sets the marks `<` and `>`. */
export function endSelection(vi: ViState): void {
  const { selection, cursor, wantedCell } = vi;
  if (selection === undefined) return;
  const [first, last] = inTextOrder(selection.anchor, cursor);
  vi.buffer.marks.set('<', first).set('>', last);
  vi.last.selection = { shape: selection.shape, isReversed: first === cursor, wantedCell };
  vi.selection = undefined;
  vi.wantedCell = undefined;
}

/** `gv` */
export function reselect(vi: ViState): void {
  const { shape, isReversed, wantedCell } = vi.last.selection ?? fail();
  vi.selection = { shape, anchor: markPosition(vi, isReversed ? '>' : '<') };
  vi.cursor = markPosition(vi, isReversed ? '<' : '>');
  vi.wantedCell = wantedCell;
}

/** `o` goes to the other end, and `O` in a block to the other corner of the same line. */
export function swapEnds(vi: ViState, { shape, anchor }: Selection, staysInLine: boolean): void {
  const { cursor } = vi;
  vi.selection = { shape, anchor: staysInLine ? atCell(vi, anchor.row, vi.cellAt(cursor)) : cursor };
  vi.cursor = staysInLine ? atCell(vi, cursor.row, vi.cellAt(anchor)) : anchor;
}

function atCell(vi: ViState, row: number, cell: number): Position {
  return { row, column: columnOf(vi.buffer.line(row), cell, vi.settings.tabstop) };
}

function cellAfter(vi: ViState, position: Position): number {
  const cell = vi.cellAt(position);
  return cell + widthAt(characterAt(vi.buffer.line(position.row), position.column), cell, vi.settings.tabstop);
}

function blockOf(vi: ViState, first: number, last: number, left: number, right: number): Block {
  return { shape: 'block', start: atCell(vi, first, left), end: atCell(vi, last, right), left, right };
}
