import { Chunk, type SampleValue, type Samples } from './chunk.ts';
import { type SeriesId, nameLabel } from './labels.ts';
import { type Matcher, keepMatching } from './matcher.ts';
import type { Work } from './work.ts';

export interface StorageLimits {
  /** `trim` removes older samples. Prometheus: --storage.tsdb.retention.time. */
  readonly retentionMs: number;
  /** The memory for series and samples. Near it, `trim` removes the oldest samples. Prometheus: retention.size. */
  readonly bytesMax: number;
  readonly seriesMax: number;
}

/** How long samples are kept unless a flag says otherwise: 15 days, as in Prometheus. */
export const defaultRetentionMs = 15 * 24 * 3_600_000;

const defaultStorageLimits: StorageLimits = {
  retentionMs: defaultRetentionMs,
  bytesMax: 128 * 1024 ** 2,
  seriesMax: 50_000,
};

/** The names and values of the labels of one series may have this many characters together. */
const labelsLengthMax = 8192;

/** Why a sample was not stored. The first two kinds concern one sample; with `limit` a scrape should fail. */
export interface Refusal {
  readonly kind: 'out-of-order' | 'duplicate' | 'limit';
  readonly message: string;
}

/** Gets each sample that a storage has taken. */
export interface SampleLog {
  /** Why it can't take more at the moment. */
  readonly problem: string | undefined;
  add(id: SeriesId, timeMs: number, value: SampleValue): void;
}

/** A stored series. */
export interface Series {
  readonly id: SeriesId;
  readonly chunks: readonly Chunk[];
}

const samplesPerChunk = 120;
/** `trim` frees memory down to this share of the limits, so that there is room until its next run. */
const trimmedShare = 0.8;
/** A series without a sample for so long has ended. Prometheus: --query.lookback-delta. */
export const lookbackMs = 5 * 60_000;

/** The samples of all series, in memory. Prometheus: the head of the TSDB. */
export class Storage {
  private readonly limits: StorageLimits;
  /** The memory that series and samples are reckoned with. */
  sizeBytes = 0;
  log: SampleLog | undefined;
  private readonly all = new Map<string, { readonly id: SeriesId; readonly chunks: Chunk[] }>();
  private readonly byName = new Map<string, Set<Series>>();

  constructor(limits: Partial<StorageLimits> = {}) {
    this.limits = { ...defaultStorageLimits, ...limits };
  }

  get seriesCount(): number {
    return this.all.size;
  }

  /** Stores one sample. The time is rounded down to a millisecond. A caller that stores many yields in between. */
  append(id: SeriesId, atMs: number, value: SampleValue): Refusal | undefined {
    const timeMs = Math.floor(atMs);
    const known = this.all.get(id.key);
    let chunk = known?.chunks.at(-1);
    if (chunk !== undefined && timeMs < chunk.lastMs) return { kind: 'out-of-order', message: 'out of order sample' };
    if (chunk?.lastMs === timeMs)
      return Object.is(value, chunk.lastValue)
        ? undefined
        : { kind: 'duplicate', message: 'duplicate sample for timestamp' };
    const limit = this.log?.problem ?? this.limitReached(known === undefined ? id : undefined);
    if (limit !== undefined) return { kind: 'limit', message: limit };
    if (chunk === undefined || chunk.count >= samplesPerChunk) {
      chunk = new Chunk(timeMs);
      (known ?? this.add(id)).chunks.push(chunk);
    } else this.sizeBytes -= chunk.sizeBytes;
    chunk.append(timeMs, value);
    this.sizeBytes += chunk.sizeBytes;
    this.log?.add(id, timeMs, value);
    return undefined;
  }

  /** The series that fit all matchers and may have samples between two times. They come in the order of their birth. */
  *select(matchers: readonly Matcher[], fromMs: number, toMs: number): Work<Series[]> {
    const onName = matchers.find(({ name, operator }) => name === nameLabel && operator === '=');
    let found: Series[] = [];
    let count = 0;
    for (const series of onName === undefined ? this.all.values() : (this.byName.get(onName.value) ?? [])) {
      if (++count % 1000 === 0) yield;
      const { chunks } = series;
      if ((chunks[0]?.firstMs ?? Infinity) <= toMs && (chunks.at(-1) as Chunk).lastMs >= fromMs) found.push(series);
    }
    for (const matcher of matchers)
      if (matcher !== onName && found.length > 0)
        found = yield* keepMatching(found, matcher, ({ id }) => id.labels.get(matcher.name) ?? '');
    return found;
  }

