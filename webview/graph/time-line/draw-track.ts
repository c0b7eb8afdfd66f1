import type { GraphMoment } from '../../../src/editor/protocol/index.ts';
import { element, setPixels, svg } from '../../shared/dom.ts';
import { labelLefts } from './time-scale.ts';

/** The chart is so high, in pixels. The marks stand below it. */
const chartHeight = 26;

/** Draws the chart of ready pods, the marks, their labels as far as they fit, and where the user is. */
export function drawTrack(
  track: HTMLElement,
  moments: readonly GraphMoment[],
  places: readonly number[],
  chosen: number | undefined,
): void {
  const width = track.clientWidth;
  const most = Math.max(1, ...moments.map(({ readyPods }) => readyPods));
  const x = (index: number) => (places[index] as number) * width;
  const y = ({ readyPods }: GraphMoment) => chartHeight - 2 - (readyPods / most) * (chartHeight - 8);
  let line = '';
  for (const [index, moment] of moments.entries())
    line += index === 0 ? `M0 ${y(moment)}` : `H${x(index).toFixed(1)}V${y(moment).toFixed(1)}`;
  const marks = moments.flatMap((moment, index) => (isMark(moment) ? [{ moment, index, left: x(index) }] : []));
  const starts = labelLefts(
    marks.map(({ moment }) => moment),
    marks.map(({ left }) => left),
    width,
    labelMeasure(track),
  );
  const labels = marks.map(({ moment, index, left }, at) => {
    const mark = element('i', { class: moment.type + (index === chosen ? ' chosen' : ''), title: moment.text });
    mark.style.left = `${left}px`;
    const start = starts[at];
    if (start === undefined) return [mark];
    return [mark, setPixels(element('span', { class: 'mark-label' }, moment.text), { left: start })];
  });
  const cursor = element('div', { class: 'cursor', hidden: chosen === undefined });
  if (chosen !== undefined) cursor.style.left = `${x(chosen)}px`;
  track.replaceChildren(chart(width, line, chosen === undefined ? width : x(chosen)), ...labels.flat(), cursor);
}

let ruler: CanvasRenderingContext2D | null | undefined;

/** Returns a function that says how wide a label is, in pixels. It needs no layout of the page. */
function labelMeasure(track: HTMLElement): (text: string) => number {
  const pen = (ruler ??= document.createElement('canvas').getContext('2d'));
  if (pen !== null) pen.font = `11px ${getComputedStyle(track).fontFamily}`;
  return (text) => pen?.measureText(text).width ?? Number.POSITIVE_INFINITY;
}

const isMark = ({ type }: GraphMoment) => type === 'change' || type === 'trouble';

function chart(width: number, line: string, now: number): SVGElement {
  return svg(
    'svg',
    { viewBox: `0 0 ${Math.max(1, width)} ${chartHeight}`, 'aria-hidden': 'true' },
    svg('path', { class: 'area', d: `${line}H${width}V${chartHeight}H0z` }),
    svg('path', { class: 'line', d: `${line}H${width}` }),
    svg('rect', { class: 'later', x: now, width: Math.max(0, width - now), height: chartHeight }),
  );
}
