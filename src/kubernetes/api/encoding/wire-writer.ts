import { encodeText } from '../../../base/index.ts';
import { bigintOfDigits } from '../../../formats/index.ts';

const bytesMin = 1024;
/** Longer texts are encoded with TextEncoder. For shorter ones, a loop is faster. */
const loopLengthMax = 96;

/**
 * Writes a message from its end to its start, like gogo's MarshalToSizedBuffer. Each method adds its bytes in front of
 * the existing ones. So the length of a part is known when it must be written, and no bytes need to be moved.
 */
export class WireWriter {
  private buffer = new Uint8Array(bytesMin);
  private start = bytesMin;

  /** The number of bytes so far. */
  get length(): number {
    return this.buffer.length - this.start;
  }

  /** Returns a copy of all bytes and empties the writer. */
  take(): Uint8Array {
    const bytes = this.buffer.slice(this.start);
    this.start = this.buffer.length;
    return bytes;
  }

  /** Writes a whole number. A negative number needs ten bytes (two's complement with 64 bits). */
  varint(value: number): void {
    if (value < 0 || value > Number.MAX_SAFE_INTEGER) {
      this.bigVarint(BigInt.asUintN(64, bigintOfDigits(Math.trunc(value))));
      return;
    }
    if (value < 0x80) {
      this.reserve(1);
      this.buffer[--this.start] = value;
      return;
    }
    let length = 1;
    for (let rest = value; rest >= 0x80; rest = Math.floor(rest / 0x80)) length++;
    this.reserve(length);
    this.start -= length;
    let rest = value;
    let at = this.start;
    for (; rest >= 0x80; rest = Math.floor(rest / 0x80)) this.buffer[at++] = (rest % 0x80) | 0x80;
    this.buffer[at] = rest;
  }

  private bigVarint(value: bigint): void {
    const bytes: number[] = [];
    let rest = value;
    for (; rest >= 0x80n; rest >>= 7n) bytes.push(Number(rest & 0x7fn) | 0x80);
    bytes.push(Number(rest));
    this.bytes(Uint8Array.from(bytes));
  }

  bytes(bytes: Uint8Array): void {
    this.reserve(bytes.length);
    this.start -= bytes.length;
    this.buffer.set(bytes, this.start);
  }

  /** Writes a text in UTF-8, without its length. */
  text(text: string): void {
    const { length } = text;
    if (length > loopLengthMax) {
      this.bytes(encodeText(text));
      return;
    }
    this.reserve(length);
    const from = this.start - length;
    for (let index = 0; index < length; index++) {
      const code = text.charCodeAt(index);
      if (code >= 0x80) {
        this.bytes(encodeText(text));
        return;
      }
      this.buffer[from + index] = code;
    }
    this.start = from;
  }

  /** Writes eight bytes, the lowest first. */
  double(value: number): void {
    const bytes = new Uint8Array(8);
    new DataView(bytes.buffer).setFloat64(0, value, true);
    this.bytes(bytes);
  }

  /** Writes the tag of a field. Call it after writing the value. */
  tag(number: number, type: 0 | 1 | 2): void {
    this.varint(number * 8 + type);
  }

  /** Writes length and tag of a field. `before` is the writer's length before the field's content was written. */
  close(number: number, before: number): void {
    this.varint(this.length - before);
    this.tag(number, 2);
  }

  private reserve(count: number): void {
    if (count <= this.start) return;
    const written = this.length;
    const grown = new Uint8Array(Math.max(this.buffer.length * 2, written + count));
    grown.set(this.buffer.subarray(this.start), grown.length - written);
    this.start = grown.length - written;
    this.buffer = grown;
  }
}
