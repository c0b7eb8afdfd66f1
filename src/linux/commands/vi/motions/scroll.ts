import { control, keys } from '../keys.ts';
import type { ViCommand, ViState } from '../state.ts';

/** The commands that move the view. */
export const scrollCommands: Readonly<Record<string, ViCommand>> = {
  [control('f')]: (vi, { count }) => scrollPages(vi, count),
  [keys.pageDown]: (vi, { count }) => scrollPages(vi, count),
  [control('b')]: (vi, { count }) => scrollPages(vi, -count),
  [keys.pageUp]: (vi, { count }) => scrollPages(vi, -count),
  [control('d')]: (vi, { count, hasCount }) => scrollWithCursor(vi, hasCount ? count : vi.view.height >> 1),
  [control('u')]: (vi, { count, hasCount }) => scrollWithCursor(vi, -(hasCount ? count : vi.view.height >> 1)),
  [control('e')]: (vi, { count }) => scrollTo(vi, vi.view.top + count),
  [control('y')]: (vi, { count }) => scrollTo(vi, vi.view.top - count),
  zt: (vi) => scrollTo(vi, vi.cursor.row),
  zz: (vi) => scrollTo(vi, vi.cursor.row - (vi.view.height >> 1)),
  zb: (vi) => scrollTo(vi, vi.cursor.row - vi.view.height + 1),
};

function scrollTo(vi: ViState, top: number): void {
  const { view, buffer, cursor } = vi;
  view.top = Math.max(0, Math.min(top, buffer.lastRow));
  vi.cursor = { ...cursor, row: Math.max(view.top, Math.min(cursor.row, view.top + view.height - 1)) };
}

function scrollPages(vi: ViState, pages: number): void {
  scrollTo(vi, vi.view.top + pages * Math.max(1, vi.view.height - 2));
  vi.cursor = vi.buffer.firstNonBlank(vi.cursor.row);
}

function scrollWithCursor(vi: ViState, rows: number): void {
  vi.cursor = vi.buffer.firstNonBlank(Math.max(0, vi.cursor.row + rows));
  scrollTo(vi, Math.min(vi.view.top + rows, vi.buffer.lastRow - vi.view.height + 1));
}
