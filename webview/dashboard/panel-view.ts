import { h, render } from 'preact';
import {
  fillText,
  loadPanel,
  type MetricCheck,
  type Panel,
  type PanelData,
  type Scope,
} from '../../src/editor/dashboard/index.ts';
import { element } from '../shared/dom.ts';
import { Markdown } from '../shared/markdown.tsx';
import { translate } from '../shared/translate.ts';
import { type Drawing, moreNote, note } from './drawing.ts';
import { missingMetricsNote } from './missing-metrics.ts';
import { numbers } from './stat-and-gauge.ts';
import { table } from './table.ts';
import { TimeSeries } from './time-series.ts';

/** Translates a text of a dashboard, if it is one of Drydock's own. */
export type Say = (text: string) => string;

/** The frame of one panel: its title, what went wrong, and behind ⓘ its description and its queries. */
export class PanelView {
  readonly root: HTMLElement;
  private readonly panel: Panel;
  private readonly say: Say;
  private readonly drawing: Drawing | undefined;
  private readonly title = element('h3', {});
  private readonly queries = element('pre', {});
  private readonly notes = element('div', { class: 'notes' });
  /** What the latest load has found. */
  data: PanelData | undefined;
  private missingMetrics: readonly string[] = [];
  /** Counts the loads. The answer to an older one may come later. */
  private turn = 0;

  constructor(panel: Panel, say: Say) {
    this.panel = panel;
    this.say = say;
    const title = say(panel.title);
    this.drawing = drawingOf(panel, title, say);
    this.title.textContent = title;
    const description = element('p', {}, say(panel.description));
    const about = element('div', { class: 'about', hidden: true }, description, this.queries);
    const toggle = () => button.setAttribute('aria-expanded', String(!about.toggleAttribute('hidden')));
    const label = translate('What “{0}” shows', title);
    const button = element(
      'button',
      { 'aria-label': label, title: label, 'aria-expanded': 'false', onclick: toggle },
      'ⓘ',
    );
    const head = element('header', {}, this.title, panel.targets.length > 0 && button);
    const inside = this.drawing?.root ?? (panel.kind === 'text' ? textOf(say(panel.content)) : '');
    this.root = element(
      'div',
      { class: `panel ${panel.kind ?? 'unknown'}-panel`, role: 'group', 'aria-label': title },
      head,
      about,
      this.notes,
      inside,
    );
    const { x, y, w, h } = panel.place;
    for (const [name, value] of Object.entries({ x: x + 1, y: y + 1, w, h }))
      this.root.style.setProperty(`--${name}`, `${value}`);
    this.root.classList.toggle('small', w <= 6 && (panel.kind === 'stat' || panel.kind === 'gauge'));
    this.draw();
  }

  /** Resolves with false if its queries have found nothing. */
  async load(scope: Scope, findMissing?: MetricCheck): Promise<boolean> {
    this.title.textContent = fillText(this.say(this.panel.title), scope.choices, translate('All'));
    this.title.title = this.title.textContent; // a narrow panel cuts it off
    if (this.drawing === undefined) return false;
    const turn = ++this.turn;
    const data = await loadPanel(this.panel, scope);
    // A panel with its own words for no data expects to be empty.
    const missing = this.panel.look.noValue ? [] : await findMissing?.(data.emptyQueries);
    if (turn === this.turn) {
      this.missingMetrics = missing ?? [];
      this.data = { ...data, lines: data.lines.map((line) => ({ ...line, name: this.say(line.name) })) };
      this.draw();
    }
    return data.lines.length + data.errors.length > 0;
  }

  dispose(): void {
    this.turn++;
    this.drawing?.dispose?.();
  }

  private draw(): void {
    const { panel, data, drawing } = this;
    const { lines = [], errors = [], moreCount = 0, queries = [] } = data ?? {};

    const isEmpty = data !== undefined && lines.length + errors.length === 0;
    this.notes.replaceChildren(
      panel.kind === undefined
        ? note(translate('Drydock does not draw panels of the type “{0}”. Grafana does.', panel.type))
        : '',
      panel.otherSource === undefined
        ? ''
        : note(translate('Drydock cannot query a data source of the type “{0}”.', panel.otherSource)),
      ...errors.map((error) => element('p', { class: 'error' }, `✕ ${error}`)),
      panel.kind === undefined || panel.otherSource !== undefined ? '' : leftOutNote(panel.leftOut),
      moreNote(moreCount),
      isEmpty ? element('p', { class: 'empty' }, this.say(panel.look.noValue ?? '') || translate('No data')) : '',
      missingMetricsNote(this.missingMetrics),
    );
    if (this.queries.textContent !== queries.join('\n')) this.queries.textContent = queries.join('\n'); // keeps a selection
    if (drawing === undefined) return;
    drawing.root.hidden = lines.length === 0;
    if (data !== undefined && lines.length > 0) drawing.draw(data);
  }
}

/** Names what a dashboard asks for and Drydock does not do. */
export const leftOutNote = (names: readonly string[]): HTMLElement | '' =>
  names.length === 0 ? '' : note(translate('Only Grafana does this: {0}', names.join(', ')));

function drawingOf(panel: Panel, title: string, say: Say): Drawing | undefined {
  if (panel.kind === undefined || panel.kind === 'text' || panel.otherSource !== undefined) return undefined;
  if (panel.kind === 'timeseries') return new TimeSeries(title);
  return panel.kind === 'table' ? table(panel, title, say) : numbers(panel);
}

/** Links stay text: the file may come from anywhere. */
function textOf(markdown: string): HTMLElement {
  const text = element('div', { class: 'text', tabindex: '0' });
  render(h(Markdown, { text: markdown }), text);
  return text;
}
