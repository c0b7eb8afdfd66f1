import uPlot from 'uplot';
import { alignLines, type Line, type PanelData, show } from '../../src/editor/dashboard/index.ts';
import { element, svg } from '../shared/dom.ts';
import { translate } from '../shared/translate.ts';
import { chartOptions } from './chart-options.ts';
import { colourOf, type Pen, pensFor, themeColour } from './colours.ts';
import { type Drawing, refill, timeText } from './drawing.ts';

/** A screen reader is told the values of so many lines. The legend has all. */
const spokenMax = 8;

/**
 * Lines over time. The legend has the value of each at the cursor, or else the latest. For the keyboard the chart is a
 * slider that moves the cursor.
 */
export class TimeSeries implements Drawing {
  private readonly plot = element('div', { class: 'plot', role: 'slider', tabindex: '0', 'aria-valuemin': '0' });
  private readonly legend = element('div', { class: 'legend' });
  private readonly time = element('span', { class: 'time', 'aria-hidden': 'true' });
  private readonly more = element('p', { class: 'note more' });
  readonly root = element('div', { class: 'series' }, this.plot, this.legend, this.more);
  private readonly resizes = new ResizeObserver(() => {
    this.chart?.setSize(this.size());
    this.tellOfMore();
  });
  private chart: uPlot | undefined;
  /** What the chart was made for. While it stays the same, the chart only gets new values. */
  private shape = '';
  private data: PanelData | undefined;
  private aligned: ReturnType<typeof alignLines> | undefined;
  private entries: readonly HTMLElement[] = [];
  private valueTexts: readonly HTMLElement[] = [];
  /** The name of the one line that the user wants to see. */
  private alone: string | undefined;

  constructor(title: string) {
    this.plot.setAttribute('aria-label', translate('{0}: values over time', title));
    this.plot.addEventListener('keydown', (event) => this.press(event));
    this.plot.addEventListener('blur', () => this.chart?.setCursor({ left: -10, top: -10 }));
    this.resizes.observe(this.plot);
  }

  draw(data: PanelData): void {
    const { lines } = data;
    if (!lines.some(({ name }) => name === this.alone)) this.alone = undefined;
    const pens = pensFor(lines.map(({ name }) => name)).map((pen, index) => ({
      ...pen,
      colour: colourOf(lines[index]?.look.colour ?? '') || pen.colour,
    }));
    const isShown = ({ name }: Line) => (this.alone ?? name) === name;
    this.data = data;
    this.aligned = alignLines(data, lines);
    const { seconds, values, heights } = this.aligned;
    const rows =
      this.alone === undefined ? heights : lines.map((line, at) => (isShown(line) ? (values[at] ?? []) : []));
    const table: uPlot.AlignedData = [seconds, ...rows.map((row) => seconds.map((_, index) => row[index] ?? null))];
    const shape = JSON.stringify([
      lines.map(({ name }) => name),
      pens,
      this.alone,
      themeColour('descriptionForeground'),
    ]);
    if (shape === this.shape) {
      this.chart?.setData(table);
      if (!this.legend.matches(':hover, :focus-within')) this.sortLegend();
    } else {
      this.shape = shape;
      this.makeEntries(lines, pens);
      this.sortLegend();
      this.chart?.destroy();
      const options = chartOptions(lines[0]?.look ?? {}, lines, pens);
      const hooks = { ...options.hooks, setCursor: [() => this.showValues()] };
      this.chart = new uPlot({ ...options, ...this.size(), hooks }, table, this.plot);
    }
    // While it has the focus, a screen reader would read each refresh aloud.
    if (document.activeElement !== this.plot) this.showValues();
    this.tellOfMore();
  }

  dispose(): void {
    this.resizes.disconnect();
    this.chart?.destroy();
  }

  private size = () => ({ width: Math.max(120, this.plot.clientWidth), height: Math.max(60, this.plot.clientHeight) });

  private makeEntries(lines: readonly Line[], pens: readonly Pen[]): void {
    this.valueTexts = lines.map(() => element('b', {}));
    this.entries = lines.map(({ name }, index) => {
      const { colour = '', dash = [] } = pens[index] ?? {};
      const sample = svg('svg', { width: 16, height: 8, 'aria-hidden': 'true' });
      sample.append(svg('path', { d: 'M0 4H16', stroke: colour, 'stroke-width': 3, 'stroke-dasharray': dash.join() }));
      const choose = () => {
        this.alone = this.alone === name ? undefined : name;
        if (this.data !== undefined) this.draw(this.data);
      };
      const attributes = {
        'data-key': name,
        class: (this.alone ?? name) === name ? undefined : 'off',
        title: translate('Show only this line'),
        'aria-pressed': String(this.alone === name),
        onclick: choose,
        onkeydown: moveInLegend,
      };
      return element('button', attributes, sample, element('span', {}, name), this.valueTexts[index] ?? '');
    });
  }

  /** The line that is highest now comes first. Lines that have ended come last. */
  private sortLegend(): void {
    const latest = (at: number) => this.aligned?.values[at]?.at(-1) ?? -Number.MAX_VALUE;
    const sorted = [...this.entries.entries()].sort(([a], [b]) => latest(b) - latest(a)).map(([, entry]) => entry);
    for (const entry of sorted) entry.tabIndex = entry === sorted[0] ? 0 : -1;
    const { scrollTop } = this.legend;
    refill(this.legend, this.time, ...sorted);
    this.legend.scrollTop = scrollTop;
  }

  private tellOfMore(): void {
    const isCut = this.legend.scrollHeight > this.legend.clientHeight;
    this.more.textContent = isCut
      ? translate('↓ Scroll for all {0}. The highest come first.', this.entries.length)
      : '';
  }

  /** The index of the time at the cursor, or else of the latest one. */
  private index = () => this.chart?.cursor.idx ?? (this.aligned?.seconds.length ?? 1) - 1;

  private showValues(): void {
    const { seconds = [], values = [] } = this.aligned ?? {};
    const index = this.index();
    const spoken = (this.data?.lines ?? []).map(({ name, look }, at) => {
      const { text } = show(values[at]?.[index] ?? undefined, look);
      this.valueTexts[at]?.replaceChildren(text);
      return `${name}: ${text}`;
    });
    this.time.textContent = timeText((seconds[index] ?? 0) * 1000);
    this.plot.setAttribute('aria-valuemax', String(seconds.length - 1));
    this.plot.setAttribute('aria-valuenow', String(index));
    this.plot.setAttribute('aria-valuetext', [this.time.textContent, ...spoken.slice(0, spokenMax)].join(', '));
  }

  private press(event: KeyboardEvent): void {
    const { seconds = [] } = this.aligned ?? {};
    const all = seconds.length;
    const by = { ArrowLeft: -1, ArrowRight: 1, PageDown: -10, PageUp: 10, Home: -all, End: all }[event.key];
    if (by === undefined || this.chart === undefined) return;
    event.preventDefault();
    const time = seconds[Math.max(0, Math.min(all - 1, this.index() + by))] ?? 0;
    this.chart.setCursor({ left: this.chart.valToPos(time, 'x'), top: 1 });
  }
}

/** A legend is one stop for Tab. Arrow keys move inside it. */
function moveInLegend(event: Event): void {
  const { key, currentTarget } = event as KeyboardEvent;
  const { previousElementSibling, nextElementSibling } = currentTarget as HTMLElement;
  const next = { ArrowLeft: previousElementSibling, ArrowRight: nextElementSibling }[key];
  if (next instanceof HTMLButtonElement) next.focus();
}
