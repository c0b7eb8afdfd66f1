import type { Position, TextBuffer } from './buffer.ts';
import { cellOf, columnOf, nextColumn } from './characters.ts';
import { checkSize, repeated } from './limits.ts';

/** The shapes of a selection, and of a register's text. */
export type Shape = 'characters' | 'lines' | 'block';

/** A rectangle of cells. `right` is exclusive, and infinite after `$`. */
export interface Block {
  readonly shape: 'block';
  readonly start: Position;
  readonly end: Position;
  readonly left: number;
  readonly right: number;
}

/** What an operator works on. The row of `end` is inclusive, and its column is exclusive. */
export type Region =
  Block | { readonly shape: 'characters' | 'lines'; readonly start: Position; readonly end: Position };

/** Cuts a line at a block's edges. A character that lies across an edge becomes spaces. */
export function cutLine(line: string, { left, right }: Block, tabstop: number): [string, string, string] {
  const [from, to] = [columnOf(line, left, tabstop), columnOf(line, right, tabstop)];
  if (from === line.length) return [line, '', ''];
  const cell = (column: number): number => cellOf(line, column, tabstop);
  const before = line.slice(0, from) + ' '.repeat(left - cell(from));
  const overlap = to < line.length ? right - cell(to) : 0;
  const next = nextColumn(line, to);
  const after = overlap > 0 ? ' '.repeat(cell(next) - right) + line.slice(next) : line.slice(to);
  if (from === to) return [before, ' '.repeat(right - left), after];
  const first = cell(from) < left ? nextColumn(line, from) : from;
  return [before, ' '.repeat(cell(first) - left) + line.slice(first, to) + ' '.repeat(overlap), after];
}

/** Cuts a line so that new text starts at a cell. A short line is padded, and a wide character moves to the right. */
export function openLineAt(line: string, cell: number, tabstop: number): [string, string] {
  const column = columnOf(line, cell, tabstop);
  const gap = cell === Infinity ? 0 : cell - cellOf(line, column, tabstop);
  const before = line.slice(0, column) + repeated(' ', gap);
  if (gap === 0 || line[column] !== '\t') return [before, line.slice(column)];
  return [before, ' '.repeat(tabstop - (cell % tabstop)) + line.slice(column + 1)];
}

/** The first column that a region covers in a row, and the one after the last. */
export function columnsIn(region: Region, row: number, line: string, tabstop: number): [number, number] {
  if (region.shape === 'block') return [columnOf(line, region.left, tabstop), columnOf(line, region.right, tabstop)];
  const { shape, start, end } = region;
  if (shape === 'lines') return [0, line.length];
  return [row === start.row ? start.column : 0, row === end.row ? end.column : line.length];
}

/** Maps the lines of a region. Throws ViError as soon as the results are too long. */
export function mapRows(buffer: TextBuffer, region: Region, map: (line: string, row: number) => string): string[] {
  let length = 0;
  return buffer.rows(region.start.row, region.end.row).map((line, index) => {
    const result = map(line, region.start.row + index);
    length += result.length;
    checkSize(length);
    return result;
  });
}

/** Rewrites all the lines of a region, or none. */
export function rewriteRows(buffer: TextBuffer, region: Region, map: (line: string, row: number) => string): void {
  const lines = mapRows(buffer, region, map);
  buffer.replaceLines(region.start.row, lines.length, lines);
}
