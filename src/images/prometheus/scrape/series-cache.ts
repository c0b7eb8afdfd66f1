import type { MetricMetadata } from '../api/index.ts';
import type { Job } from '../config/config.ts';
import { relabel } from '../config/relabel.ts';
import { identify, type Labels, nameLabel, type SeriesId, stale, type Storage, type Work } from '../storage/index.ts';
import { readComment, readSampleLine, readSeries } from '../../shared/exposition.ts';

/** The samples of one scrape. They are stored only if the whole answer is right. */
export interface Batch {
  /** Also those that metric_relabel_configs have dropped. */
  scraped: number;
  /** How many series the scrape before did not have. */
  added: number;
  readonly samples: { readonly id: SeriesId; readonly value: number; readonly timeMs: number | undefined }[];
  /** By the text of the series. null: it is dropped. */
  readonly ids: Map<string, SeriesId | null>;
  readonly metadata: Map<string, MetricMetadata>;
}

/** Of one answer, also those that are dropped. */
const linesMax = 200_000;

/** Turns the answers of one target into samples, and knows which series have ended. Prometheus: scrapeCache. */
export class SeriesCache {
  metadata: ReadonlyMap<string, MetricMetadata> = new Map();
  private readonly targetLabels: Labels;
  private readonly majorVersion: number;
  private job: Job;
  private ids: Batch['ids'] = new Map();
  /** The series of the last scrape that get a stale marker when they end, by key. */
  private live = new Map<string, SeriesId>();

  constructor(job: Job, targetLabels: Labels, majorVersion: number) {
    this.job = job;
    this.targetLabels = targetLabels;
    this.majorVersion = majorVersion;
  }

  setJob(job: Job): void {
    if (job !== this.job) this.ids = new Map();
    this.job = job;
  }

  begin(): Batch {
    return { scraped: 0, added: 0, samples: [], ids: new Map(), metadata: new Map() };
  }

  /** Adds lines of the answer to a batch. Throws Error. */
  *read(lines: readonly string[], batch: Batch): Work<void> {
    for (const [index, written] of lines.entries()) {
      if (index % 100 === 99) yield;
      const line = written.trimStart();
      if (line.startsWith('#')) describe(line, batch.metadata);
      if (batch.scraped + batch.metadata.size >= linesMax)
        throw new Error(`the lab's Prometheus reads at most ${linesMax} samples of one target`);
      if (line === '' || line.startsWith('#')) continue;
      const { series, value, timeMs } = readSampleLine(line);
      let id = this.ids.get(series);
      if (id === undefined) {
        id = yield* this.identify(series, batch);
        if (id !== null) batch.added++;
      }
      batch.ids.set(series, id);
      batch.scraped++;
      if (id !== null)
        batch.samples.push({ id, value, timeMs: this.job.honor_timestamps === false ? undefined : timeMs });
    }
  }

  /** Stores a batch, and ends the series that it does not have. Returns what the storage has said if it is full. */
  *commit(batch: Batch, storage: Storage, nowMs: number): Work<string | undefined> {
    const live = new Map<string, SeriesId>();
    let problem: string | undefined;
    for (const [index, { id, value, timeMs }] of batch.samples.entries()) {
      if (index % 200 === 199) yield;
      const refusal = storage.append(id, timeMs ?? nowMs, value);
      if (refusal?.kind === 'limit') {
        problem = refusal.message;
        batch.ids.clear(); // or else the cache would hold what the storage has refused
      } else if (timeMs === undefined) live.set(id.key, id);
    }
    let count = 0;
    for (const [key, id] of this.live) {
      if (++count % 200 === 0) yield;
      if (!live.has(key)) storage.append(id, nowMs, stale);
    }
    this.live = live;
    if (batch.scraped > 0) [this.ids, this.metadata] = [batch.ids, batch.metadata];
    return problem;
  }

  private *identify(series: string, { metadata }: Batch): Work<SeriesId | null> {
    const labels = readSeries(series);
    if (this.majorVersion >= 3) normalizeBounds(labels, metadata);
    for (const [name, value] of this.targetLabels) {
      const own = labels.get(name);
      if (own && this.job.honor_labels === true) continue;
      let exported = `exported_${name}`;
      while (labels.has(exported) || this.targetLabels.has(exported)) exported = `exported_${exported}`;
      if (own) labels.set(exported, own);
      labels.set(name, value);
    }
    const kept = yield* relabel(labels, this.job.metric_relabel_configs ?? []);
    if (kept === undefined || kept.size === 0) return null;
    if (!kept.has(nameLabel)) throw new Error('missing metric name (__name__ label)');
    return identify(kept);
  }
}

function describe(line: string, metadata: Batch['metadata']): void {
  const comment = readComment(line);
  if (comment === undefined) return;
  const { kind, metric, text } = comment;
  const known = metadata.get(metric) ?? { metric, type: 'unknown', help: '', unit: '' };
  metadata.set(metric, { ...known, [kind]: kind === 'type' && text === 'untyped' ? 'unknown' : text });
}

/** Since version 3, the bounds of histograms and summaries are floats: le="1" becomes le="1.0". */
function normalizeBounds(labels: Map<string, string>, metadata: Batch['metadata']): void {
  const type = metadata.get(labels.get(nameLabel)?.replace(/_bucket$/, '') ?? '')?.type;
  const name = type === 'histogram' ? 'le' : type === 'summary' ? 'quantile' : '';
  const bound = labels.get(name) ?? '';
  if (/^-?\d{1,6}$/.test(bound)) labels.set(name, `${bound}.0`);
}
