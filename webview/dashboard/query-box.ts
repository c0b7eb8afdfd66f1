import { parsePanel, type Scope } from '../../src/dashboard/index.ts';
import { element } from '../shared/dom.ts';
import { translate } from '../shared/translate.ts';
import { PanelView } from './panel-view.ts';

const examples = ['up', 'sum by (pod) (rate(container_cpu_usage_seconds_total[1m]))', 'count by (job) ({job!=""})'];

/** A field for the user's own query, with its result as lines and as a table. */
export class QueryBox {
  readonly root: HTMLElement;
  private readonly field: HTMLTextAreaElement;
  private readonly result = element('div', { class: 'result' });
  private readonly status = element('p', { class: 'sr-only', role: 'status' });
  private readonly refresh: () => void;
  private views: readonly PanelView[] = [];
  private isNew = false;

  /** `refresh` has to call `load`. */
  constructor(query: string, refresh: () => void) {
    this.refresh = refresh;
    const onkeydown = (event: Event) => {
      const { key, shiftKey, isComposing } = event as KeyboardEvent;
      if (key !== 'Enter' || shiftKey || isComposing) return;
      event.preventDefault();
      this.run(this.query);
    };
    const label = translate('A query in PromQL');
    this.field = element('textarea', {
      rows: '2',
      spellcheck: 'false',
      'aria-label': label,
      placeholder: label,
      onkeydown,
    });
    const button = element(
      'button',
      { class: 'button primary', onclick: () => this.run(this.query) },
      translate('Run query'),
    );
    this.root = element('div', {}, element('div', { class: 'query' }, this.field, button), this.status, this.result);
    this.show(query);
  }

  get query(): string {
    return this.field.value;
  }

  async load(scope: Omit<Scope, 'choices'>): Promise<void> {
    await Promise.all(this.views.map((view) => view.load({ ...scope, choices: [] })));
    if (!this.isNew) return;
    this.isNew = false;
    const now = this.views.at(-1)?.root;
    this.status.textContent =
      now?.querySelector('.notes')?.textContent ||
      translate('Series found: {0}', now?.querySelectorAll('tbody tr').length ?? 0);
  }

  dispose(): void {
    for (const view of this.views) view.dispose();
  }

  private run(query: string): void {
    this.show(query);
    this.isNew = true;
    this.refresh();
  }

  private show(expr: string): void {
    this.dispose();
    this.field.value = expr;
    const panels = [
      { type: 'timeseries', title: translate('Over time'), targets: [{ expr }] },
      { type: 'table', title: translate('Now'), targets: [{ expr, instant: true }] },
    ];
    this.views = expr.trim() === '' ? [] : panels.map((panel) => new PanelView(parsePanel(panel), (text) => text));
    const offers = examples.map((example) =>
      element(
        'li',
        {},
        element('button', { class: 'link', onclick: () => this.run(example) }, element('code', {}, example)),
      ),
    );
    const help = [
      element('p', { class: 'note' }, translate('Write a query and press Enter. For example:')),
      element('ul', {}, ...offers),
    ];
    this.result.replaceChildren(...(this.views.length === 0 ? help : this.views.map(({ root }) => root)));
  }
}
