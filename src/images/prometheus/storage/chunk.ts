/** The value that says: this series has ended. Queries stop showing the series at once. */
export const stale = 'stale';

export type SampleValue = number | typeof stale;

/** Samples in the order of time. Stale markers are apart, because only instant selectors look at them. */
export interface Samples {
  readonly timesMs: number[];
  readonly values: number[];
  readonly staleMs: number[];
}

/** What a chunk needs in memory besides its bytes. */
const overheadBytes = 300;
const sampleBytesMax = 20;
/** Whole numbers below this size have exact differences, also after they are doubled. */
const wholeMax = 2 ** 50;
/** How a number is packed, given the one before it. */
export const kinds = { same: 0, difference: 1, float: 2, stale: 3 } as const;
const float = new Float64Array(1);
const floatBytes = new Uint8Array(float.buffer);

/**
 * Samples of one series, packed. A sample is the change of the interval with the kind of its value, and then the value
 * if it has changed. So a constant gauge needs one byte for a sample, and a counter two or three.
 */
export class Chunk {
  readonly firstMs: number;
  lastMs: number;
  lastValue: SampleValue = 0;
  count = 0;
  private bytes = new Uint8Array(48);
  private length = 0;
  private intervalMs = 0;

  constructor(firstMs: number) {
    this.firstMs = firstMs;
    this.lastMs = firstMs;
  }

  get sizeBytes(): number {
    return overheadBytes + this.bytes.length;
  }

  /** The time must be a whole number, and not before the last one. */
  append(timeMs: number, value: SampleValue): void {
    if (this.length + sampleBytesMax > this.bytes.length) {
      const larger = new Uint8Array(this.bytes.length * 2);
      larger.set(this.bytes);
      this.bytes = larger;
    }
    const head = zigzag(timeMs - this.lastMs - this.intervalMs) * 4;
    if (value === stale) this.write(head + kinds.stale);
    else if (Object.is(value, this.lastValue)) this.write(head + kinds.same);
    else if (isWhole(value) && isWhole(this.lastValue)) {
      this.write(head + kinds.difference);
      this.write(zigzag(value - (this.lastValue as number)));
    } else {
      this.write(head + kinds.float);
      float[0] = value;
      this.bytes.set(floatBytes, this.length);
      this.length += 8;
    }
    this.intervalMs = timeMs - this.lastMs;
    this.lastMs = timeMs;
    this.lastValue = value;
    this.count++;
  }

  /** Adds the samples between two times, both included, to `into`. */
  read(fromMs: number, toMs: number, into: Samples): void {
    const { bytes, length } = this;
    let at = 0;
    const next = (): number => {
      let number = 0;
      for (let scale = 1; ; scale *= 128) {
        const byte = bytes[at++] as number;
        number += (byte & 127) * scale;
        if (byte < 128) return number;
      }
    };
    for (let timeMs = this.firstMs, intervalMs = 0, value = 0; at < length;) {
      const head = next();
      const kind = head % 4;
      intervalMs += unzigzag((head - kind) / 4);
      timeMs += intervalMs;
      if (timeMs > toMs) return;
      if (kind === kinds.difference) value += unzigzag(next());
      else if (kind === kinds.float) {
        for (let index = 0; index < 8; index++) floatBytes[index] = bytes[at++] as number;
        value = float[0] as number;
      }
      if (timeMs < fromMs) continue;
      if (kind === kinds.stale) into.staleMs.push(timeMs);
      else {
        into.timesMs.push(timeMs);
        into.values.push(value);
      }
    }
  }

  private write(number: number): void {
    let rest = number;
    for (; rest >= 128; rest = Math.floor(rest / 128)) this.bytes[this.length++] = 128 + (rest % 128);
    this.bytes[this.length++] = rest;
  }
}

/** True for a number that can be packed as a difference. */
export const isWhole = (value: SampleValue): boolean =>
  Number.isInteger(value) && Math.abs(value as number) < wholeMax && !Object.is(value, -0);
/** Maps whole numbers of both signs to those from zero up. `unzigzag` maps them back. */
export const zigzag = (number: number): number => (number < 0 ? -2 * number - 1 : 2 * number);
export const unzigzag = (number: number): number => (number % 2 === 1 ? -(number + 1) / 2 : number / 2);
