/** The size and weight of a text in the diagram. */
export type TextStyle = 'title' | 'smallTitle' | 'note';

const fonts: Readonly<Record<TextStyle, string>> = { title: '600 12px', smallTitle: '600 11px', note: '11px' };
/** Names of pods come and go, so the cache starts again when it is this large. */
const widthsMax = 5000;
const widths = new Map<string, number>();
let canvas: CanvasRenderingContext2D | null | undefined;
let family: string | undefined;

/** The width of a text in the page's font. SVG neither wraps nor cuts a text by itself. */
export function textWidth(text: string, style: TextStyle): number {
  const key = `${style} ${text}`;
  let width = widths.get(key);
  if (width !== undefined) return width;
  canvas ??= document.createElement('canvas').getContext('2d');
  family ??= getComputedStyle(document.body).fontFamily;
  if (canvas === null) return 0;
  canvas.font = `${fonts[style]} ${family}`;
  width = canvas.measureText(text).width;
  if (widths.size >= widthsMax) widths.clear();
  widths.set(key, width);
  return width;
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
export function fitName(name: string, width: number, style: TextStyle): string {
  if (textWidth(name, style) <= width) return name;
  const lastPart = name.slice(name.lastIndexOf('-') + 1);
  if (/^\w{5}$/.test(lastPart) && lastPart !== name) {
    const fitting = [`${name.split('-')[0]}-…${lastPart}`, `…${lastPart}`, lastPart].find(
      (text) => textWidth(text, style) <= width,
    );
    if (fitting !== undefined) return fitting;
  }
  let end = name.slice(-Math.ceil(width / 4));
  while (end.length > 1 && textWidth(`…${end}`, style) > width) end = end.slice(1);
  return `…${end}`;
}
