import { type Font, textWidth } from '../../shared/text-width.ts';

/** Breaks the first of several wordings that fits into lines. Returns no lines if none fits. */
export function fitLines(wordings: readonly string[], width: number, linesMax: number): readonly string[] {
  for (const wording of wordings) {
    const lines: string[] = [];
    for (const word of wording.split(' ')) {
      const longer = `${lines.at(-1)} ${word}`;
      if (lines.length > 0 && textWidth(longer, 'note') <= width) lines[lines.length - 1] = longer;
      else lines.push(word);
    }
    if (lines.length <= linesMax && lines.every((line) => textWidth(line, 'note') <= width)) return lines;
  }
  return [];
}

/** Cuts the start off a name that is too long: its end tells it from its neighbours. */
export function fitName(name: string, width: number, font: Font): string {
  if (textWidth(name, font) <= width) return name;
  const lastPart = name.slice(name.lastIndexOf('-') + 1);
  if (/^\w{5}$/.test(lastPart) && lastPart !== name) {
    const fitting = [`${name.split('-')[0]}-…${lastPart}`, `…${lastPart}`, lastPart].find(
      (text) => textWidth(text, font) <= width,
    );
    if (fitting !== undefined) return fitting;
  }
  let end = name.slice(-Math.ceil(width / 4));
  while (end.length > 1 && textWidth(`…${end}`, font) > width) end = end.slice(1);
  return `…${end}`;
}
