import { cursorCell } from './motions/motions.ts';
import { selectedRegion } from './selection.ts';
import type { ViState } from './state.ts';
import { cellOf, columnOf, visibleForm, widthAt } from './text/characters.ts';
import { columnsIn, type Region } from './text/region.ts';

/** The rows of the terminal, and the row and cell of its cursor. */
export interface Frame {
  readonly rows: readonly string[];
  readonly cursor: readonly [row: number, cell: number];
}

const selectionNames = { characters: 'VISUAL', lines: 'VISUAL LINE', block: 'VISUAL BLOCK' };

/** Scrolls just so far that the cursor's line is in view, if no line wraps. */
export function followCursor({ view, cursor, buffer, settings }: ViState, screenRows: number): void {
  view.height = screenRows - 1;
  const margin = Math.min(settings.scrolloff, (view.height - 1) >> 1);
  const lowest = Math.min(cursor.row + margin, buffer.lastRow);
  view.top = Math.max(0, lowest - view.height + 1, Math.min(view.top, cursor.row - margin));
  view.bottom = Math.min(buffer.lastRow, view.top + view.height - 1);
}

/** What the terminal should show. Its last column stays empty, so the terminal itself never wraps. */
export function drawFrame(vi: ViState, columns: number): Frame {
  const { view, prompt } = vi;
  const width = columns - 1;
  const text = drawText(vi, width);
  const hidden = prompt === undefined ? 0 : Math.max(0, widthOf(prompt.before) - width + 2);
  const before = prompt?.before.slice(columnOf(prompt.before, hidden, 1)) ?? '';
  const status = prompt === undefined ? vi.message || describe(vi) : before + prompt.after;
  const bottom = status
    .split('\n', view.height + 1)
    .map((line) => Array.from(line.slice(0, columnOf(line, width, 1)).replaceAll('\t', ' '), visibleForm).join(''));
  const above = Array.from({ length: view.height + 1 - bottom.length }, (_, row) => text.rows[row] ?? '~');
  return { rows: [...above, ...bottom], cursor: prompt === undefined ? text.cursor : [view.height, widthOf(before)] };
}

const widthOf = (text: string): number => cellOf(text, text.length, 1);

function describe({ mode, selection, settings, input, file, isModified, cursor, buffer }: ViState): string {
  return [
    mode !== 'normal' && `-- ${mode.toUpperCase()}${settings.paste ? ' (paste)' : ''} --`,
    selection && `-- ${selectionNames[selection.shape]} --`,
    input.recording && `recording @${input.recording.register}`,
    file.name || 'No file',
    isModified && '[Modified]',
    `${cursor.row + 1}/${buffer.lastRow + 1}`,
  ]
    .filter(Boolean)
    .join(' ');
}

function drawText(vi: ViState, columns: number): Frame {
  const { view, buffer, cursor, settings } = vi;
  const gutter = settings.number || settings.relativenumber ? Math.max(4, String(buffer.lastRow + 1).length + 1) : 0;
  const width = columns - gutter;
  const region = vi.selection && selectedRegion(vi, vi.selection);
  // If the cursor would be off the screen, the start of its line is left out. Without `wrap`, that of every line is.
  const room = settings.wrap ? (width - 1) * view.height : width - 1;
  const skipped = Math.floor(cursorCell(vi) / room) * room;
  const drawRow = (row: number): Frame =>
    drawLine(vi, row, { width, region, skipped: row === cursor.row || !settings.wrap ? skipped : 0 });
  const numbered = (row: number, { rows } = drawRow(row)): string[] =>
    rows.map((part, index) => (gutter > 0 && index === 0 ? `${lineNumber(vi, row)} ` : '').padStart(gutter) + part);

  const current = drawRow(cursor.row);
  const rows = numbered(cursor.row, current);
  let top = cursor.row;
  for (; top > view.top; top--) {
    const earlier = numbered(top - 1);
    if (rows.length + earlier.length > view.height) break;
    rows.unshift(...earlier);
  }
  const cursorRow = rows.length - current.rows.length + current.cursor[0];
  [view.top, view.bottom] = [top, cursor.row];
  while (rows.length < view.height && view.bottom < buffer.lastRow) rows.push(...numbered(++view.bottom));
  return { rows, cursor: [cursorRow, gutter + current.cursor[1]] };
}

function lineNumber({ settings, cursor }: ViState, row: number): number {
  const isAbsolute = settings.number && (!settings.relativenumber || row === cursor.row);
  return isAbsolute ? row + 1 : Math.abs(row - cursor.row);
}

interface LineLayout {
  readonly width: number;
  /** The cells that are left out at the start. */
  readonly skipped: number;
  readonly region: Region | undefined;
}

function drawLine(vi: ViState, row: number, layout: LineLayout): Frame {
  const rowsMax = vi.settings.wrap ? vi.view.height : 1;
  const rows = [''];
  let cursor: Frame['cursor'] = [0, 0];
  let used = 0;
  for (const { text, isSelected, hasCursor } of glyphsOf(vi, row, layout)) {
    const cells = widthOf(text);
    if (used + cells > layout.width) {
      if (rows.length === rowsMax) break;
      rows.push('');
      used = 0;
    }
    if (hasCursor) cursor = [rows.length - 1, used];
    rows[rows.length - 1] += isSelected ? `\x1b[7m${text || ' '}\x1b[27m` : text;
    used += cells;
  }
  return { rows: rows.map((part) => part.replaceAll('\x1b[27m\x1b[7m', '')), cursor };
}

interface Glyph {
  readonly text: string;
  readonly isSelected: boolean;
  readonly hasCursor: boolean;
}

/** What is drawn for each character of a line, and for its end. A tab gives one glyph for each cell. */
function* glyphsOf(vi: ViState, row: number, { skipped, region }: LineLayout): Generator<Glyph> {
  const { tabstop, list } = vi.settings;
  const line = vi.buffer.line(row);
  const isInRegion = region !== undefined && row >= region.start.row && row <= region.end.row;
  const [from, to] = isInRegion ? columnsIn(region, row, line, tabstop) : [0, 0];
  const cursorAt = row === vi.cursor.row ? (list ? vi.cellAt(vi.cursor) : cursorCell(vi)) : -1;
  let column = columnOf(line, skipped, tabstop);
  let cell = cellOf(line, column, tabstop);
  for (const character of line.slice(column)) {
    const cells = widthAt(character, cell, tabstop);
    const texts = character === '\t' && !list ? [...' '.repeat(cells)] : [visibleForm(character)];
    for (const [index, text] of texts.entries())
      yield { text, isSelected: column >= from && column < to, hasCursor: cell + index === cursorAt };
    column += character.length;
    cell += cells;
  }
  yield {
    text: list ? '$' : '',
    isSelected: isInRegion && line === '' && region.shape !== 'block',
    hasCursor: cell === cursorAt,
  };
}
