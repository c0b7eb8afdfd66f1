import { createMutex, type Disposable, type MetricTable, messageOf, tableParts } from '../../../base/index.ts';
import { createApi, metricsResponse, textResponse } from '../api/index.ts';
import { durationText, requireDuration } from '../duration.ts';
import { majorOf } from '../promql/index.ts';
import { Rules } from '../rules/index.ts';
import { Scraper } from '../scrape/scraper.ts';
import { defaultRetentionMs, SampleFiles, Storage } from '../storage/index.ts';
import type { FlagTable } from '../../shared/read-flags.ts';
import type { Host } from './host.ts';
import { type Loaded, ConfigLoader } from './config-loader.ts';
import type { Log } from './log.ts';
import { defineServer } from './run-program.ts';

const notice =
  "This is the lab's own Prometheus. Its files of samples have their own format, and it sends nothing to an Alertmanager or to remote storage";

const flagTable: FlagTable = {
  defaults: {
    'config.file': 'prometheus.yml',
    'config.auto-reload-interval': '30s',
    'web.listen-address': '0.0.0.0:9090',
    'web.external-url': '',
    'web.route-prefix': '',
    'web.enable-lifecycle': 'false',
    'storage.tsdb.path': 'data/',
    'storage.tsdb.retention.time': durationText(defaultRetentionMs),
    'storage.tsdb.retention.size': '0B',
    'enable-feature': '',
    'log.level': 'info',
    'log.format': 'logfmt',
  },
  withoutEffect:
    /^(storage\.(tsdb|remote)\.[\w.-]+|(query|rules|alertmanager|scrape|auto-gomemlimit)\.[\w.-]+|auto-gom\w+|web\.(console\.\w+|read-timeout|max-connections|user-assets|page-title|cors\.origin|enable-(admin-api|remote-write-receiver|otlp-receiver)))$/,
};

const trimMs = 60_000;

/** The image prom/prometheus. */
export const prometheus = defineServer({
  name: 'prometheus',
  summary: 'Scrape metrics, store them, and answer PromQL queries',
  notice,
  flags: flagTable,
  start: (host, flags, log) => new Server(host, flags, log).start(),
});

/** Joins scrapes, storage, rules and the API. Prometheus: cmd/prometheus. */
class Server {
  readonly host: Host;
  readonly storage: Storage;
  readonly rules: Rules;
  readonly scraper: Scraper;
  lastLoad = { isGood: false, goodAtMs: 0 };
  private readonly flags: Readonly<Record<string, string>>;
  private readonly log: Log;
  private readonly files: SampleFiles;
  private readonly loader: ConfigLoader;
  /** Reloads and evaluations take turns. */
  private readonly inTurn = createMutex();
  private loaded: Loaded | undefined;
  private evaluation: Disposable | undefined;

  constructor(host: Host, flags: Readonly<Record<string, string>>, log: Log) {
    this.host = host;
    this.flags = flags;
    this.log = log;
    const { version } = host;
    const retentionMs = requireDuration(this.flag('storage.tsdb.retention.time'));
    const storage = new Storage({ retentionMs });
    this.storage = storage;
    this.files = new SampleFiles({
      folder: host.openFolder(this.flag('storage.tsdb.path')),
      retentionMs,
      bytesMax: requireSize(this.flag('storage.tsdb.retention.size')) || Infinity,
      schedule: host.schedule,
      warn: (message, fields) => log('warn', message, { component: 'tsdb', ...fields }),
    });
    this.loader = new ConfigLoader(host, this.flag('config.file'));
    this.scraper = new Scraper({ host, log, storage, majorVersion: majorOf(version), folder: this.loader.folder });
    this.rules = new Rules({
      storage,
      version,
      elapsedMs: () => host.clock.elapsedMs(),
      onError: (group, rule, err) => log('warn', 'Evaluating rule failed', { group: group.name, name: rule.name, err }),
    });
  }

  /** Resolves with an exit code if the configuration is wrong, or the data folder can't be written. */
  async start(): Promise<number | undefined> {
    const { host, log } = this;
    const refuseConfig = (err: string): number => {
      log('error', `Error loading config (--config.file=${this.flag('config.file')})`, { err });
      return 2;
    };
    const mistake = await this.loader.load().then(() => undefined, messageOf);
    if (mistake !== undefined) return refuseConfig(mistake);

    const folder = this.flag('storage.tsdb.path');
    const reason = host.writeError(folder);
    if (reason !== undefined) {
      const file = folder.replace(/\/?$/, '/queries.active');
      log('error', 'Error opening query log file', {
        component: 'activeQueryTracker',
        file,
        err: `open ${file}: ${reason}`,
      });
      host.write(2, 'panic: Unable to create mmap-ed active query log\n');
      return 2;
    }

    // A liveness probe needs an answer during a long replay. Scrapes wait, or the old samples would be out of order.
    this.serve();
    const restored = this.inTurn(() => this.restoreSamples());
    host.onSignal('HUP', () => host.spawn(async () => void (await this.reload())));
    await restored;
    const problem = await this.load();
    if (problem !== undefined) return refuseConfig(problem);

    this.every(trimMs, async () => {
      await host.run(this.storage.trim(host.clock.nowMs()));
      this.files.trim(host.clock.nowMs());
      host.useMemory(this.storage.sizeBytes);
    });
    for (const feature of new Set(this.flag('enable-feature').split(','))) {
      if (feature === 'auto-reload-config')
        this.every(Math.max(1000, requireDuration(this.flag('config.auto-reload-interval'))), async () => {
          if (await this.loader.hasChanged()) await this.reload();
        });
      else if (feature !== '') log('warn', 'This feature has no effect in the lab', { feature });
    }
    log('info', 'Server is ready to receive web requests.');
    return undefined;
  }

