import { addTo, concatBytes, decodeHex, fromByteString } from '../../../base/index.ts';
import { createSha256 } from '../../../platform/index.ts';
import type { Contents } from '../commands.ts';
import type { KeyValue } from '../store.ts';
import type { Entry } from './bolt-format.ts';
import { type Bucket, firstPages, treePages } from './bolt-write.ts';
import { type Pause, checksumBytes, pacer, sliceBytes } from './pace.ts';
import { encodeKeyValue, encodeLease, encodeRevision } from './records.ts';

/** A snapshot file that is made while it is read. */
export interface BackupFile {
  /** With the checksum. */
  readonly lengthBytes: number;
  /** The last chunk is the checksum alone, as etcd sends it. */
  readonly chunks: AsyncIterable<Uint8Array>;
}

/** Writes contents as `etcdctl snapshot save` does: a bbolt file and its SHA-256. Only one chunk is in memory. */
export async function writeBackup(contents: Contents, pause: Pause): Promise<BackupFile> {
  const spend = pacer(pause);
  const buckets = await bucketsOf(contents, spend);
  // The first pages say where the tree ends. So a first run makes the tree only to measure it.
  const measuring = treePages(buckets);
  let lengthBytes = checksumBytes;
  let step = measuring.next();
  for (; !step.done; step = measuring.next()) {
    lengthBytes += step.value.length;
    await spend(step.value.length);
  }
  const start = concatBytes(firstPages(step.value));

  async function* chunks() {
    const digest = createSha256();
    for (const chunk of joined(start, treePages(buckets))) {
      digest.add(chunk);
      yield chunk;
      await spend(chunk.length);
    }
    yield decodeHex(digest.end());
  }
  return { lengthBytes: lengthBytes + start.length, chunks: chunks() };
}

/** Joins pages to chunks of about one slice. */
function* joined(start: Uint8Array, pages: Iterable<Uint8Array>): Generator<Uint8Array> {
  let parts = [start];
  let length = start.length;
  for (const page of pages) {
    if (length >= sliceBytes) {
      yield concatBytes(parts);
      [parts, length] = [[], 0];
    }
    parts.push(page);
    length += page.length;
  }
  yield concatBytes(parts);
}

async function bucketsOf(contents: Contents, spend: ReturnType<typeof pacer>): Promise<Bucket[]> {
  const byRevision = new Map<number, KeyValue[]>();
  for (const item of contents.items) {
    addTo(byRevision, item.modRevision, item);
    await spend(item.key.length);
  }
  const revisions = Float64Array.from(byRevision.keys()).sort();
  function* keys(): Generator<Entry> {
    for (const revision of revisions)
      for (const [change, item] of (byRevision.get(revision) ?? []).entries())
        yield { key: encodeRevision(revision, change), value: encodeKeyValue(item) };
  }
  const unsigned = (id: bigint) => BigInt.asUintN(64, id);
  const leases = [...contents.leases].sort((one, other) => (unsigned(one.id) < unsigned(other.id) ? -1 : 1));
  // There is no history, so the file counts as compacted. This also keeps a revision that is higher than any key's.
  const meta = [
    { key: fromByteString('consistent_index'), value: new Uint8Array(8) },
    { key: fromByteString('finishedCompactRev'), value: encodeRevision(contents.revision) },
    { key: fromByteString('scheduledCompactRev'), value: encodeRevision(contents.revision) },
  ];
  const filled: Record<string, () => Iterable<Entry>> = {
    key: keys,
    lease: () => leases.map(encodeLease),
    meta: () => meta,
  };
  return 'alarm auth authRoles authUsers cluster key lease members members_removed meta'
    .split(' ')
    .map((name) => ({ name: fromByteString(name), entries: filled[name] ?? (() => []) }));
}
