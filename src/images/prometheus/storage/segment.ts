// The format of one file of samples. It is a row of frames: a length, a checksum, and records.
//
// A record is one sample. Its head has the step from the last record's series, and how the time and the value have
// changed. The first sample of a series in a file also has the labels, and each text is spelled only once. So a file
// needs no other file, and a constant gauge takes one byte for a sample.
import { decodeText, encodeText } from '../../../base/index.ts';
import { crc32 } from '../../../platform/index.ts';
import { isWhole, kinds, type SampleValue, stale, unzigzag, zigzag } from './chunk.ts';
import { identify, type SeriesId } from './labels.ts';

const frameHeadBytes = 8;
const kindCount = 4;

/** One sample of a file. */
export interface StoredSample {
  readonly id: SeriesId;
  readonly timeMs: number;
  readonly value: SampleValue;
}

/** Packs the samples of one file into frames. */
export class SegmentWriter {
  private readonly series = new Map<string, { readonly index: number; value: number }>();
  private readonly texts = new Map<string, number>();
  private bytes = new Uint8Array(1024);
  private length = frameHeadBytes;
  private lastIndex = 0;
  private lastMs = 0;

  /** The size of the next frame. Zero if it has no samples. */
  get pendingBytes(): number {
    return this.length === frameHeadBytes ? 0 : this.length;
  }

  add(id: SeriesId, timeMs: number, value: SampleValue): void {
    const known = this.series.get(id.key);
    const series = known ?? { index: this.series.size, value: 0 };
    const timeKind = kindOf(timeMs, this.lastMs);
    const valueKind = kindOf(value, series.value);
    this.writeCount((zigzag(series.index - this.lastIndex) * kindCount + timeKind) * kindCount + valueKind);
    if (known === undefined) {
      this.series.set(id.key, series);
      this.writeCount(id.labels.size);
      for (const label of id.labels) for (const text of label) this.writeText(text);
    }
    this.writeNumber(timeKind, timeMs, this.lastMs);
    this.lastIndex = series.index;
    this.lastMs = timeMs;
    if (value === stale) return;
    this.writeNumber(valueKind, value, series.value);
    series.value = value;
  }

  /** Gives the next frame to `write`. If that throws, the frame stays, and may grow. */
  flush(write: (frame: Uint8Array) => void): void {
    const frame = this.bytes.subarray(0, this.length);
    const view = new DataView(frame.buffer);
    view.setUint32(0, frame.length - frameHeadBytes);
    view.setUint32(4, crc32(frame.subarray(frameHeadBytes)));
    write(frame);
    this.length = frameHeadBytes;
  }

  private writeText(text: string): void {
    const index = this.texts.get(text);
    this.writeCount(index ?? this.texts.size);
    if (index !== undefined) return;
    this.texts.set(text, this.texts.size);
    const bytes = encodeText(text);
    this.writeCount(bytes.length);
    const at = this.reserve(bytes.length);
    this.bytes.set(bytes, at);
  }

  private writeNumber(kind: number, value: number, last: number): void {
    if (kind === kinds.difference) this.writeCount(zigzag(value - last));
    if (kind !== kinds.float) return;
    const at = this.reserve(8);
    new DataView(this.bytes.buffer).setFloat64(at, value);
  }

  private writeCount(count: number): void {
    for (let rest = count; ; rest = Math.floor(rest / 128)) {
      const at = this.reserve(1);
      this.bytes[at] = rest < 128 ? rest : 128 + (rest % 128);
      if (rest < 128) return;
    }
  }

  /** Makes the frame longer, which may replace `bytes`. Returns where the new room begins. */
  private reserve(count: number): number {
    this.length += count;
    if (this.length > this.bytes.length) {
      const larger = new Uint8Array(this.length * 2);
      larger.set(this.bytes);
      this.bytes = larger;
    }
    return this.length - count;
  }
}

/** Unpacks the samples of one file, up to the first frame that is cut off or damaged. */
export class SegmentReader {
  private readonly bytes: Uint8Array;
  private readonly view: DataView;
  private readonly series: { readonly id: SeriesId; value: number }[] = [];
  private readonly texts: string[] = [];
  private at = 0;
  private frameEnd = 0;
  private lastIndex = 0;
  private lastMs = 0;

  constructor(bytes: Uint8Array) {
    this.bytes = bytes;
    this.view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  }

  /** After the last sample: false if damage has hidden the rest of the file. */
  get isAtEnd(): boolean {
    return this.at === this.bytes.length;
  }

  /** Undefined after the last sample. */
  next(): StoredSample | undefined {
    if (this.at >= this.frameEnd && !this.openFrame()) return undefined;
    const head = this.readCount();
    this.lastIndex += unzigzag(Math.floor(head / kindCount ** 2));
    if (this.lastIndex === this.series.length) this.series.push({ id: this.readLabels(), value: 0 });
    const series = this.series[this.lastIndex];
    if (series === undefined) return undefined;
    this.lastMs = this.readNumber(Math.floor(head / kindCount) % kindCount, this.lastMs);
    series.value = this.readNumber(head % kindCount, series.value);
    return { id: series.id, timeMs: this.lastMs, value: head % kindCount === kinds.stale ? stale : series.value };
  }

  private openFrame(): boolean {
    const start = this.at + frameHeadBytes;
    if (start > this.bytes.length) return false;
    const end = start + this.view.getUint32(this.at);
    if (end === start || end > this.bytes.length) return false;
    if (crc32(this.bytes.subarray(start, end)) !== this.view.getUint32(this.at + 4)) return false;
    this.at = start;
    this.frameEnd = end;
    return true;
  }

  private readLabels(): SeriesId {
    const labels: [string, string][] = [];
    for (let left = this.readCount(); left > 0 && this.at < this.frameEnd; left--)
      labels.push([this.readText(), this.readText()]);
    return identify(labels);
  }

  private readText(): string {
    const index = this.readCount();
    if (index === this.texts.length) {
      const length = this.readCount();
      this.texts.push(decodeText(this.bytes.subarray(this.at, this.at + length)));
      this.at += length;
    }
    return this.texts[index] ?? '';
  }

  private readNumber(kind: number, last: number): number {
    if (kind === kinds.difference) return last + unzigzag(this.readCount());
    if (kind !== kinds.float) return last;
    this.at += 8;
    return this.view.getFloat64(this.at - 8);
  }

  private readCount(): number {
    let count = 0;
    for (let scale = 1; ; scale *= 128) {
      const byte = this.bytes[this.at++] ?? 0;
      count += (byte & 127) * scale;
      if (byte < 128) return count;
    }
  }
}

function kindOf(value: SampleValue, last: number): number {
  if (value === stale) return kinds.stale;
  if (Object.is(value, last)) return kinds.same;
  return isWhole(value) && isWhole(last) ? kinds.difference : kinds.float;
}
