import type { Clock, Disk } from '../../../platform/index.ts';
import type { ReviveValue } from '../commands.ts';
import { Mvcc } from '../mvcc/mvcc.ts';
import type { StoreFile } from '../wal/file-names.ts';
import { replay, restore } from '../wal/replay.ts';
import { readPastFile } from './compressed.ts';

/** Reading goes on for so long before other work may run. */
const turnMs = 4;

/** A file of the store, and the disk that has it now. */
export interface PlacedFile extends StoreFile {
  readonly disk: Disk;
}

/** A snapshot (or the empty beginning) with the logs after it, up to the next snapshot. */
export interface Segment {
  readonly snapshot: PlacedFile | undefined;
  readonly logs: readonly PlacedFile[];
}

/** The segment that has a revision. Undefined if no file goes back that far. Files must be in the order of revisions. */
export function segmentOf(files: readonly PlacedFile[], revision: number): Segment | undefined {
  const snapshots = files.filter(({ kind }) => kind === 'snapshot');
  const snapshot = snapshots.findLast((file) => file.revision <= revision);
  const start = snapshot?.revision ?? firstRevision;
  const end = snapshots.find((file) => file.revision > start)?.revision ?? Number.POSITIVE_INFINITY;
  const logs = files.filter((file) => file.kind === 'log' && file.revision >= start && file.revision < end);
  return snapshot === undefined && logs[0]?.revision !== firstRevision ? undefined : { snapshot, logs };
}

/** The revision of an empty store. Its first log starts here, without a snapshot. */
export const firstRevision = 1;

/**
 * How many of the oldest files have to go, so that the others have at most bytesMax bytes. Whole segments go, because a
 * log can't be read without the snapshot before it.
 */
export function countToRemove(
  files: readonly Pick<StoreFile, 'kind' | 'revision'>[],
  sizes: readonly number[],
  bytesMax: number,
): number {
  let bytes = sizes.reduce((sum, size) => sum + size, 0);
  for (const [index, { kind, revision }] of files.entries()) {
    if ((kind === 'snapshot' || revision === firstRevision) && bytes <= bytesMax) return index;
    bytes -= sizes[index] ?? 0;
  }
  return files.length;
}

/** A file that ends too early: it is damaged, or it is gone. */
export interface Broken {
  readonly file: PlacedFile;
  /** Undefined if the file does not exist any more. */
  readonly bytes: Uint8Array | undefined;
}

/**
 * Reads a segment with all of its revisions, but only the keys that the past keeps, in short turns. The last log may still be written to, so the result ends
 * with what it has now.
 */
export async function readSegment(
  { snapshot, logs }: Segment,
  endRevision: number | undefined,
  isKept: (key: string) => boolean,
  revive: ReviveValue,
  clock: Clock,
): Promise<Mvcc | Broken> {
  let turnStartMs = clock.elapsedMs();
  const pause = async () => {
    await clock.sleep(0);
    turnStartMs = clock.elapsedMs();
  };
  const mvcc = snapshot === undefined ? new Mvcc() : new Mvcc(snapshot.revision, snapshot.revision);
  if (snapshot !== undefined) {
    const bytes = await snapshot.disk.read(snapshot.name);
    if (bytes === undefined) return { file: snapshot, bytes };
    let keyCount = 0;
    let wantedCount: number | undefined;
    for (const entry of readPastFile(bytes, snapshot.format)) {
      if (entry.type === 'gap') continue;
      const { record } = entry;
      if (record.type === 'end') wantedCount = record.keyCount;
      else if (record.type === 'key-value') {
        if (isKept(record.key)) restore(record, mvcc, revive);
        keyCount++;
      }
      if (clock.elapsedMs() - turnStartMs > turnMs) await pause();
    }
    if (keyCount !== wantedCount) return { file: snapshot, bytes };
  }
  for (const [index, log] of logs.entries()) {
    const untilRevision = logs[index + 1]?.revision ?? endRevision;
    const bytes = await log.disk.read(log.name);
    if (bytes === undefined) return { file: log, bytes };
    for (const entry of readPastFile(bytes, log.format)) {
      if (entry.type === 'gap' || entry.record.type !== 'change') continue;
      const { record } = entry;
      if (record.revision !== mvcc.revision + 1) continue; // an interrupted write, or one that was read already
      if (untilRevision !== undefined && record.revision > untilRevision) break;
      const operations = record.operations.filter(({ key }) => isKept(key));
      replay({ ...record, operations }, mvcc, revive);
      if (clock.elapsedMs() - turnStartMs > turnMs) await pause();
    }
    if (untilRevision !== undefined && mvcc.revision < untilRevision) return { file: log, bytes };
  }
  return mvcc;
}
