import { stripVTControlCharacters } from 'node:util';

/** A line end, or a sequence that moves the cursor up (A) or down (B). */
const cursorControl = /(\r|\n|\x1b\[\d*[AB])/;

/**
 * The lines that a terminal shows in the end. A progress display, as of `docker build`, leaves only its last frame.
 * It takes a redrawn line to replace the old one whole. xterm.js would wait for real timers, while virtual time runs on.
 */
export function toScreenLines(raw: string): readonly string[] {
  const lines = [''];
  let row = 0;
  for (const [index, piece] of raw.split(cursorControl).entries()) {
    const isText = index % 2 === 0;
    if (isText) lines[row] = stripVTControlCharacters(piece) || (lines[row] ?? '');
    else if (piece === '\n') row++;
    else if (piece.endsWith('A')) row = Math.max(0, row - Number(piece.slice(2, -1) || 1));
    else if (piece.endsWith('B')) row += Number(piece.slice(2, -1) || 1);
  }
  const trimmed = Array.from(lines, (line = '') => line.trimEnd());
  return trimmed.slice(trimmed.findIndex(Boolean), trimmed.findLastIndex(Boolean) + 1);
}
