import {
  type ByteReader,
  concatBytes,
  createDeferred,
  type Deferred,
  decodeText,
  encodeText,
} from '../../../base/index.ts';
import { formatLogTime } from '../../../linux/lib/index.ts';
import type { ContainerLogOptions } from '../cri.ts';
import { type LogRecord, LogRecords, type LogStream } from './log-records.ts';

/**
 * The maximum size of a container's log, in bytes. The oldest lines are removed first. Kubernetes: containerLogMaxSize.
 */
const logBytesMax = 10 * 1024 * 1024;
/** What a record counts for in the size of the log, besides its text. So a log has at most about 40,000 records. */
const recordBytes = 250;
/** Longer lines are split into parts, as in containerd. */
const logLineBytesMax = 16 * 1024;

const readBytesMax = 64 * 1024;
const newline = 10;

/**
 * A container's log. A line gets its time and becomes visible when its line end arrives, or when the container ends.
 * Kubernetes: the CRI log file, and kubelet's kuberuntime/logs, which reads it.
 */
export class ContainerLog {
  private readonly records = new LogRecords();
  private totalBytes = 0;
  private openLines: { stdout?: Uint8Array; stderr?: Uint8Array } | undefined;
  private ended = false;
  private follower: ((record: LogRecord) => void) | undefined;
  private waiting: Deferred<void> | undefined;

  /** True if old lines were removed. */
  get hasRotated(): boolean {
    return this.records.start > 0;
  }

  /** The size of the text that is kept. */
  get textBytes(): number {
    return this.totalBytes - this.records.length * recordBytes;
  }

  /** The last complete line. */
  get lastLine(): string {
    const { records } = this;
    const text = records.length === 0 ? '' : decodeText(records.at(records.end - 1).bytes).trimEnd();
    return text.slice(text.lastIndexOf('\n') + 1);
  }

  /** How many records the log has got, including the removed ones. */
  get recordCount(): number {
    return this.records.end;
  }

  /** The records that came after the first `skippedCount`. */
  *newestFirst(skippedCount: number): Generator<LogRecord> {
    const { records } = this;
    for (let at = records.end - 1; at >= Math.max(records.start, skippedCount); at--) yield records.at(at);
  }

  append(stream: LogStream, chunk: Uint8Array, timeMs: number): void {
    const open = this.openLines?.[stream];
    const bytes = open === undefined ? chunk : concatBytes([open, chunk]);
    const end = bytes.lastIndexOf(newline) + 1;
    let rest = end === 0 ? bytes : bytes.subarray(end);
    if (end > 0) this.add({ timeMs, stream, bytes: bytes.subarray(0, end) });
    while (rest.length >= logLineBytesMax) {
      this.add({ timeMs, stream, bytes: rest.subarray(0, logLineBytesMax) });
      rest = rest.subarray(logLineBytesMax);
    }
    if (rest.length > 0) this.openLines = { ...this.openLines, [stream]: rest };
    else if (open !== undefined) delete this.openLines?.[stream];
  }

  /** Call this when the container has ended. It closes incomplete lines and ends all followers. */
  end(timeMs: number): void {
    this.closeLines(timeMs);
    this.ended = true;
    this.wake();
  }

  /** Makes incomplete lines visible. */
  closeLines(timeMs: number): void {
    for (const [stream, bytes] of Object.entries(this.openLines ?? {}))
      this.add({ timeMs, stream: stream as LogStream, bytes });
    this.openLines = undefined;
  }

  /** Call this when a container of Docker starts again. */
  reopen(): void {
    this.ended = false;
  }

  /** Gives the newest records, up to a size, and then every new one to one follower. */
  follow(bytesMax: number, follower: (record: LogRecord) => void): void {
    const { records } = this;
    let sequence = records.end;
    for (let size = 0; sequence > records.start; sequence--) {
      size += recordBytes + records.at(sequence - 1).bytes.length;
      if (size > bytesMax) break;
    }
    while (sequence < records.end) follower(records.at(sequence++));
    this.follower = follower;
  }

