import type { ViState } from '../state.ts';
import { indentEnd } from '../text/characters.ts';

/** Joins lines, and puts the cursor at the last joint. `J` adjusts the spaces there, and `gJ` does not. */
export function joinRows(vi: ViState, first: number, last: number, adjustsSpaces: boolean): void {
  const { buffer } = vi;
  let joined = buffer.line(first);
  let previous = joined;
  let column = 0;
  for (let row = first + 1; row <= last; row++) {
    const line = buffer.line(row);
    const part = adjustsSpaces ? line.slice(indentEnd(line)) : line;
    column = joined.length;
    if (adjustsSpaces && column > 0) joined += spacesBetween(previous.slice(-2), part, vi.settings.joinspaces);
    for (const [name, mark] of buffer.marks)
      if (mark.row === row)
        buffer.marks.set(name, {
          row: first,
          column: Math.max(column, mark.column + joined.length + part.length - line.length),
        });
    joined += part;
    previous = part;
  }
  buffer.replaceLines(first, last - first + 1, [joined]);
  vi.cursor = { row: first, column };
}

function spacesBetween(ending: string, next: string, widensSentences: boolean): string {
  if (next === '' || next.startsWith(')') || ending.endsWith('\t')) return '';
  return (ending.endsWith(' ') ? '' : ' ') + (widensSentences && /[.?!] ?$/.test(ending) ? ' ' : '');
}
