import {
  type Dashboard,
  fitStart,
  type KnownSource,
  rangeAt,
  readNowMs,
  readScrapeMs,
} from '../../../src/editor/dashboard/index.ts';
import { element } from '../../shared/dom.ts';
import { translate } from '../../shared/translate.ts';
import { Board } from '../board.ts';
import { select } from '../controls.ts';
import { note, readAtText, refill, setText } from '../drawing.ts';
import { QueryBox } from '../query-box.ts';
import { Refresher } from '../refresher.ts';
import { type Times, timeControls } from '../tools.ts';
import type { Server } from './server.ts';
import { readUrlState, writeUrlState } from './url-state.ts';

const usualTimes: Times = { from: 'now-1h', to: 'now', refresh: '' };

/** A dashboard, or without one the query field, with the controls for the data source and the time. */
export class Viewer {
  readonly root: HTMLElement;
  private readonly controls = element('div', { class: 'times' });
  private readonly problem = element('p', { class: 'error', role: 'status' });
  private readonly foot = note();
  private readonly refresher = new Refresher((problem) => setText(this.problem, problem));
  private readonly state = readUrlState();
  private readonly server: Server;
  private readonly sources: readonly KnownSource[];
  private readonly content: Board | QueryBox;
  /** They apply until the user chooses others. */
  private defaultTimes: Times;
  /** Undefined until the data source has answered. */
  private scrapeMs: number | undefined;

  constructor(server: Server, sources: readonly KnownSource[], dashboard: Dashboard | undefined) {
    this.server = server;
    this.sources = sources.filter(({ type }) => type === 'prometheus');
    this.defaultTimes = dashboard ?? usualTimes;
    this.content = dashboard
      ? new Board(dashboard, (text) => text, this.state.variables, this.refresh)
      : new QueryBox('', this.refresh);
    const noSource = element(
      'p',
      { class: 'callout', hidden: this.sources.length > 0 },
      `${translate('There is no data source to query yet.')} `,
      element('a', { href: `${server.root}datasources` }, translate('Add a Prometheus')),
    );
    const heading = !dashboard && element('h2', { class: 'sr-only' }, translate('A query in PromQL'));
    const limits = note(translate('The lab has only some of the metrics of a real cluster.'));
    this.root = element(
      'div',
      {},
      this.controls,
      noSource,
      this.problem,
      heading,
      this.content.root,
      this.foot,
      limits,
    );
    this.drawControls();
  }

  /** Reads everything now, and plans the next time. A hidden tab asks nothing. */
  readonly refresh = (): void => {
    const { source } = this;
    writeUrlState(this.state);
    if (document.hidden || source === undefined) this.refresher.stop();
    else this.refresher.start(this.times.refresh, (isLatest) => this.load(source, isLatest).then(() => ''));
  };

  private get source(): KnownSource | undefined {
    const [wanted] = this.state.variables.get('datasource') ?? [];
    return this.sources.find(({ uid, name }) => wanted === uid || wanted === name) ?? this.sources[0];
  }

  private get times(): Times {
    const { from, to, refresh } = { ...this.defaultTimes, ...this.state.times };
    return rangeAt(from, to, Date.now()) === undefined ? { ...usualTimes, refresh } : { from, to, refresh };
  }

  private async load(source: KnownSource, isLatest: () => boolean): Promise<void> {
    const ask = this.server.connect(source);
    const nowMs = await readNowMs(ask);
    if (this.scrapeMs === undefined) {
      const [scrapeMs, from] = await Promise.all([readScrapeMs(ask), fitStart(ask, this.defaultTimes, nowMs)]);
      if (!isLatest()) return;
      this.scrapeMs = scrapeMs;
      this.defaultTimes = { ...this.defaultTimes, from };
      this.drawControls();
    }
    const range = rangeAt(this.times.from, this.times.to, nowMs);
    if (!isLatest() || range === undefined) return;
    await this.content.load({ ask, range, scrapeMs: this.scrapeMs });
    if (isLatest()) this.foot.textContent = readAtText(source.name, nowMs);
  }

  private drawControls(): void {
    const chooseSource = (uid: string): void => {
      this.state.variables.set('datasource', [uid]);
      this.scrapeMs = undefined;
      this.refresh();
    };
    const chooseTimes = (times: Partial<Times>): void => {
      this.state.times = { ...this.state.times, ...times };
      this.refresh();
    };
    const options = this.sources.map(({ uid, name }) => [uid, name] as const);
    refill(
      this.controls,
      this.source ? select(translate('Data sources'), options, this.source.uid, chooseSource) : '',
      ...timeControls(this.times, chooseTimes),
    );
  }
}