  /** `wrap` changes each piece, to tell the streams apart. */
  read(options: ContainerLogOptions, wrap = (_: LogStream, bytes: Uint8Array) => bytes): ByteReader {
    let position =
      options.tailLines === undefined
        ? { sequence: this.records.start, offset: 0 }
        : this.tailPosition(options.tailLines);
    // Without `follow`, this reads the log as it is now. So it ends even if the program writes quickly, and it misses
    // nothing.
    const records = options.follow ? this.records : this.records.snapshot();
    let bytesLeft = options.limitBytes ?? Number.POSITIVE_INFINITY;
    let atLineStart = true;
    let cancelled = false;
    const next = (): Uint8Array | undefined => {
      const parts: Uint8Array[] = [];
      let size = 0;
      while (size < readBytesMax && size < bytesLeft) {
        // These records were removed before the follower read them.
        if (position.sequence < records.start) position = { sequence: records.start, offset: 0 };
        if (position.sequence >= records.end) break;
        const record = records.at(position.sequence);
        const bytes = record.bytes.subarray(position.offset);
        position = { sequence: position.sequence + 1, offset: 0 };
        if (options.sinceMs !== undefined && record.timeMs < options.sinceMs) continue;
        if (options.untilMs !== undefined && record.timeMs > options.untilMs) continue;
        const part = wrap(record.stream, options.timestamps ? stampLines(bytes, record.timeMs, atLineStart) : bytes);
        atLineStart = bytes[bytes.length - 1] === newline;
        parts.push(part);
        size += part.length;
      }
      if (size === 0) return undefined;
      const joined = concatBytes(parts);
      const cut = joined.length > bytesLeft ? joined.subarray(0, bytesLeft) : joined;
      bytesLeft -= cut.length;
      return cut;
    };
    return {
      read: async () => {
        while (!cancelled && bytesLeft > 0) {
          const chunk = next();
          if (chunk !== undefined) return chunk;
          if (!options.follow || this.ended) return undefined;
          this.waiting ??= createDeferred();
          await this.waiting.promise;
        }
        return undefined;
      },
      cancel: () => {
        cancelled = true;
        this.wake();
      },
    };
  }

  /** The position where the last lines begin. An incomplete last line counts too. */
  private tailPosition(tailLines: number): { sequence: number; offset: number } {
    let left = tailLines;
    if (left <= 0) return { sequence: this.records.end, offset: 0 };
    let isLast = true;
    for (let sequence = this.records.end - 1; sequence >= this.records.start; sequence--) {
      const { bytes } = this.records.at(sequence);
      for (let offset = bytes.length - 1; offset >= 0; offset--) {
        if (bytes[offset] === newline && !isLast) {
          left--;
          if (left === 0)
            return offset + 1 < bytes.length ? { sequence, offset: offset + 1 } : { sequence: sequence + 1, offset: 0 };
        }
        isLast = false;
      }
    }
    return { sequence: this.records.start, offset: 0 };
  }

  /** Adds a finished record. New output goes through `append`. */
  add(record: LogRecord): void {
    this.records.push(record);
    this.follower?.(record);
    this.totalBytes += recordBytes + record.bytes.length;
    if (this.totalBytes > logBytesMax) this.rotate();
    this.wake();
  }

  private rotate(): void {
    while (this.totalBytes > logBytesMax * 0.9 && this.records.length > 1)
      this.totalBytes -= recordBytes + this.records.shift().bytes.length;
  }

  private wake(): void {
    const waiting = this.waiting;
    this.waiting = undefined;
    waiting?.resolve();
  }
}

function stampLines(bytes: Uint8Array, timeMs: number, atLineStart: boolean): Uint8Array {
  const stamp = encodeText(`${formatLogTime(timeMs)} `);
  const parts: Uint8Array[] = [];
  let start = 0;
  let needsStamp = atLineStart;
  while (start < bytes.length) {
    const end = bytes.indexOf(newline, start);
    const stop = end < 0 ? bytes.length : end + 1;
    if (needsStamp) parts.push(stamp);
    parts.push(bytes.subarray(start, stop));
    needsStamp = true;
    start = stop;
  }
  return concatBytes(parts);
}
