import { encodeText } from '../../../base/index.ts';
import { crc32 } from '../../../platform/index.ts';
import { encodeCommand } from '../machine/encoding.ts';
import type { Change, KeyValue } from '../store.ts';
import { headerBytes, marker, type NoteRecord, operationTypes, type Position, recordTypes } from './record.ts';

const durableBytes = headerBytes + 13;
const bufferBytesInitial = 64 * 1024;
/** A buffer that has grown beyond this is not kept for the next records. */
const bufferBytesKept = 1024 * 1024;

/** Encodes records into one buffer, which is reused after clear(). */
export class RecordWriter {
  private buffer: Uint8Array;
  private view: DataView;
  private offset = 0;

  constructor(bufferBytes = bufferBytesInitial) {
    this.buffer = new Uint8Array(bufferBytes);
    this.view = new DataView(this.buffer.buffer);
  }

  get lengthBytes(): number {
    return this.offset;
  }

  /** Everything since the last clear(). Valid until the next call of any method. */
  bytes(): Uint8Array {
    return this.buffer.subarray(0, this.offset);
  }

  clear(): void {
    this.offset = 0;
    if (this.buffer.length <= bufferBytesKept) return;
    this.buffer = new Uint8Array(bufferBytesInitial);
    this.view = new DataView(this.buffer.buffer);
  }

  change({ revision, events }: Change): void {
    const start = this.begin(recordTypes.change);
    this.u48(revision);
    this.u32(events.length);
    for (const { type, key, keyValue } of events) {
      const lease = type === 'put' ? keyValue.lease : undefined;
      this.u8(lease === undefined ? operationTypes[type] : operationTypes.leasedPut);
      this.key(key);
      if (type === 'put') this.value(keyValue.value.bytes());
      else this.u32(0);
      if (lease !== undefined) this.i64(lease);
    }
    this.finish(start);
  }

  keyValue({ key, value, createRevision, modRevision, version, lease }: KeyValue): void {
    const start = this.begin(lease === undefined ? recordTypes.keyValue : recordTypes.leasedKeyValue);
    this.u48(createRevision);
    this.u48(modRevision);
    this.u48(version);
    this.key(key);
    this.value(value.bytes());
    if (lease !== undefined) this.i64(lease);
    this.finish(start);
  }

  end(revision: number, keyCount: number): void {
    const start = this.begin(recordTypes.end);
    this.u48(revision);
    this.u32(keyCount);
    this.finish(start);
  }

  note({ noteCount, isWhole, notes }: NoteRecord): void {
    const start = this.begin(isWhole ? recordTypes.allNotes : recordTypes.note);
    this.u48(noteCount);
    this.u32(notes.length);
    for (const note of notes) this.value(encodeCommand(note));
    this.finish(start);
  }

  durable({ revision, noteCount }: Position): void {
    const start = this.begin(recordTypes.durable);
    this.u48(revision);
    this.u48(noteCount);
    this.finish(start);
  }

  /** A record that only its writer understands: each part follows its length (u32). */
  parts(parts: readonly Uint8Array[]): void {
    const start = this.begin(recordTypes.parts);
    for (const part of parts) this.value(part);
    this.finish(start);
  }

  /** Leaves room at the beginning for the record that firstDurable writes later. */
  reserveDurable(): void {
    this.need(durableBytes);
    this.offset += durableBytes;
  }

  /** Writes a durable record into the room that reserveDurable left. Returns false if no record follows it. */
  firstDurable(position: Position): boolean {
    const end = this.offset;
    this.offset = 0;
    this.durable(position);
    this.offset = end;
    return end > durableBytes;
  }

  private begin(type: number): number {
    const start = this.offset;
    this.need(headerBytes + 1);
    this.offset += headerBytes;
    this.buffer[this.offset++] = type;
    return start;
  }

  private finish(start: number): void {
    const payload = start + headerBytes;
    this.view.setUint32(start, marker);
    this.view.setUint32(start + 4, this.offset - payload);
    this.view.setUint32(start + 8, crc32(this.buffer.subarray(payload, this.offset)));
    this.view.setUint32(start + 12, crc32(this.buffer.subarray(start, start + 12)));
  }

  private u8(value: number): void {
    this.need(1);
    this.buffer[this.offset++] = value;
  }

  private i64(value: bigint): void {
    this.need(8);
    this.view.setBigInt64(this.offset, value);
    this.offset += 8;
  }

  private u32(value: number): void {
    this.need(4);
    this.view.setUint32(this.offset, value);
    this.offset += 4;
  }

  private u48(value: number): void {
    this.need(6);
    this.view.setUint16(this.offset, Math.floor(value / 2 ** 32));
    this.view.setUint32(this.offset + 2, value >>> 0);
    this.offset += 6;
  }

  private value(bytes: Uint8Array): void {
    this.u32(bytes.length);
    this.need(bytes.length);
    this.buffer.set(bytes, this.offset);
    this.offset += bytes.length;
  }

  /** A key is a string of bytes. Other text is written as UTF-8, and comes back as these bytes. */
  private key(text: string): void {
    this.need(4 + text.length);
    const start = this.offset + 4;
    for (let index = 0; index < text.length; index++) {
      const unit = text.charCodeAt(index);
      if (unit > 0xff) return this.value(encodeText(text));
      this.buffer[start + index] = unit;
    }
    this.u32(text.length);
    this.offset += text.length;
  }

  private need(bytes: number): void {
    if (this.offset + bytes <= this.buffer.length) return;
    const larger = new Uint8Array(Math.max(2 * this.buffer.length, this.offset + bytes));
    larger.set(this.buffer.subarray(0, this.offset));
    this.buffer = larger;
    this.view = new DataView(larger.buffer);
  }
}
