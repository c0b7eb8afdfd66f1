import {
  type Choice,
  createMetricCheck,
  type Dashboard,
  resolveVariables,
  type Scope,
} from '../../src/editor/dashboard/index.ts';
import { element } from '../shared/dom.ts';
import { translate } from '../shared/translate.ts';
import { variableControl } from './controls.ts';
import { refill } from './drawing.ts';
import { leftOutNote, PanelView, type Say } from './panel-view.ts';

/** One dashboard: its variables, rows and panels. Panels of a closed row ask nothing. */
export class Board {
  readonly root: HTMLElement;
  private readonly dashboard: Dashboard;
  private readonly say: Say;
  private readonly wanted: Map<string, readonly string[]>;
  private readonly refresh: () => void;
  private readonly variables = element('div', { class: 'variables' });
  private readonly nothing = element('p', { class: 'note', hidden: true });
  private readonly views: PanelView[] = [];
  private shownChoices = '';
  private turn = 0;

  /** `wanted` keeps what the user chooses for the variables. `refresh` has to call `load` again. */
  constructor(dashboard: Dashboard, say: Say, wanted: Map<string, readonly string[]>, refresh: () => void) {
    this.dashboard = dashboard;
    this.say = say;
    this.wanted = wanted;
    this.refresh = refresh;
    const sections = dashboard.sections.map(({ title, isCollapsed, panels }) => {
      const views = panels.map((panel) => new PanelView(panel, say));
      this.views.push(...views);
      const grid = element('div', { class: 'grid' }, ...views.map(({ root }) => root));
      if (title === undefined)
        return element('div', {}, element('h2', { class: 'sr-only' }, translate('Dashboard')), grid);
      const summary = element('summary', { onclick: () => setTimeout(refresh) }, element('h2', {}, say(title)));
      return element('details', { class: 'section', open: !isCollapsed }, summary, grid);
    });
    this.nothing.textContent = translate('Prometheus has none of these metrics yet. A rate needs two scrapes.');
    if (dashboard.variables.some(({ isHidden }) => !isHidden))
      this.nothing.textContent = translate(
        'Nothing was found for this selection. Choose other values above, or wait: a rate needs two scrapes.',
      );
    const { leftOut } = dashboard;

    this.root = element('div', {}, this.variables, leftOutNote(leftOut), this.nothing, ...sections);
  }

  async load(scope: Omit<Scope, 'choices'>): Promise<void> {
    const turn = ++this.turn;
    const choices = await resolveVariables(this.dashboard.variables, this.wanted, scope);
    if (turn !== this.turn) return;
    this.showVariables(choices);
    const open = this.views.filter(({ root }) => root.closest('.section:not([open])') === null);
    const findMissing = createMetricCheck(scope.ask, scope.range);
    const found = await Promise.all(open.map((view) => view.load({ ...scope, choices }, findMissing)));
    this.nothing.hidden = found.includes(true) || !open.some(({ data }) => data !== undefined);
  }

  dispose(): void {
    this.turn++;
    for (const view of this.views) view.dispose();
  }

  /** Not while the user is choosing. */
  private showVariables(choices: readonly Choice[]): void {
    const shown = JSON.stringify(choices);
    if (shown === this.shownChoices || this.variables.querySelector('details[open]') !== null) return;
    this.shownChoices = shown;
    const controls = choices
      .filter(({ variable }) => !variable.isHidden)
      .map((choice) =>
        variableControl(choice, this.say(choice.variable.label), (values) => {
          this.wanted.set(choice.variable.name, values);
          this.refresh();
        }),
      );
    refill(this.variables, ...controls);
  }
}
