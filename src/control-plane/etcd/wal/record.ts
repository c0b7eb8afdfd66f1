import { decodeText } from '../../../base/index.ts';
import { crc32 } from '../../../platform/index.ts';
import { decodeCommand } from '../machine/encoding.ts';
import type { Command } from '../commands.ts';

/*
 * Logs and snapshots are sequences of records. Numbers are big-endian:
 *   u32 MARKER | u32 payload length | u32 CRC-32 of the payload | u32 CRC-32 of the 12 bytes before | payload
 * A payload starts with its type (u8). The marker starts with a byte that never occurs in UTF-8 text, so that the next
 * record can be found after damaged bytes.
 */
export const marker = 0xff44524b;
const markerFirstByte = 0xff;
export const headerBytes = 16;
/** An old durable record has no count of notes. */
export const recordTypes = {
  change: 1,
  keyValue: 2,
  end: 3,
  oldDurable: 4,
  durable: 5,
  leasedKeyValue: 6,
  note: 7,
  allNotes: 8,
  parts: 9,
} as const;
export const operationTypes = { put: 1, delete: 2, leasedPut: 3 } as const;

/** What the log remembers besides keys. These commands make no revision, so they are counted on their own. */
export type Note = Extract<Command, { readonly type: 'grant' | 'revoke' | 'alarm' | 'compact' }>;

/** How far a store has come. */
export interface Position {
  readonly revision: number;
  readonly noteCount: number;
}

interface LoggedOperation {
  readonly key: string;
  /** Undefined: the key was deleted. */
  readonly value: Uint8Array | undefined;
  readonly lease: bigint | undefined;
}

export interface NoteRecord {
  readonly type: 'note';
  /** How many notes the store has written, with this one. */
  readonly noteCount: number;
  /** True if it is no new note, but the sum of all before. */
  readonly isWhole: boolean;
  readonly notes: readonly Note[];
}

export interface ChangeRecord {
  readonly type: 'change';
  readonly revision: number;
  readonly operations: readonly LoggedOperation[];
}

export interface KeyValueRecord {
  readonly type: 'key-value';
  readonly key: string;
  readonly value: Uint8Array;
  readonly createRevision: number;
  readonly modRevision: number;
  readonly version: number;
  readonly lease?: bigint;
}

/** The last record of a snapshot. Without it the snapshot is incomplete. */
export interface EndRecord {
  readonly type: 'end';
  readonly revision: number;
  readonly keyCount: number;
}

/**
 * Says that all writes up to a position were on disk when this record was written. If one of them can't be read, the
 * file is damaged. A later change that can't be read may just be a write that a crash interrupted.
 */
export interface DurableRecord extends Position {
  readonly type: 'durable';
}

export type LogRecord = ChangeRecord | KeyValueRecord | EndRecord | DurableRecord | NoteRecord;

/** Where a record's payload is in a file. */
export interface Frame {
  readonly start: number;
  readonly end: number;
}

/** The record at offset. Undefined if it is damaged or no record starts there. view shows the same bytes as file. */
export function frameAt(file: Uint8Array, view: DataView, offset: number): Frame | undefined {
  const start = offset + headerBytes;
  const end = endOfRecord(file, view, offset);
  if (end === undefined || end > file.length) return undefined;
  return crc32(file.subarray(start, end)) === view.getUint32(offset + 8) ? { start, end } : undefined;
}

/** Where the record at offset ends, as its header says. Undefined if no intact header stands there. */
export function endOfRecord(file: Uint8Array, view: DataView, offset: number): number | undefined {
  const start = offset + headerBytes;
  if (start > file.length || view.getUint32(offset) !== marker) return undefined;
  if (crc32(file.subarray(offset, offset + 12)) !== view.getUint32(offset + 12)) return undefined;
  return start + view.getUint32(offset + 4);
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
    const type = this.bytes[offset];
    switch (type) {
      case recordTypes.change:
        return this.change();
      case recordTypes.keyValue:
        return this.keyValue();
      case recordTypes.leasedKeyValue:
        return { ...this.keyValue(), lease: this.i64() };
      case recordTypes.end:
        return { type: 'end', revision: this.u48(), keyCount: this.u32() };
      case recordTypes.oldDurable:
      case recordTypes.durable:
        return { type: 'durable', revision: this.u48(), noteCount: type === recordTypes.durable ? this.u48() : 0 };
      case recordTypes.note:
      case recordTypes.allNotes: {
        const noteCount = this.u48();
        const notes = Array.from({ length: this.u32() }, () => decodeCommand(this.value()) as Note);
        return { type: 'note', noteCount, isWhole: type === recordTypes.allNotes, notes };
      }
      default:
        return undefined;
    }
  }

  private change(): ChangeRecord {
    const revision = this.u48();
    const count = this.u32();
    const operations: LoggedOperation[] = [];
    for (let index = 0; index < count; index++) {
      const type = this.bytes[this.offset++];
      const key = keyOf(this.value());
      const value = this.value();
      const lease = type === operationTypes.leasedPut ? this.i64() : undefined;
      operations.push({ key, value: type === operationTypes.delete ? undefined : value, lease });
    }
    return { type: 'change', revision, operations };
  }

  private keyValue(): KeyValueRecord {
    const createRevision = this.u48();
    const modRevision = this.u48();
    const version = this.u48();
    return { type: 'key-value', key: keyOf(this.value()), value: this.value(), createRevision, modRevision, version };
  }

  private i64(): bigint {
    this.offset += 8;
    return this.view.getBigInt64(this.offset - 8);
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

/** Each byte becomes one unit. Nearly all keys are ASCII, which a decoder reads faster. */
function keyOf(bytes: Uint8Array): string {
  const text = decodeText(bytes);
  if (text.length === bytes.length && !text.includes('\ufffd')) return text;
  return Array.from(bytes, (byte) => String.fromCharCode(byte)).join('');
}
