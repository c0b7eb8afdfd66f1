import type { ViOptions } from '../options.ts';
import type { ViState } from '../state.ts';
import { blanksStart, cellOf, columnOf, indentEnd } from '../text/characters.ts';
import { repeated } from '../text/limits.ts';
import { type Region, rewriteRows } from '../text/region.ts';

/** The tabs and spaces that lead from one cell to another. */
export function blanksBetween(from: number, to: number, { expandtab, tabstop }: ViOptions): string {
  const tabs = expandtab ? 0 : Math.floor(to / tabstop) - Math.floor(from / tabstop);
  return repeated('\t', tabs) + repeated(' ', tabs > 0 ? to % tabstop : to - from);
}

/** The indentation of a new line beside this one. */
export const autoIndent = (line: string, options: ViOptions): string =>
  options.autoindent ? blanksBetween(0, cellOf(line, indentEnd(line), options.tabstop), options) : '';

/** Indents a line by so many levels more, or fewer. */
export function shiftLine(line: string, levels: number, options: ViOptions): string {
  const { shiftwidth, shiftround, tabstop } = options;
  const old = cellOf(line, indentEnd(line), tabstop);
  const base = shiftround ? (levels > 0 ? Math.floor : Math.ceil)(old / shiftwidth) * shiftwidth : old;
  return blanksBetween(0, Math.max(0, base + levels * shiftwidth), options) + line.slice(indentEnd(line));
}

/** `>` and `<`. A block is shifted at its left edge. */
export function shiftRegion(vi: ViState, region: Region, levels: number): void {
  const { buffer, options } = vi;
  rewriteRows(buffer, region, (line) => {
    if (line === '') return line;
    return region.shape === 'block' ? shiftAt(line, region.left, levels, options) : shiftLine(line, levels, options);
  });
  vi.cursor = region.shape === 'block' ? region.start : buffer.firstNonBlank(region.start.row);
}

function shiftAt(line: string, left: number, levels: number, options: ViOptions): string {
  const { tabstop, shiftwidth } = options;
  if (cellOf(line, line.length, tabstop) < left) return line;
  const edge = columnOf(line, left, tabstop);
  const end = edge + indentEnd(line.slice(edge));
  if (levels < 0 && end === edge) return line;
  const goal = Math.max(left, cellOf(line, end, tabstop) + levels * shiftwidth);
  const start = levels > 0 ? blanksStart(line, edge) : columnOf(line, goal, tabstop);
  return line.slice(0, start) + blanksBetween(cellOf(line, start, tabstop), goal, options) + line.slice(end);
}