  private async restoreSamples(): Promise<void> {
    const { host, storage } = this;
    try {
      await host.run(this.files.restore(storage, host.clock.nowMs()));
    } catch (error) {
      throw new Error(`opening storage failed: ${messageOf(error)}`);
    }
    if (storage.seriesCount > 0) host.useMemory(storage.sizeBytes);
  }

  private flag(name: string): string {
    return this.flags[name] ?? '';
  }

  private every(intervalMs: number, work: () => Promise<void>): void {
    this.host.spawn(async () => {
      for (;;) await this.host.sleep(intervalMs).then(work);
    });
  }

  private serve(): void {
    const { host, storage, rules, scraper } = this;
    const api = createApi({
      storage,
      rules,
      version: host.version,
      nowMs: () => host.clock.nowMs(),
      activeTargets: () => scraper.activeTargets(),
      droppedTargets: () => scraper.droppedTargets(),
      metadata: () => scraper.metadata(),
      configYaml: () => withoutSecrets(this.loaded?.yaml ?? ''),
      flags: () => this.flags,
      evaluationIntervalMs: () => this.loaded?.config.evaluationIntervalMs ?? 60_000,
      reload: this.flag('web.enable-lifecycle') === 'true' ? () => this.reload() : undefined,
    });
    const given = this.flag('web.route-prefix') || this.flag('web.external-url').replace(/^\w+:\/\/[^/]*/, '');
    const prefix = given.replace(/^\/?/, '/').replace(/\/$/, '');
    const address = this.flag('web.listen-address');
    host.serve(address, async (request, run) => {
      if (!request.path.startsWith(`${prefix}/`)) return textResponse('404 page not found\n', 404);
      const path = request.path.slice(prefix.length);
      const awaitsStart = this.loaded === undefined && path !== '/-/healthy' && path !== '/metrics';
      if (awaitsStart) return textResponse('Service Unavailable', 503);
      return path === '/metrics'
        ? run(metricsResponse(tableParts(ownMetrics, [this])))
        : api({ ...request, path }, run);
    });
    this.log('info', 'Start listening for connections', { component: 'web', address });
  }

  /** Resolves with the problem, if there is one. Then the old configuration stays. */
  private async reload(): Promise<string | undefined> {
    const problem = await this.load();
    if (problem === undefined) return undefined;
    const err = `couldn't load configuration (--config.file="${this.flag('config.file')}"): ${problem}`;
    this.log('error', 'Error reloading config', { err });
    return err;
  }

  private load(): Promise<string | undefined> {
    const { host, log } = this;
    const filename = this.flag('config.file');
    return this.inTurn(async () => {
      log('info', 'Loading configuration file', { filename });
      try {
        this.loaded = await this.loader.load();
      } catch (error) {
        this.lastLoad = { ...this.lastLoad, isGood: false };
        return messageOf(error);
      }
      const { config, groups } = this.loaded;
      for (const field of config.withoutEffect)
        log('warn', `The lab's Prometheus does not have ${field}, so this field has no effect`);
      this.scraper.load(config.jobs);
      this.rules.load(groups, config, host.clock.nowMs());
      this.evaluateLater();
      this.lastLoad = { isGood: true, goodAtMs: host.clock.nowMs() };
      log('info', 'Completed loading of configuration file', { filename });
      return undefined;
    });
  }

  private evaluateLater(): void {
    const { host, rules } = this;
    const evaluate = async () => {
      await host.run(rules.evaluateDue(host.clock.nowMs()));
      this.evaluateLater();
    };
    this.evaluation?.dispose();
    const delayMs = Math.min(Math.max(1, rules.nextDueMs() - host.clock.nowMs()), trimMs);
    this.evaluation = host.schedule(delayMs, () => host.spawn(() => this.inTurn(evaluate)));
  }
}

/** Reads a size such as `512MB` or `1.5GiB`. Both spellings count in powers of two. Throws Error. */
function requireSize(text: string): number {
  const parts = [...text.matchAll(/(\d+(?:\.\d+)?)(?:([KMGTPE])i?)?B/gy)];
  if (text !== '0' && parts.map(([part]) => part).join('') !== text) throw new Error(`units: invalid ${text}`);
  return parts.reduce((sum, [, count, unit = ' ']) => sum + Number(count) * 1024 ** ' KMGTPE'.indexOf(unit), 0);
}

const withoutSecrets = (yaml: string): string =>
  yaml.replace(/\b(bearer_token|password|credentials|key|client_secret)("?:) .*/g, '$1$2 <secret>');

const ownMetrics: MetricTable<Server> = {
  prometheus_build_info: ['The version. The value is always 1.', ({ host }) => [[{ version: host.version }, 1]]],
  prometheus_config_last_reload_success_timestamp_seconds: [
    'When the configuration was last loaded, in seconds since 1970.',
    ({ lastLoad }) => lastLoad.goodAtMs / 1000,
  ],
  prometheus_config_last_reload_successful: ['1 if the last reload has worked.', ({ lastLoad }) => lastLoad.isGood],
  prometheus_rule_group_rules: [
    'The rules of each group.',
    ({ rules }) => rules.groups.map(({ group }) => [{ rule_group: `${group.file};${group.name}` }, group.rules.length]),
  ],
  prometheus_target_scrape_pool_targets: [
    'The targets of each job.',
    ({ scraper }) => scraper.poolSizes().map(([job, count]) => [{ scrape_job: job }, count]),
  ],
  prometheus_tsdb_head_series: ['The series in memory.', ({ storage }) => storage.seriesCount],
};
