import type { ViState } from '../state.ts';
import { comparePositions } from '../text/buffer.ts';
import { cellOf, indentEnd } from '../text/characters.ts';
import { repeated } from '../text/limits.ts';
import { type Block, columnsIn, cutLine, mapRows, openLineAt, type Region, rewriteRows } from '../text/region.ts';
import type { Clip } from '../text/registers.ts';
import { shiftRegion } from './indent.ts';
import { insertMode } from './insert.ts';

/** What an operator gets besides its region. The count is that of visual mode. */
export interface OperatorCall {
  readonly register: string;
  readonly count?: number;
  readonly isJump?: boolean | undefined;
}

/** The caller has put the cursor at the start of the region. */
export type Operator = (vi: ViState, region: Region, call: OperatorCall) => unknown;

/** The operators by their keys. */
export const operators = {
  d: deleteRegion,
  c: changeRegion,
  y: (vi, region, { register }) => vi.registers.noteYank(register, clipOf(vi, region)),
  '>': (vi, region, { count = 1 }) => shiftRegion(vi, region, count),
  '<': (vi, region, { count = 1 }) => shiftRegion(vi, region, -count),
  gu: (vi, region) => mapText(vi, region, (text) => text.toLowerCase()),
  gU: (vi, region) => mapText(vi, region, (text) => text.toUpperCase()),
  'g~': (vi, region) => mapText(vi, region, (text) => Array.from(text, swapCase).join('')),
} satisfies Record<string, Operator>;

const swapCase = (letter: string): string =>
  letter === letter.toLowerCase() ? letter.toUpperCase() : letter.toLowerCase();

/** Rewrites the part of each line that a region covers. */
export function mapText({ buffer, settings }: ViState, region: Region, map: (text: string) => string): void {
  rewriteRows(buffer, region, (line, row) => {
    const [from, to] = columnsIn(region, row, line, settings.tabstop);
    return line.slice(0, from) + map(line.slice(from, to)) + line.slice(to);
  });
}

function clipOf({ buffer, settings: { tabstop } }: ViState, region: Region): Clip {
  if (region.shape !== 'block') {
    const lines = mapRows(buffer, region, (line, row) => line.slice(...columnsIn(region, row, line, tabstop)));
    return { shape: region.shape, text: lines.join('\n') };
  }
  const { start, end, left, right } = region;
  const widthOf = (line: string): number => cellOf(line, line.length, tabstop);
  const width = (right === Infinity ? Math.max(...buffer.rows(start.row, end.row).map(widthOf)) : right) - left;
  const lines = mapRows(buffer, region, (line) =>
    widthOf(line) < left ? repeated(' ', width) : cutLine(line, region, tabstop)[1],
  );
  return { shape: 'block', text: lines.join('\n'), width };
}

function deleteRegion(vi: ViState, region: Region, { register, isJump = false }: OperatorCall): void {
  const { buffer } = vi;
  const { shape, start, end } = region;
  if (buffer.isEmpty) return;
  buffer.beginUndoStep(start.row);
  if (shape === 'characters' && comparePositions(start, end) === 0) return;
  vi.registers.noteDelete(register, clipOf(vi, region), isJump);
  if (region.shape === 'block')
    rewriteRows(buffer, region, (line, row) => {
      const [before, , after] = cutLine(line, region, vi.settings.tabstop);
      if (row === start.row) vi.cursor = { row, column: before.length };
      return before + after;
    });
  else if (shape === 'characters') buffer.replace(start, end, '');
  else {
    buffer.replaceLines(start.row, end.row - start.row + 1, []);
    vi.cursor = buffer.firstNonBlank(start.row);
  }
}

function changeRegion(vi: ViState, region: Region, call: OperatorCall): Promise<void> {
  if (region.shape !== 'lines') {
    deleteRegion(vi, region, call);
    return region.shape === 'block' ? insertInBlock(vi, region, 'left') : insertMode(vi);
  }
  const { buffer } = vi;
  const { start, end } = region;
  const column = vi.options.autoindent ? indentEnd(buffer.line(start.row)) : 0;
  if (!buffer.isEmpty) vi.registers.noteDelete(call.register, clipOf(vi, region), false);
  if (end.row > start.row) vi.cursor = { ...start, row: start.row + 1 }; // where Vim's undo returns to
  vi.cursor = buffer.replace({ ...start, column }, buffer.endOf(end.row), '');
  return insertMode(vi, { isNewLine: true });
}

/** Lets the user type at an edge of a block's first line, and copies that to its other lines. */
export async function insertInBlock(vi: ViState, block: Block, edge: 'left' | 'right', count = 1): Promise<void> {
  const {
    buffer,
    settings: { tabstop },
  } = vi;
  const { row } = block.start;
  if (edge === 'right') {
    const parts = openLineAt(buffer.line(row), block.right, tabstop);
    buffer.setLine(row, parts.join(''));
    vi.cursor = { row, column: parts[0].length };
  }
  const { column } = vi.cursor;
  const oldLength = buffer.line(row).length;
  await insertMode(vi, { count });
  const growth = buffer.line(row).length - oldLength;
  if (vi.cursor.row !== row || growth <= 0) return;
  const typed = buffer.line(row).slice(column, column + growth);
  rewriteRows(buffer, block, (line, each) => {
    const isShort = edge === 'left' && cellOf(line, line.length, tabstop) < block.left;
    return each === row || isShort ? line : openLineAt(line, block[edge], tabstop).join(typed);
  });
}
