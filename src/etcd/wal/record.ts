import { type Checksum, crc32, decodeText, encodeText } from '../../base/index.ts';
import type { Change, KeyValue } from '../store.ts';

/*
 * Logs and snapshots are sequences of records. Numbers are big-endian:
 *   u32 MARKER | u32 payload length | u32 CRC-32 of the payload | u32 CRC-32 of the 12 bytes before | payload
 * A payload starts with its type (u8). The marker starts with a byte that never occurs in UTF-8 text, so that the next
 * record can be found after damaged bytes.
 */
const marker = 0xff44524b;
const markerFirstByte = 0xff;
const headerBytes = 16;
const typeChange = 1;
const typeKeyValue = 2;
const typeEnd = 3;
const typeDurable = 4;
const durableBytes = headerBytes + 7;
const operationPut = 1;
const operationDelete = 2;
const bufferBytesInitial = 64 * 1024;
/** A buffer that has grown beyond this is not kept for the next records. */
const bufferBytesKept = 1024 * 1024;

export interface ChangeRecord {
  readonly type: 'change';
  readonly revision: number;
  /** value undefined: the key was deleted. */
  readonly operations: readonly { readonly key: string; readonly value: Uint8Array | undefined }[];
}

export interface KeyValueRecord {
  readonly type: 'key-value';
  readonly key: string;
  readonly value: Uint8Array;
  readonly createRevision: number;
  readonly modRevision: number;
  readonly version: number;
}

/** The last record of a snapshot. Without it the snapshot is incomplete. */
export interface EndRecord {
  readonly type: 'end';
  readonly revision: number;
  readonly keyCount: number;
}

/**
 * Says that all changes up to a revision were on disk when this record was written. If one of them can't be read, the
 * file is damaged. A later change that can't be read may just be a write that a crash interrupted.
 */
export interface DurableRecord {
  readonly type: 'durable';
  readonly revision: number;
}

export type LogRecord = ChangeRecord | KeyValueRecord | EndRecord | DurableRecord;

/** Where a record's payload is in a file. */
export interface Frame {
  readonly start: number;
  readonly end: number;
}

/** The record at offset. Undefined if it is damaged or no record starts there. view shows the same bytes as file. */
export function frameAt(file: Uint8Array, view: DataView, offset: number, checksum: Checksum): Frame | undefined {
  const start = offset + headerBytes;
  if (start > file.length || view.getUint32(offset) !== marker) return undefined;
  const end = start + view.getUint32(offset + 4);
  if (end > file.length || crc32(file, offset, offset + 12) !== view.getUint32(offset + 12)) return undefined;
  return checksum(file.subarray(start, end)) === view.getUint32(offset + 8) ? { start, end } : undefined;
}

/** The first position from offset on where a record may start, or -1. */
export function possibleStart(file: Uint8Array, offset: number): number {
  return file.indexOf(markerFirstByte, offset);
}

/** Reads payloads with a correct checksum. */
export class PayloadReader {
  private readonly bytes: Uint8Array;
  private readonly view: DataView;
  private offset = 0;

  constructor(bytes: Uint8Array) {
    this.bytes = bytes;
    this.view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  }

  /** Reads the payload at offset and ignores skippedBytes after its type. Undefined if the type is unknown. */
  read(offset: number, skippedBytes: number): LogRecord | undefined {
    this.offset = offset + 1 + skippedBytes;
    switch (this.bytes[offset]) {
      case typeChange:
        return this.change();
      case typeKeyValue: {
        const createRevision = this.u48();
        const modRevision = this.u48();
        const version = this.u48();
        const key = decodeText(this.value());
        return { type: 'key-value', key, value: this.value(), createRevision, modRevision, version };
      }
      case typeEnd:
        return { type: 'end', revision: this.u48(), keyCount: this.u32() };
      case typeDurable:
        return { type: 'durable', revision: this.u48() };
      default:
        return undefined;
    }
  }

  private change(): ChangeRecord {
    const revision = this.u48();
    const count = this.u32();
    const operations: { key: string; value: Uint8Array | undefined }[] = [];
    for (let index = 0; index < count; index++) {
      const isPut = this.bytes[this.offset++] === operationPut;
      const key = decodeText(this.value());
      const value = this.value();
      operations.push({ key, value: isPut ? value : undefined });
    }
    return { type: 'change', revision, operations };
  }

  private u32(): number {
    this.offset += 4;
    return this.view.getUint32(this.offset - 4);
  }

  private u48(): number {
    const high = this.view.getUint16(this.offset);
    const low = this.view.getUint32(this.offset + 2);
    this.offset += 6;
    return high === 0 ? low : high * 2 ** 32 + low; // small ones stay integers for V8
  }

  private value(): Uint8Array {
    const length = this.u32();
    this.offset += length;
    return this.bytes.subarray(this.offset - length, this.offset);
  }
}

/** Encodes records into one buffer, which is reused after clear(). */
export class RecordWriter {
  private readonly checksum: Checksum;
  private buffer: Uint8Array;
  private view: DataView;
  private offset = 0;

  constructor(checksum: Checksum, bufferBytes = bufferBytesInitial) {
    this.checksum = checksum;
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
    const start = this.begin(typeChange);
    this.u48(revision);
    this.u32(events.length);
    for (const event of events) {
      this.need(1);
      this.buffer[this.offset++] = event.type === 'put' ? operationPut : operationDelete;
      this.text(event.key);
      if (event.type === 'put') this.value(event.keyValue.value.bytes());
      else this.u32(0);
    }
    this.finish(start);
  }

  keyValue({ key, value, createRevision, modRevision, version }: KeyValue): void {
    const start = this.begin(typeKeyValue);
    this.u48(createRevision);
    this.u48(modRevision);
    this.u48(version);
    this.text(key);
    this.value(value.bytes());
    this.finish(start);
  }

  end(revision: number, keyCount: number): void {
    const start = this.begin(typeEnd);
    this.u48(revision);
    this.u32(keyCount);
    this.finish(start);
  }

  durable(revision: number): void {
    const start = this.begin(typeDurable);
    this.u48(revision);
    this.finish(start);
  }

  /** Leaves room at the beginning for the record that firstDurable writes later. */
  reserveDurable(): void {
    this.need(durableBytes);
    this.offset += durableBytes;
  }

  /** Writes a durable record into the room that reserveDurable left. */
  firstDurable(revision: number): void {
    const end = this.offset;
    this.offset = 0;
    this.durable(revision);
    this.offset = end;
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
    this.view.setUint32(start + 8, this.checksum(this.buffer.subarray(payload, this.offset)));
    this.view.setUint32(start + 12, crc32(this.buffer, start, start + 12));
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

  /** Nearly all keys are ASCII, which is quicker to write without an encoder. */
  private text(text: string): void {
    this.need(4 + text.length);
    const start = this.offset + 4;
    for (let index = 0; index < text.length; index++) {
      const unit = text.charCodeAt(index);
      if (unit > 0x7f) return this.value(encodeText(text));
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
