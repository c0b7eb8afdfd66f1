/** The fonts of the pictures. */
export type Font = 'title' | 'smallTitle' | 'name' | 'note';

const fonts: Readonly<Record<Font, string>> = { title: '600 12px', smallTitle: '600 11px', name: '12px', note: '11px' };
/** Names of pods come and go, so a cache starts again when it is this large. */
const widthsMax = 20_000;
const widths: Readonly<Record<Font, Map<string, number>>> = {
  title: new Map(),
  smallTitle: new Map(),
  name: new Map(),
  note: new Map(),
};
let canvas: CanvasRenderingContext2D | null | undefined;
let canvasFont: Font | undefined;
let family: string | undefined;

/** The width of a text in the page's font, in pixels. SVG neither wraps nor cuts a text by itself. */
export function textWidth(text: string, font: Font): number {
  const known = widths[font].get(text);
  if (known !== undefined) return known;
  canvas ??= typeof document === 'undefined' ? null : document.createElement('canvas').getContext('2d');
  if (canvas === null) return text.length * 7;
  family ??= getComputedStyle(document.body).fontFamily;
  if (font !== canvasFont) canvas.font = `${fonts[font]} ${family}`; // setting it is slow
  canvasFont = font;
  const { width } = canvas.measureText(text);
  if (widths[font].size >= widthsMax) widths[font].clear();
  widths[font].set(text, width);
  return width;
}
