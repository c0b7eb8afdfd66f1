import uPlot from 'uplot';
import { formatValue, isBinaryUnit, type Line, type Look, thresholdsOf } from '../../src/editor/dashboard/index.ts';
import { colourOf, type Pen, themeColour } from './colours.ts';
import { timeText } from './drawing.ts';

const binarySteps = Array.from({ length: 60 }, (_, power) => 2 ** power);

/** What uPlot needs to draw lines in the theme's colours. The axis has the unit of `look`. */
export function chartOptions(
  look: Look,
  lines: readonly Line[],
  pens: readonly Pen[],
): Omit<uPlot.Options, 'width' | 'height'> {
  const font = `11px ${getComputedStyle(document.body).fontFamily}`;
  const text = themeColour('descriptionForeground');
  const axis = { font, stroke: text, ticks: { show: false }, grid: { stroke: faded(text, 16), width: 1 } };
  return {
    legend: { show: false },
    cursor: { y: false, drag: { x: false, y: false }, points: { size: 7 } },
    padding: [8, 18, 0, 0],
    scales: { y: { range: (_, min, max) => rangeOf(look, min, max) } },
    axes: [
      {
        ...axis,
        size: 24,
        space: 70,
        values: (_, times, _axis, _space, step) =>
          times.map((time) => timeText(time * 1000, step < 60 ? 'seconds' : step < 14_400 ? 'minutes' : 'days')),
      },
      {
        ...axis,
        space: 28,
        size: (_, labels) => 14 + 6.2 * Math.max(3, ...(labels ?? []).map((label) => label.length)),
        values: (_, values) => values.map((value) => formatValue(value, look.unit)),
        ...(isBinaryUnit(look.unit) ? { incrs: binarySteps } : {}),
      },
    ],
    series: [{}, ...lines.map((line, index) => seriesOf(line, pens[index] ?? { colour: text, dash: [] }))],
    bands: stackBands(lines),
    hooks: { drawAxes: look.showsThresholds === true ? [(chart) => drawThresholds(chart, look)] : [] },
  };
}

/** A stacked line is filled only down to the line below it. Otherwise a small series would cover a large one. */
function stackBands(lines: readonly Line[]): uPlot.Band[] {
  const stacked = lines.flatMap(({ look }, index) => (look.isStacked === true ? index + 1 : []));
  return stacked.slice(1).map((upper, index) => ({ series: [upper, stacked[index] ?? 1] }));
}

const faded = (colour: string, percent: number) => `color-mix(in srgb, ${colour} ${percent}%, transparent)`;

function seriesOf({ look }: Line, { colour, dash }: Pen): uPlot.Series {
  return {
    stroke: colour,
    width: 1.5,
    dash: dash.map((length) => length * devicePixelRatio),
    ...(look.fillOpacity ? { fill: faded(colour, Math.min(look.fillOpacity, 30)) } : {}),
    // A value between two gaps has no line.
    points: { show: false, size: 4, fill: colour, filter: (chart, index) => lonePoints(chart.data[index] ?? []) },
  };
}

function lonePoints(values: ArrayLike<number | null | undefined>): number[] {
  const has = (index: number) => typeof values[index] === 'number';
  return Array.from(values, (_, index) => index).filter((index) => has(index) && !has(index - 1) && !has(index + 1));
}

function rangeOf(look: Look, min: number | null, max: number | null): uPlot.Range.MinMax {
  const [low, high] = uPlot.rangeNum(look.min ?? min ?? 0, look.max ?? (max || 1), 0.1, true);
  return [look.min ?? low, look.max ?? high];
}

function drawThresholds(chart: uPlot, look: Look): void {
  const { ctx, bbox } = chart;
  ctx.save();
  ctx.lineWidth = devicePixelRatio;
  ctx.setLineDash([4 * devicePixelRatio, 4 * devicePixelRatio]);
  for (const { from, colour } of thresholdsOf(look)) {
    const y = Math.round(chart.valToPos(from, 'y', true)) + 0.5;
    if (!(y >= bbox.top && y <= bbox.top + bbox.height)) continue;
    ctx.strokeStyle = colourOf(colour) || themeColour('foreground');
    ctx.beginPath();
    ctx.moveTo(bbox.left, y);
    ctx.lineTo(bbox.left + bbox.width, y);
    ctx.stroke();
  }
  ctx.restore();
}
