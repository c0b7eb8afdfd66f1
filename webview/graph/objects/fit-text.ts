import { type Font, textWidth } from '../../shared/text-width.ts';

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
