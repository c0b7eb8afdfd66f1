import { crc32c, decodeHex, SortedMap, toByteString } from '../../../base/index.ts';
import { createSha256 } from '../../../platform/index.ts';
import type { Contents } from '../commands.ts';
import type { KeyValue } from '../store.ts';
import { BackupError } from './bolt-format.ts';
import { openBolt } from './bolt-read.ts';
import { type Pause, checksumBytes, pacer, sliceBytes } from './pace.ts';
import { decodeKeyValue, decodeLease, decodeRevision } from './records.ts';

/** What `etcdctl snapshot status` shows, with its names. */
export interface BackupStatus {
  readonly hash: number;
  /** The revision of the last change in the file. */
  readonly revision: number;
  /** The entries of all buckets: also old states of keys, leases and etcd's own notes. */
  readonly totalKey: number;
  readonly totalSize: number;
}

/**
 * Reads a snapshot, or the file member/snap/db of etcd's data folder. Checks the checksum if there is one. The values
 * are parts of `file`. Throws BackupError.
 */
export async function readBackup(file: Uint8Array, pause: Pause): Promise<Contents> {
  const { buckets } = openBolt(file);
  if (hasChecksum(file)) await verifyChecksum(file, pause);
  const spend = pacer(pause);
  const items = new SortedMap<KeyValue>();
  const leases: Contents['leases'][number][] = [];
  let revision = 1;
  let hasKeys = false;
  for (const bucket of buckets) {
    const name = toByteString(bucket.name);
    hasKeys ||= name === 'key';
    for (const { key, value } of bucket.entries) {
      if (name === 'key') {
        const change = decodeRevision(key);
        const item = decodeKeyValue(value);
        revision = Math.max(revision, change.revision);
        if (change.isDeletion) items.delete(item.key);
        else items.set(item.key, item);
      } else if (name === 'lease') leases.push(decodeLease(value));
      else if (name === 'meta' && toByteString(key) === 'finishedCompactRev')
        revision = Math.max(revision, decodeRevision(value).revision);
      await spend(key.length + value.length);
    }
  }
  if (!hasKeys) throw new BackupError('this file is a bbolt database, but not a snapshot of etcd');
  return { revision, items: [...items.slices('')].flat(), leases };
}

/** Counts as etcdctl does, which does not look at the checksum. Throws BackupError. */
export function statusOfBackup(file: Uint8Array): BackupStatus {
  const { buckets, sizeBytes } = openBolt(file);
  const status = { hash: 0, revision: 0, totalKey: 0, totalSize: sizeBytes };
  const add = (bytes: Uint8Array) => {
    status.hash = crc32c(bytes, 0, bytes.length, status.hash);
  };
  for (const { name, entries } of buckets) {
    add(name);
    const isKeys = toByteString(name) === 'key';
    for (const { key, value, isBucket } of entries) {
      add(key);
      if (!isBucket) add(value);
      if (isKeys) status.revision = decodeRevision(key).revision;
      status.totalKey++;
    }
  }
  return status;
}

/** False for a file that was copied from etcd's data folder. etcd: hasChecksum in clientv3/snapshot. */
export const hasChecksum = (file: Uint8Array): boolean => file.length % 512 === checksumBytes;

/** The file without its checksum, as `etcdctl snapshot restore` puts it into member/snap/db. */
export const withoutChecksum = (file: Uint8Array): Uint8Array =>
  hasChecksum(file) ? file.subarray(0, -checksumBytes) : file;

/** Checks a file that has a checksum. Throws BackupError, whose `cause` is etcdctl's message. */
export async function verifyChecksum(file: Uint8Array, pause: Pause): Promise<void> {
  const pages = withoutChecksum(file);
  const digest = createSha256();
  for (let at = 0; at < pages.length; at += sliceBytes) {
    digest.add(pages.subarray(at, at + sliceBytes));
    await pause();
  }
  const expected = file.subarray(pages.length).join(' ');
  const got = decodeHex(digest.end()).join(' ');
  if (got !== expected)
    throw new BackupError('the snapshot is damaged: its checksum is wrong', {
      cause: `expected sha256 [${expected}], got [${got}]`,
    });
}
