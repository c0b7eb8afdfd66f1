import { encodeText, messageOf } from '../../../base/index.ts';
import { crc32 } from '../../../platform/index.ts';
import type { Job } from '../config/config.ts';
import { credentialsOf } from '../config/http-settings.ts';
import type { Host } from '../program/host.ts';
import type { GetResponse } from '../../shared/go-client.ts';
import { readLines } from '../../shared/read-lines.ts';
import type { Log } from '../program/log.ts';
import { identify, nameLabel, type SampleValue, type SeriesId, stale, type Storage } from '../storage/index.ts';
import { type Batch, SeriesCache } from './series-cache.ts';
import type { Target } from './target.ts';

/** What all scrapes of a program share. */
export interface ScrapeContext {
  readonly host: Host;
  readonly log: Log;
  readonly storage: Storage;
  readonly majorVersion: number;
  /** Where the paths of the configuration begin. */
  readonly folder: string;
}

/** The series that Prometheus itself writes about each scrape. */
const reportNames = [
  'up',
  'scrape_duration_seconds',
  'scrape_samples_scraped',
  'scrape_samples_post_metric_relabeling',
  'scrape_series_added',
];
/** A shorter interval would only keep the lab busy. */
const intervalMsMin = 1000;
/** When the lab's clock runs fast, a target still has this much real time to answer. */
const patienceMs = 2000;

/** Scrapes one target again and again. Prometheus: scrape/scrape.go. */
export class ScrapeLoop {
  readonly target: Target;
  readonly cache: SeriesCache;
  last: { readonly atMs: number; readonly tookMs: number; readonly error: string } | undefined;
  private readonly context: ScrapeContext;
  private readonly reportIds: readonly SeriesId[];
  private job: Job;
  private isStopped = false;
  private interrupt: (() => void) | undefined;

  constructor(context: ScrapeContext, job: Job, target: Target) {
    this.context = context;
    this.job = job;
    this.target = target;
    this.cache = new SeriesCache(job, target.labels, context.majorVersion);
    this.reportIds = reportNames.map((name) => identify([...target.labels, [nameLabel, name]]));
    context.host.spawn(() => this.run());
  }

  /** The next scrape uses the new settings. */
  setJob(job: Job): void {
    this.job = job;
  }

  /** Ends the loop, and all series of the target. */
  stop(): void {
    this.isStopped = true;
    this.interrupt?.();
  }

  private async run(): Promise<void> {
    const { host, storage } = this.context;
    const intervalMs = Math.max(intervalMsMin, this.target.intervalMs);
    // Each target has its own moment in the interval, so that the work is spread.
    const offsetMs = crc32(encodeText(this.target.key)) % intervalMs;
    while (!this.isStopped) {
      const nowMs = Math.max(host.clock.nowMs(), this.last?.atMs ?? 0);
      const dueMs = nowMs + intervalMs - ((nowMs - offsetMs) % intervalMs);
      await new Promise<void>((resolve) => {
        const timer = host.schedule(dueMs - host.clock.nowMs(), resolve);
        this.interrupt = () => resolve(timer.dispose());
      });
      if (!this.isStopped) await this.scrape(Math.max(dueMs, host.clock.nowMs()));
    }
    if (this.last === undefined) return;
    const endMs = Math.max(host.clock.nowMs(), this.last.atMs + 1);
    await host.run(this.cache.commit(this.cache.begin(), storage, endMs));
    this.report(endMs, () => stale);
  }

  private async scrape(atMs: number): Promise<void> {
    const { host, storage, log } = this.context;
    const startedMs = host.clock.elapsedMs();
    this.cache.setJob(this.job);
    const batch = this.cache.begin();
    let error = await this.read(batch).then(() => '', messageOf);
    if (this.isStopped) return;
    const tookMs = host.clock.elapsedMs() - startedMs;
    const refusal = await host.run(this.cache.commit(error === '' ? batch : this.cache.begin(), storage, atMs));
    if (refusal !== undefined && refusal !== this.last?.error)
      log('warn', 'Append failed', { target: this.target.url, err: refusal });
    error = refusal ?? error;
    if (error !== '')
      log('debug', 'Scrape failed', { scrape_pool: this.job.job_name, target: this.target.url, err: error });
    this.last = { atMs, tookMs, error };
    const values = [Number(error === ''), tookMs / 1000, batch.scraped, batch.samples.length, batch.added];
    this.report(atMs, (index) => values[index] as number);
  }

  private report(atMs: number, valueAt: (index: number) => SampleValue): void {
    for (const [index, id] of this.reportIds.entries()) this.context.storage.append(id, atMs, valueAt(index));
  }

  private async read(batch: Batch): Promise<void> {
    const { host, majorVersion } = this.context;
    const request = new AbortController();
    const speed = host.clock.speed ?? 1;
    const timeoutMs = Math.max(this.target.timeoutMs, speed > 1 ? speed * patienceMs : 0);
    const timer = host.schedule(timeoutMs, () => request.abort(new Error('context deadline exceeded')));
    this.interrupt = () => request.abort();
    try {
      const response = await this.ask(request.signal);
      if (response.status !== 200) throw new Error(`server returned HTTP status ${response.statusLine}`);
      if (majorVersion >= 3 && this.job.fallback_scrape_protocol === undefined) checkType(response);
      for await (const lines of readLines(response)) await host.run(this.cache.read(lines, batch));
      if (batch.samples.length > (this.job.sample_limit || Infinity)) throw new Error('sample limit exceeded');
    } finally {
      timer.dispose();
      request.abort();
    }
  }

  /** Sends the request, and follows redirects. Only the target itself gets the credentials. */
  private async ask(signal: AbortSignal): Promise<GetResponse> {
    const { host, folder } = this.context;
    const { headers: login, tls } = credentialsOf(host, this.job, folder);
    const headers = [
      ['Accept', 'text/plain;version=0.0.4;q=1,*/*;q=0.1'],
      ['User-Agent', `Prometheus/${host.version}`],
      ['X-Prometheus-Scrape-Timeout-Seconds', String(this.target.timeoutMs / 1000)],
    ] as const;
    let { url } = this.target;
    for (let redirects = 0; redirects < 10; redirects++) {
      const isOwn = url.split('/')[2] === this.target.url.split('/')[2];
      const response = await host.get({ url, headers: isOwn ? [...headers, ...login] : headers, tls, signal });
      const location = /^30[12378]$/.test(String(response.status)) ? response.header('location') : undefined;
      if (location === undefined || this.job.follow_redirects === false) return response;
      url = new URL(location, url).href;
    }
    throw new Error(`Get "${url}": stopped after 10 redirects`);
  }
}

/** Since version 3, a target must say which format it speaks. */
function checkType(response: GetResponse): void {
  const type = response.header('content-type') ?? '';
  const missing = 'no fallback_scrape_protocol specified for target';
  if (type === '') throw new Error(`non-compliant scrape target sending blank Content-Type and ${missing}`);
  if (!/^(text\/plain|application\/openmetrics-text)\b/i.test(type))
    throw new Error(`received unsupported Content-Type "${type}" and ${missing}`);
}
