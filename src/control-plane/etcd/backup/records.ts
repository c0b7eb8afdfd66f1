import { BinaryReader, BinaryWriter, WireType } from '@bufbuild/protobuf/wire';
import { fromByteString, toByteString } from '../../../base/index.ts';
import type { Contents } from '../commands.ts';
import type { KeyValue } from '../store.ts';
import { BackupError, type Entry, viewOf } from './bolt-format.ts';

/* What etcd keeps in its buckets. etcd: mvcc/revision.go, mvccpb/kv.proto, leasepb/lease.proto. */

type Lease = Contents['leases'][number];

const revisionBytes = 17;

/** A revision, `_`, and the number of a change within that revision. The bytes sort as the numbers do. */
export function encodeRevision(revision: number, change = 0): Uint8Array {
  const bytes = new Uint8Array(revisionBytes);
  const view = viewOf(bytes);
  view.setBigUint64(0, BigInt(revision));
  bytes[8] = 0x5f;
  view.setUint32(13, change);
  return bytes;
}

/** Reads a revision. A `t` behind it marks a deletion. */
export function decodeRevision(bytes: Uint8Array): { revision: number; isDeletion: boolean } {
  const revision = bytes.length < revisionBytes ? Number.NaN : Number(viewOf(bytes).getBigUint64(0));
  if (!Number.isSafeInteger(revision)) throw new BackupError('the snapshot is damaged: a revision is not a number');
  return { revision, isDeletion: bytes[revisionBytes] === 0x74 };
}

/** A value of the bucket `key`. */
export function encodeKeyValue(item: KeyValue): Uint8Array {
  const writer = new BinaryWriter();
  writer.tag(1, WireType.LengthDelimited).bytes(fromByteString(item.key));
  for (const [index, number] of [item.createRevision, item.modRevision, item.version].entries())
    writer.tag(2 + index, WireType.Varint).int64(number);
  writer.tag(5, WireType.LengthDelimited).bytes(item.value.bytes());
  if (item.lease !== undefined) writer.tag(6, WireType.Varint).int64(item.lease);
  return writer.finish();
}

/** The value of the result is a part of `bytes`, not a copy. */
export function decodeKeyValue(bytes: Uint8Array): KeyValue {
  const { numbers, strings } = fieldsOf(bytes);
  const value = strings[5] ?? new Uint8Array(0);
  return {
    key: toByteString(strings[1] ?? new Uint8Array(0)),
    value: { object: undefined, bytes: () => value },
    createRevision: Number(numbers[2] ?? 0),
    modRevision: Number(numbers[3] ?? 0),
    version: Number(numbers[4] ?? 0),
    ...(numbers[6] ? { lease: numbers[6] } : {}),
  };
}

/** An entry of the bucket `lease`. */
export function encodeLease(lease: Lease): Entry {
  const key = new Uint8Array(8);
  viewOf(key).setBigInt64(0, lease.id);
  const writer = new BinaryWriter().tag(1, WireType.Varint).int64(lease.id);
  return { key, value: writer.tag(2, WireType.Varint).int64(lease.ttlSeconds).finish() };
}

/** Reads a value of the bucket `lease`. */
export function decodeLease(bytes: Uint8Array): Lease {
  const { numbers } = fieldsOf(bytes);
  return { id: numbers[1] ?? 0n, ttlSeconds: Number(numbers[2] ?? 0) };
}

/** The fields of a protobuf message, by their numbers. */
function fieldsOf(bytes: Uint8Array) {
  const numbers: Record<number, bigint> = {};
  const strings: Record<number, Uint8Array> = {};
  try {
    for (const reader = new BinaryReader(bytes); reader.pos < reader.len;) {
      const [field, type] = reader.tag();
      if (type === WireType.Varint) numbers[field] = BigInt(reader.int64());
      else if (type === WireType.LengthDelimited) strings[field] = reader.bytes();
      else reader.skip(type, field);
    }
  } catch {
    throw new BackupError("the snapshot is damaged: a record can't be read");
  }
  return { numbers, strings };
}