  /** Removes what is too old. Near a limit it also removes ended series and the oldest samples. Call it once a minute. */
  *trim(nowMs: number): Work<void> {
    const { retentionMs, bytesMax, seriesMax } = this.limits;
    let oldestMs = yield* this.removeBefore(nowMs - retentionMs, 'chunks');
    const later = (): number => oldestMs + Math.max(1000, (nowMs - oldestMs) / 8);
    for (let edgeMs = oldestMs; this.all.size > seriesMax * trimmedShare && edgeMs < nowMs - lookbackMs;) {
      edgeMs = Math.min(edgeMs + Math.max(lookbackMs, (nowMs - edgeMs) / 4), nowMs - lookbackMs);
      yield* this.removeBefore(edgeMs, 'series');
    }
    while (this.sizeBytes > bytesMax * trimmedShare && later() < nowMs - lookbackMs)
      oldestMs = yield* this.removeBefore(later(), 'chunks');
  }

  /** Removes the chunks, or only the whole series, that end before a time. Returns the earliest end that is left. */
  private *removeBefore(edgeMs: number, what: 'chunks' | 'series'): Work<number> {
    let oldestMs = Infinity;
    let count = 0;
    for (const series of this.all.values()) {
      if (++count % 300 === 0) yield;
      const { id, chunks } = series;
      if (what === 'series' && (chunks.at(-1) as Chunk).lastMs >= edgeMs) continue;
      while (chunks[0] !== undefined && chunks[0].lastMs < edgeMs)
        this.sizeBytes -= (chunks.shift() as Chunk).sizeBytes;
      oldestMs = Math.min(oldestMs, chunks[0]?.lastMs ?? Infinity);
      if (chunks.length > 0) continue;
      const name = id.labels.get(nameLabel) ?? '';
      this.all.delete(id.key);
      this.byName.get(name)?.delete(series);
      if (this.byName.get(name)?.size === 0) this.byName.delete(name);
      this.sizeBytes -= seriesBytes(id);
    }
    return oldestMs;
  }

  private limitReached(newId: SeriesId | undefined): string | undefined {
    const { bytesMax, seriesMax } = this.limits;
    if (this.sizeBytes >= bytesMax)
      return `the lab's Prometheus is full: it keeps ${Math.round(bytesMax / 1024 ** 2)} MiB of samples. Scrape less often, or drop metrics with metric_relabel_configs`;
    if (newId === undefined) return undefined;
    if (newId.key.length > labelsLengthMax)
      return `the lab's Prometheus keeps at most ${labelsLengthMax} characters in the labels of a series`;
    if (this.all.size < seriesMax) return undefined;
    return `the lab's Prometheus keeps at most ${seriesMax} series. Each different value of a label is a series: drop labels such as user IDs, or drop metrics with metric_relabel_configs`;
  }

  private add(id: SeriesId): { readonly chunks: Chunk[] } {
    const series = { id, chunks: [] };
    const name = id.labels.get(nameLabel) ?? '';
    this.all.set(id.key, series);
    this.byName.set(name, (this.byName.get(name) ?? new Set<Series>()).add(series));
    this.sizeBytes += seriesBytes(id);
    return series;
  }
}

/** The samples of a series between two times, both included. */
export function* readSamples(series: Series, fromMs: number, toMs: number): Work<Samples> {
  const samples: Samples = { timesMs: [], values: [], staleMs: [] };
  const chunks = series.chunks.filter((chunk) => chunk.lastMs >= fromMs && chunk.firstMs <= toMs);
  for (const [index, chunk] of chunks.entries()) {
    if (index % 16 === 15) yield;
    chunk.read(fromMs, toMs, samples);
  }
  return samples;
}

const seriesBytes = (id: SeriesId): number => 400 + 2 * id.key.length + 60 * id.labels.size;
