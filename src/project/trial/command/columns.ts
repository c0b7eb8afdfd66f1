// Text in the columns of a terminal, where a Korean syllable takes two.
import { displayWidth } from '../../../base/index.ts';

/** Ends a text that is too wide with an ellipsis. */
export function cutToWidth(text: string, width: number): string {
  if (displayWidth(text) <= width) return text;
  let cut = '';
  for (const character of text) {
    if (displayWidth(cut + character) >= width) break;
    cut += character;
  }
  return `${cut}…`;
}

/** Breaks a line at spaces, and indents all its parts as the first. A word such as a path stays whole. */
export function wrapToWidth(line: string, width: number): readonly string[] {
  const indent = line.slice(0, line.length - line.trimStart().length);
  const [first = '', ...words] = line.trimStart().split(' ');
  const parts = [indent + first];
  for (const word of words) {
    const longer = `${parts.at(-1)} ${word}`;
    if (displayWidth(longer) <= width) parts[parts.length - 1] = longer;
    else parts.push(indent + word);
  }
  return parts;
}

/** Aligns a table. Its first column gives way if it would be too wide. */
export function alignToWidth(rows: readonly (readonly string[])[], width: number): readonly string[] {
  const gap = 2;
  const [first = 0, ...others] = (rows[0] ?? []).map((_, at) =>
    Math.max(...rows.map((row) => displayWidth(row[at] ?? ''))),
  );
  const room = others.reduce((left, each) => left - each - gap, width);
  const widths = [Math.min(first, Math.max(room, 8)), ...others];
  const pad = (text: string, columns = 0): string => {
    const cut = cutToWidth(text, columns);
    return cut + ' '.repeat(columns + gap - displayWidth(cut));
  };
  return rows.map((row) =>
    row
      .map((cell, at) => pad(cell, widths[at]))
      .join('')
      .trimEnd(),
  );
}
