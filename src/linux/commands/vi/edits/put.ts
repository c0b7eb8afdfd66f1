import type { ViState } from '../state.ts';
import type { Position } from '../text/buffer.ts';
import { cellOf, nextColumn } from '../text/characters.ts';
import { checkSize, repeated } from '../text/limits.ts';
import { openLineAt, type Region } from '../text/region.ts';
import type { Clip } from '../text/registers.ts';
import { operators } from './operators.ts';

/** `p` and `P` */
export function put(vi: ViState, clip: Clip, side: 'before' | 'after', count: number): void {
  const { buffer, cursor } = vi;
  if (clip.shape === 'lines') return putLines(vi, cursor.row + (side === 'after' ? 1 : 0), clip.text, count);
  const start = side === 'after' ? { ...cursor, column: nextColumn(buffer.line(), cursor.column) } : cursor;
  if (clip.shape === 'block') return putBlock(vi, start, clip, count);
  if (clip.text === '') return;
  const end = buffer.replace(start, start, repeated(clip.text, count));
  vi.cursor = end.row === start.row ? { ...end, column: end.column - 1 } : start;
}

/** Adds lines above a row, and moves to the first. */
export function putLines(vi: ViState, row: number, text: string, count = 1, replacedCount = 0): void {
  vi.buffer.replaceLines(row, replacedCount, repeated(`${text}\n`, count).split('\n').slice(0, -1));
  vi.cursor = vi.buffer.firstNonBlank(row);
}

/** Replaces a selection with a register's text. The old text goes to `register`. */
export function putOver(vi: ViState, region: Region, clip: Clip, count: number, register: string): void {
  const { buffer } = vi;
  const { shape, start, end } = region;
  checkSize(clip.text.length * count);
  operators.d(vi, region, { register });
  if (shape === 'lines') return putLines(vi, start.row, clip.text, count, buffer.isEmpty ? 1 : 0);
  if (clip.shape === 'lines') {
    if (shape === 'characters') buffer.replace(start, start, '\n');
    return putLines(vi, (shape === 'block' ? end.row : start.row) + 1, clip.text, count);
  }
  const fillsEachLine = region.shape === 'block' && clip.shape === 'characters' && !clip.text.includes('\n');
  for (let row = start.row + 1; fillsEachLine && row <= end.row; row++) {
    if (vi.cellAt(buffer.endOf(row)) < region.left) continue;
    buffer.setLine(
      row,
      openLineAt(buffer.line(row), region.left, vi.settings.tabstop).join(repeated(clip.text, count)),
    );
  }
  put(vi, clip, 'before', count);
}

function putBlock(vi: ViState, start: Position, { text, width = 0 }: Clip, count: number): void {
  const {
    buffer,
    settings: { tabstop },
  } = vi;
  const cell = vi.cellAt(start);
  const parts = text.split('\n');
  checkSize(parts.length * (cell + width * count) + text.length * count);
  const lines = parts.map((part, index) => {
    const [before, after] = openLineAt(buffer.line(start.row + index), cell, tabstop);
    const padded = part + repeated(' ', width - cellOf(part, part.length, tabstop));
    return before + padded.repeat(count - 1) + (after === '' ? part : padded) + after;
  });
  buffer.replaceLines(start.row, Math.min(lines.length, buffer.lastRow + 1 - start.row), lines);
  vi.cursor = start;
}
