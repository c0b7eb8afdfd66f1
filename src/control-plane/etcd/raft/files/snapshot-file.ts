import type { Disk } from '../../../../platform/index.ts';
import type { Contents, ReviveValue } from '../../commands.ts';
import type { KeyValue } from '../../store.ts';
import { RecordWriter } from '../../wal/record-writer.ts';
import type { Snapshot } from '../core/index.ts';
import type { LazyContents } from '../keys.ts';
import { damaged, decodeRecords, encodeRecord } from './records.ts';

export const snapshotName = 'snapshot';
/** About so many bytes are encoded at once, which takes less than a millisecond. */
const sliceBytes = 128 * 1024;
/** About what a key needs besides its name and its value. */
const keyBytes = 64;

/** The base of a member's folder. Its snapshot's data are Contents, or LazyContents for writing. */
export interface SnapshotFile {
  /** Whose folder it is. */
  readonly id: string;
  /** The number of the first log file that belongs to this snapshot. Older ones don't count. */
  readonly firstLog: number;
  readonly snapshot: Snapshot;
}

/** The first record. Each of the others has a slice of the keys, and the last one has none. */
interface Head extends Omit<SnapshotFile, 'snapshot'> {
  readonly position: Omit<Snapshot, 'data'>;
  readonly contents: Omit<Contents, 'items' | 'leases'>;
  readonly leases: readonly (readonly [id: string, ttlSeconds: number])[];
}
type Row = readonly [key: string, createRevision: number, modRevision: number, version: number, lease: string | null];

/** Replaces the file in one step, and resolves with its length. `pause` runs between slices, and may throw. */
export async function writeSnapshotFile(disk: Disk, file: SnapshotFile, pause?: () => Promise<void>): Promise<number> {
  let lengthBytes = 0;
  const slices = async function* () {
    for (const slice of encodeSlices(new RecordWriter(), file)) {
      if (lengthBytes >= sliceBytes) await pause?.();
      lengthBytes += slice.length;
      yield slice;
    }
  };
  await disk.writeAtomic(snapshotName, slices());
  return lengthBytes;
}

/** Throws StoreError corrupt unless every byte is right. */
export function decodeSnapshotFile(member: string, bytes: Uint8Array, revive: ReviveValue): SnapshotFile {
  const { records, end } = decodeRecords<unknown>(bytes);
  const head = records[0]?.head as Head | undefined;
  const items = records.slice(1).flatMap(({ head: rows, values }) =>
    (rows as Row[]).map(([key, createRevision, modRevision, version, lease], index): KeyValue => {
      const item = {
        key,
        value: revive(values[index] as Uint8Array, modRevision),
        createRevision,
        modRevision,
        version,
      };
      return lease === null ? item : { ...item, lease: BigInt(lease) };
    }),
  );
  const isWhole = end === bytes.length && records.length > 1 && records.at(-1)?.values.length === 0;
  if (head === undefined || !isWhole) throw damaged(member, snapshotName, end);
  const leases = head.leases.map(([id, ttlSeconds]) => ({ id: BigInt(id), ttlSeconds }));
  const data: Contents = { ...head.contents, items, leases };
  return { id: head.id, firstLog: head.firstLog, snapshot: { ...head.position, data } };
}

function* encodeSlices(writer: RecordWriter, { id, firstLog, snapshot }: SnapshotFile): Generator<Uint8Array> {
  const { data, ...position } = snapshot;
  const { items, leases, ...contents } = data as LazyContents;
  const leaseRows = leases.map((lease) => [String(lease.id), lease.ttlSeconds] as const);
  const head: Head = { id, firstLog, position, contents, leases: leaseRows };
  yield encodeRecord(writer, { head, values: [] });
  let slice = newSlice();
  for (const { key, value, createRevision, modRevision, version, lease } of items) {
    slice.head.push([key, createRevision, modRevision, version, lease === undefined ? null : String(lease)]);
    slice.values.push(value.bytes());
    slice.bytes += keyBytes + key.length + value.bytes().length;
    if (slice.bytes < sliceBytes) continue;
    yield encodeRecord(writer, slice);
    slice = newSlice();
  }
  if (slice.bytes > 0) yield encodeRecord(writer, slice);
  yield encodeRecord(writer, newSlice());
}

const newSlice = () => ({ head: [] as Row[], values: [] as Uint8Array[], bytes: 0 });
