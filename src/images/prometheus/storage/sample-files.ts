import { messageOf } from '../../../base/index.ts';
import type { SampleValue } from './chunk.ts';
import type { SeriesId } from './labels.ts';
import { SegmentReader, SegmentWriter } from './segment.ts';
import type { SampleLog, Storage } from './storage.ts';
import type { Work } from './work.ts';

/** The files of the data folder, by their names. Each method throws Go's error. */
export interface DataFolder {
  list(): readonly string[];
  read(name: string): Uint8Array;
  /** Creates the file if it is missing. */
  write(name: string, position: number, bytes: Uint8Array): void;
  /** Does nothing if the file is missing. */
  remove(name: string): void;
}

export interface SampleFilesOptions {
  readonly folder: DataFolder;
  readonly retentionMs: number;
  /** Of all files together. It is at most `sampleFilesBytesMax`. */
  readonly bytesMax: number;
  schedule(delayMs: number, run: () => void): unknown;
  warn(message: string, fields: Readonly<Record<string, string>>): void;
}

interface Segment {
  readonly name: string;
  sizeBytes: number;
  /** The time of its latest sample. */
  lastMs: number;
}

/** Half of what an emptyDir may hold. */
const sampleFilesBytesMax = 32 * 1024 ** 2;
/** A file ends when it has this share of all bytes, or this age. Only whole files are removed. */
const segmentShare = 1 / 8;
const segmentMs = 2 * 3_600_000;
/** What an empty file counts, so that many starts don't leave too many files. */
const fileBytes = 4096;
const frameBytesMax = 64 * 1024;
const retryMs = 1000;
/** As in a running server, trimming may make room only this often. */
const trimMs = 60_000;

/** The name of a file, such as `samples-00000012`. */
const segmentName = /^samples-\d{8}$/;

/**
 * Keeps the samples in the data folder. It only appends to its newest file, and removes the oldest ones. Each start
 * begins a new file, so a damaged one needs no repair. Prometheus: the write-ahead log, and the retention of blocks.
 */
export class SampleFiles implements SampleLog {
  problem: string | undefined;
  private readonly options: SampleFilesOptions;
  private readonly bytesMax: number;
  /** From the oldest to the newest. */
  private readonly segments: Segment[] = [];
  private totalBytes = 0;
  private writer = new SegmentWriter();
  private open: { readonly segment: Segment; readonly firstMs: number } | undefined;
  private lastMs = -Infinity;
  private isFlushPlanned = false;

  constructor(options: SampleFilesOptions) {
    this.options = options;
    this.bytesMax = Math.min(options.bytesMax, sampleFilesBytesMax);
  }

  /** Fills an empty storage with the samples of earlier runs, and then records its new ones. Throws Go's error. */
  *restore(storage: Storage, nowMs: number): Work<void> {
    for (const name of this.names()) {
      const segment = yield* this.replay(name, storage);
      this.segments.push(segment);
      this.totalBytes += fileBytes + segment.sizeBytes;
    }
    yield* storage.trim(nowMs);
    this.trim(nowMs);
    storage.log = this;
  }

  add(id: SeriesId, timeMs: number, value: SampleValue): void {
    this.writer.add(id, timeMs, value);
    this.lastMs = Math.max(this.lastMs, timeMs);
    if (this.writer.pendingBytes >= frameBytesMax) this.flush();
    else this.planFlush(0);
  }

  /** Removes the files whose samples are all too old. */
  trim(nowMs: number): void {
    this.removeWhile(({ lastMs }) => lastMs < nowMs - this.options.retentionMs);
  }

  private names(): string[] {
    return this.options.folder
      .list()
      .filter((name) => segmentName.test(name))
      .sort();
  }

  private *replay(name: string, storage: Storage): Work<Segment> {
    const bytes = this.options.folder.read(name);
    const reader = new SegmentReader(bytes);
    let lastMs = -Infinity;
    let trimmedMs = -Infinity;
    let count = 0;
    for (let sample = reader.next(); sample !== undefined; sample = reader.next()) {
      if (++count % 200 === 0) yield;
      const { id, timeMs, value } = sample;
      lastMs = Math.max(lastMs, timeMs);
      if (storage.append(id, timeMs, value)?.kind !== 'limit' || timeMs < trimmedMs + trimMs) continue;
      trimmedMs = timeMs;
      yield* storage.trim(timeMs);
      storage.append(id, timeMs, value);
    }
    if (!reader.isAtEnd)
      this.options.warn('The end of a file is damaged, so its last samples are lost', { file: name });
    yield;
    return { name, sizeBytes: bytes.length, lastMs };
  }

  private planFlush(delayMs: number): void {
    if (this.isFlushPlanned) return;
    this.isFlushPlanned = true;
    this.options.schedule(delayMs, () => {
      this.isFlushPlanned = false;
      this.flush();
    });
  }

  /** Writes the samples that wait. If that fails, it tries again later, and the storage takes no others meanwhile. */
  private flush(): void {
    const { pendingBytes } = this.writer;
    if (pendingBytes === 0) return;
    this.removeWhile(() => this.totalBytes + fileBytes + pendingBytes > this.bytesMax);
    try {
      this.writer.flush((frame) => this.write(frame));
      this.problem = undefined;
    } catch (error) {
      this.problem = `write to WAL: log samples: ${messageOf(error)}`;
      this.planFlush(retryMs);
    }
  }

  private write(frame: Uint8Array): void {
    const { segment, firstMs } = this.open ?? this.openSegment();
    this.options.folder.write(segment.name, segment.sizeBytes, frame);
    segment.sizeBytes += frame.length;
    segment.lastMs = this.lastMs;
    this.totalBytes += frame.length;
    if (segment.sizeBytes < this.bytesMax * segmentShare && this.lastMs - firstMs < segmentMs) return;
    this.open = undefined;
    this.writer = new SegmentWriter();
    this.lastMs = -Infinity;
  }

  private openSegment(): NonNullable<SampleFiles['open']> {
    // The folder is listed again, because a rolling update lets two servers write to it.
    const number = Number(this.names().at(-1)?.slice(-8) ?? 0) + 1;
    const segment = { name: `samples-${`${number}`.padStart(8, '0')}`, sizeBytes: 0, lastMs: this.lastMs };
    this.segments.push(segment);
    this.totalBytes += fileBytes;
    this.open = { segment, firstMs: this.lastMs };
    return this.open;
  }

  /** Removes the oldest files, but never the one that is being written. */
  private removeWhile(isUnwanted: (oldest: Segment) => boolean): void {
    for (let [oldest] = this.segments; oldest !== undefined; [oldest] = this.segments) {
      if (oldest === this.open?.segment || !isUnwanted(oldest)) return;
      this.segments.shift();
      this.totalBytes -= fileBytes + oldest.sizeBytes;
      try {
        this.options.folder.remove(oldest.name);
      } catch (error) {
        this.options.warn('An old file could not be removed', { err: messageOf(error) });
      }
    }
  }
}
