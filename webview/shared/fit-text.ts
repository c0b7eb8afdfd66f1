import { type Font, textWidth } from './text-width.ts';

/** No letter is wider than 12 px, so most texts need not be measured. */
const fits = (text: string, font: Font, width: number): boolean =>
  text.length * 12 <= width || textWidth(text, font) <= width;

/** The largest count from 0 to countMax that passes. */
function longest(countMax: number, passes: (count: number) => boolean): number {
  let [low, high] = [0, countMax];
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    if (passes(middle)) low = middle;
    else high = middle - 1;
  }
  return low;
}

/** Shortens a text at its end. */
export function cutEnd(text: string, font: Font, width: number): string {
  if (fits(text, font, width)) return text;
  return `${text.slice(
    0,
    longest(text.length, (count) => fits(`${text.slice(0, count)}…`, font, width)),
  )}…`;
}

/** Shortens a name in its middle. Its last part stays, because that tells it from its neighbours. */
export function cutMiddle(text: string, font: Font, width: number): string {
  if (fits(text, font, width)) return text;
  const tail = text.slice(Math.max(text.lastIndexOf('-'), text.length - 11));
  return `${text.slice(
    0,
    longest(text.length, (count) => fits(`${text.slice(0, count)}…${tail}`, font, width)),
  )}…${tail}`;
}

/** Breaks a text into lines, where possible before a capital or after a separator. Only the last line is shortened. */
export function wrap(text: string, font: Font, width: number, linesMax: number): readonly string[] {
  if (fits(text, font, width)) return [text];
  if (linesMax === 1) return [cutMiddle(text, font, width)];
  const count = Math.max(
    1,
    longest(text.length, (each) => fits(text.slice(0, each), font, width)),
  );
  const breaks = [...text.slice(0, count + 1).matchAll(/(?<=[a-z])(?=[A-Z])|(?<=[-., :])(?=.)/g)];
  const at = breaks.at(-1)?.index ?? count;
  return [text.slice(0, at), ...wrap(text.slice(at), font, width, linesMax - 1)];
}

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
