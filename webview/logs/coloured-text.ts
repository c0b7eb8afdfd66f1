/** A part of a line that has one look. */
export interface Piece {
  readonly text: string;
  /** One of the terminal's colours, from 1 (red) to 6 (cyan). Black and white would be invisible in some theme. */
  readonly colour: number | undefined;
  readonly isBold: boolean;
}

/** Splits a line at its sequences for colours (SGR). Backgrounds and colours beyond the basic ones are ignored. */
export function splitColours(line: string): readonly Piece[] {
  const pieces: Piece[] = [];
  let colour: number | undefined;
  let isBold = false;
  for (const [index, part] of line.split(/\x1b\[([\d;]*)m/).entries()) {
    if (index % 2 === 0) {
      if (part !== '') pieces.push({ text: part, colour, isBold });
      continue;
    }
    const codes = part.split(';').map(Number);
    for (let code = codes.shift(); code !== undefined; code = codes.shift()) {
      // These two take further numbers: 5 and an index, or 2 and red, green and blue.
      if (code === 38 || code === 48) codes.splice(0, codes[0] === 5 ? 2 : 4);
      const setsColour = (code >= 30 && code <= 39) || (code >= 90 && code <= 97);
      if (setsColour || code === 0) colour = code % 10 >= 1 && code % 10 <= 6 ? code % 10 : undefined;
      if (code === 0 || code === 1 || code === 22) isBold = code === 1;
    }
  }
  return pieces;
}
