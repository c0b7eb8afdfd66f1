import { escapeHtml } from '../../../base/index.ts';
import { lineHeight, linesOfBox, measureLabel, textPadding } from './box-text.ts';
import type { Diagram, DiagramBox, Rect } from './diagram.ts';
import { iconOf } from './icons.ts';
import { type DiagramLayout, diagramWidth, layOutDiagram } from './lay-out.ts';
import { type Point, type RoutedArrow, routeArrows } from './route-arrows.ts';

/** One state of a picture. Only a picture with several frames needs captions. */
export interface PictureFrame {
  readonly svg: string;
  readonly caption: string;
}

/** From the top of a line to its baseline, in pixels. */
const ascent = 11.5;
/** A state has a shape as well as a colour. */
const signs: Partial<Record<DiagramBox['state'], string>> = {
  ok: 'M-3 0-1 2.5 3-2.5',
  warning: 'M0-3.5V.5M0 3v.2',
  error: 'M-2.5-2.5 2.5 2.5M2.5-2.5-2.5 2.5',
};

/** Draws each frame. All have the same size. */
export function drawDiagram(diagram: Diagram): readonly PictureFrame[] {
  const layout = layOutDiagram(diagram);
  const viewBox = `0 0 ${diagramWidth} ${Math.ceil(layout.height)}`;
  return diagram.frames.map((frame) => {
    const boxes = frame.boxes.filter(({ state }) => state !== 'hidden').toReversed();
    const arrows = routeArrows(frame, layout);
    const shapes = [...boxes.map((box) => drawBox(box, layout)), ...arrows.map(drawArrow), ...arrows.map(drawLabel)];
    const svg = element('svg', { xmlns: 'http://www.w3.org/2000/svg', class: 'dg', viewBox }, ...shapes);
    return { svg, caption: frame.caption };
  });
}

function drawBox(box: DiagramBox, layout: DiagramLayout): string {
  const [rect, content] = [layout.rectOf(box), layout.contentRectOf(box)];
  const { glyph, family } = iconOf(box.icon);
  const left = rect.left + textPadding;
  const isCentred = glyph === '' && box.members.length === 0;
  const lines = linesOfBox(box, rect.right - rect.left).map(({ text, style, indent }, index) => {
    const x = isCentred ? (rect.left + rect.right) / 2 : left + indent;
    return drawText(text, `dg-${style}${isCentred ? '' : ' dg-left'}`, [x, content.top + index * lineHeight]);
  });
  const bar = { left, right: rect.right - textPadding, top: content.bottom - 7, bottom: content.bottom - 1 };
  const meter = (share: number): string =>
    drawRect(bar, 'dg-track', 2) + drawRect({ ...bar, right: left + (bar.right - left) * share }, 'dg-meter', 2);
  return element(
    'g',
    { class: `dg-${family} dg-${box.state}${box.members.length > 0 ? ' dg-group' : ''}` },
    drawRect(rect, 'dg-card', 6),
    glyph && element('path', { class: 'dg-glyph', d: glyph, transform: moveTo([left, content.top]) }),
    ...lines,
    box.meter === undefined ? '' : meter(box.meter),
    drawSign(signs[box.state], [rect.right - 3, rect.top + 2]),
  );
}

function drawArrow({ arrow: { type, isTwoWay }, points }: RoutedArrow): string {
  const [first, start, startControl, endControl, end, last] = points;
  const d = `M${pair(first)}L${pair(start)}C${[startControl, endControl, end].map(pair).join(' ')}L${pair(last)}`;
  const drawEnd = (tip: Point, before: Point): string => {
    const angle = Math.atan2(tip[1] - before[1], tip[0] - before[0]);
    if (type === 'blocked') return drawSign(signs.error, [tip[0] - 5 * Math.cos(angle), tip[1] - 5 * Math.sin(angle)]);
    const transform = `${moveTo(tip)} rotate(${Math.round((angle * 180) / Math.PI)})`;
    return type === 'line' ? '' : element('path', { class: 'dg-head', d: 'M1 0-7-4v8z', transform });
  };
  const line = element('path', { class: 'dg-stroke', d });
  return element('g', { class: `dg-${type}` }, line, drawEnd(last, end), isTwoWay ? drawEnd(first, start) : '');
}

function drawLabel({ arrow, label }: RoutedArrow): string {
  if (label === undefined) return '';
  const lines = measureLabel(arrow).lines.map((line, index) =>
    drawText(line, 'dg-label', [(label.left + label.right) / 2, label.top + index * lineHeight]),
  );
  return element('g', { class: `dg-${arrow.type}` }, drawRect(label, 'dg-plate', 3), ...lines);
}

function drawSign(d: string | undefined, centre: Point): string {
  if (d === undefined) return '';
  return element(
    'g',
    { class: 'dg-sign', transform: moveTo(centre) },
    element('circle', { r: 6.5 }),
    element('path', { d }),
  );
}

function drawText(text: string, look: string, [x, top]: Point): string {
  return element('text', { class: look, x, y: top + ascent }, escapeHtml(text.replaceAll(/\p{Cc}/gu, ' ')));
}

const drawRect = ({ left, top, right, bottom }: Rect, look: string, rx: number): string =>
  element('rect', { class: look, x: left, y: top, width: right - left, height: bottom - top, rx });

const rounded = (value: number): number => Math.round(value * 10) / 10;
const pair = (point: Point): string => point.map(rounded).join(' ');
const moveTo = (point: Point): string => `translate(${pair(point)})`;

/** No attribute has a string from the diagram's file, so none needs escaping. */
function element(name: string, attributes: Readonly<Record<string, string | number>>, ...children: string[]): string {
  const written = Object.entries(attributes).map(
    ([key, value]) => ` ${key}="${typeof value === 'number' ? rounded(value) : value}"`,
  );
  return `<${name}${written.join('')}>${children.join('')}</${name}>`;
}
