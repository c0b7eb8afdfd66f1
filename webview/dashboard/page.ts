import { type Ask, rangeAt, readAlertRules, readNowMs, readScrapeMs } from '../../src/editor/dashboard/index.ts';
import type { DashboardPanelMessage, PrometheusService } from '../../src/editor/protocol/index.ts';
import { element } from '../shared/dom.ts';
import { translate } from '../shared/translate.ts';
import { alertsSummary, alertsView } from './alerts.ts';
import { Board } from './board.ts';
import { select } from './controls.ts';
import { readAtText, refill, setText } from './drawing.ts';
import { QueryBox } from './query-box.ts';
import { Refresher } from './refresher.ts';
import type { Requests } from './requests.ts';
import { Shelf } from './dashboard-chooser.ts';
import { type Tab, tabList, type Times, timeControls } from './tools.ts';

const idOf = ({ namespace, name }: PrometheusService) => `${namespace}/${name}`;

/** What the user sees of a Prometheus: tools, and below them a dashboard, the user's query, or the alerts. */
export class Page {
  readonly shelf = new Shelf();
  private readonly tools = element('header', { class: 'tools' });
  private readonly trouble = element('p', { class: 'error', role: 'status' });
  private readonly content = element('div', { role: 'tabpanel' });
  private readonly foot = element('p', { class: 'note' });
  readonly root = element(
    'div',
    { class: 'page' },
    this.tools,
    element('main', {}, element('h1', { class: 'sr-only' }, document.title), this.trouble, this.content, this.foot),
  );
  private readonly badge = element('span', { class: 'badge', role: 'status' });
  private readonly alerts = element('div', {});
  private readonly wanted = new Map<string, readonly string[]>();
  private readonly requests: Requests;
  private readonly post: (message: DashboardPanelMessage) => void;
  private board: Board | undefined;
  private query: QueryBox | undefined;
  private sources: readonly PrometheusService[] = [];
  private source = '';
  private scrapeMs: number | undefined;
  private tab: Tab = 'board';
  private times: Times = { from: 'now-15m', to: 'now', refresh: '5s' };
  private isActive = false;
  private readonly refresher = new Refresher((problem) => setText(this.trouble, problem));

  constructor(requests: Requests, post: (message: DashboardPanelMessage) => void) {
    this.requests = requests;
    this.post = post;
  }

  /** The Prometheus that is shown stays, as long as it is there. */
  setSources(sources: readonly PrometheusService[]): void {
    this.sources = sources;
    if (sources.some((source) => idOf(source) === this.source)) this.drawTools();
    else this.chooseNewest();
  }

  /** So a lesson's Prometheus is shown while the lesson runs. */
  chooseNewest(): void {
    const [newest] = this.sources;
    if (newest !== undefined && idOf(newest) !== this.source) this.chooseSource(idOf(newest));
  }

  /** Only an active page asks Prometheus. */
  setActive(isActive: boolean): void {
    if (isActive === this.isActive) return;
    this.isActive = isActive;
    this.refresh();
  }

  /** Shows a dashboard of the shelf, with its own times and variables. */
  open(name: string | undefined): void {
    this.shelf.choose(name);
    const { from, to, refresh } = this.shelf.dashboard ?? this.times;
    this.times =
      rangeAt(from, to, Date.now()) === undefined ? { from: 'now-6h', to: 'now', refresh } : { from, to, refresh };
    this.tab = 'board';
    this.wanted.clear();
    this.rebuild();
  }

  /** Makes everything anew, for another cluster, file, language or theme. */
  rebuild(): void {
    const { dashboard, chosen } = this.shelf;
    const say = chosen === 'file' ? (text: string) => text : translate;
    this.scrapeMs = undefined;
    for (const part of [this.alerts, this.badge, this.trouble, this.foot]) part.replaceChildren();
    this.board?.dispose();
    this.query?.dispose();
    this.board = dashboard && new Board(dashboard, say, this.wanted, this.refresh);
    this.query = new QueryBox(this.query?.query ?? '', this.refresh);
    this.showTab(this.tab);
  }

  private chooseSource(id: string): void {
    this.source = id;
    const { dashboard } = this.sources.find((source) => idOf(source) === id) ?? {};
    this.open(this.shelf.chosen === 'file' ? 'file' : dashboard);
  }

  private showTab(tab: Tab): void {
    this.tab = tab;
    this.content.replaceChildren({ board: this.board?.root, query: this.query?.root, alerts: this.alerts }[tab] ?? '');
    this.drawTools();
    this.refresh();
  }

  private drawTools(): void {
    const { shelf, tab } = this;
    const name = shelf.chosen;
    const sources = this.sources.map((source) => [idOf(source), idOf(source)] as const);
    const edit = () => name !== 'file' && this.post({ type: 'openJson', name });
    const title = translate('Change a copy of this dashboard');
    refill(
      this.tools,
      tabList(tab, this.badge, (other) => this.showTab(other)),
      tab === 'board' ? select(translate('Dashboard'), shelf.options, name, (other) => this.open(other)) : '',
      tab === 'board' && name !== 'file' ? element('button', { class: 'link', title, onclick: edit }, 'JSON') : '',
      element(
        'div',
        { class: 'times' },
        sources.length > 1 ? select('Prometheus', sources, this.source, (id) => this.chooseSource(id)) : '',
        ...timeControls(this.times, (times) => {
          this.times = { ...this.times, ...times };
          this.drawTools();
          this.refresh();
        }),
      ),
    );
  }

  /** Reads everything now, and plans the next time. */
  private readonly refresh = (): void => {
    this.refresher.stop();
    if (!this.isActive || this.source === '') return;
    this.refresher.start(this.times.refresh, async (isLatest) => {
      await this.load(isLatest);
      return this.tab === 'board' ? this.shelf.problem : '';
    });
  };

  private async load(isLatest: () => boolean): Promise<void> {
    const { source } = this;
    const ask: Ask = (path, parameters) =>
      this.requests.make((id) =>
        this.post({ type: 'ask', id, source, path, search: `${new URLSearchParams(parameters)}` }),
      );
    const nowMs = await readNowMs(ask);
    const scrapeMs = this.scrapeMs ?? (await readScrapeMs(ask));
    const rules = await readAlertRules(ask).catch(() => []); // a server without rules can still show dashboards
    const range = rangeAt(this.times.from, this.times.to, nowMs);
    if (!isLatest() || range === undefined) return;
    this.scrapeMs = scrapeMs;
    setText(this.badge, alertsSummary(rules));
    this.badge.classList.toggle('firing', rules[0]?.state === 'firing');
    this.alerts.replaceChildren(...alertsView(rules, nowMs));
    this.foot.textContent = readAtText(source, nowMs);
    await { board: this.board, query: this.query, alerts: undefined }[this.tab]?.load({ ask, range, scrapeMs });
  }
}
