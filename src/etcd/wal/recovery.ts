import { assert } from '../../base/index.ts';
import type { Disk } from '../../world/index.ts';
import type { ReviveValue } from '../commands.ts';
import { deleteEvent, Mvcc, putEvent } from '../mvcc/mvcc.ts';
import type { StoreEvent } from '../store.ts';
import { isUnfinished, logName, snapshotName, type StoreFile, storeFiles } from './file-names.ts';
import { readLastRevision } from './last-revision.ts';
import { type FileEntry, readFile } from './read-file.ts';
import type { ChangeRecord, KeyValueRecord } from './record.ts';

/** Acknowledged data that can't be read any more. */
export interface Damage {
  readonly file: string;
  /** The first damaged byte. Undefined if the file is missing. */
  readonly offset: number | undefined;
  readonly unit: 'object' | 'write';
  /** How many units are lost. Undefined if this is unknown. */
  readonly lost: number | undefined;
  /** The keys that could be read in the damaged bytes. */
  readonly keys?: readonly string[];
}

export interface Recovered {
  /** All that could be read. */
  readonly mvcc: Mvcc;
  readonly damages: readonly Damage[];
  /** The log file to continue. Undefined if its end is damaged or it has the first format. */
  readonly log: string | undefined;
  /** Length of the newest snapshot, and of the logs after it. */
  readonly snapshotBytes: number;
  readonly logBytes: number;
  /** The files that were read. */
  readonly files: readonly string[];
  /** Files that a newer snapshot has replaced, and unfinished files. */
  readonly obsolete: readonly string[];
}

/** What stands in a file. */
interface ReadFile extends StoreFile {
  readonly entries: Iterable<FileEntry>;
  readonly bytes: number;
}

/**
 * Reads the newest snapshot and the logs after it. Drops a write that a crash interrupted, because it was never
 * acknowledged. Reports everything else that can't be read in `damages`, and still reads what comes after it. If
 * hadData is true, an empty store is damaged too.
 */
export async function recover(disk: Disk, revive: ReviveValue, hadData = false): Promise<Recovered> {
  const lastRevision = await readLastRevision(disk);
  const names = await disk.list('');
  const snapshots = storeFiles(names, 'snapshot');
  const snapshot = snapshots.at(-1);
  const allLogs = storeFiles(names, 'log');
  /** A log is not needed if the next log starts at or before the snapshot. */
  const isOld = (_: StoreFile, index: number) =>
    (allLogs[index + 1]?.revision ?? Number.POSITIVE_INFINITY) <= (snapshot?.revision ?? 0);
  const logs = allLogs.filter((file, index) => !isOld(file, index));
  const damages: Damage[] = [];
  const read = async (file: StoreFile): Promise<ReadFile> => {
    const bytes = (await disk.read(file.name)) ?? new Uint8Array();
    return { ...file, entries: readFile(bytes, file.format, disk.crc32), bytes: bytes.length };
  };

  let mvcc = new Mvcc();
  let snapshotBytes = 0;
  if (snapshot !== undefined) {
    const file = await read(snapshot);
    snapshotBytes = file.bytes;
    mvcc = new Mvcc(snapshot.revision, snapshot.revision);
    const damage = loadSnapshot(file, mvcc, revive);
    if (damage !== undefined) damages.push(damage);
    // The log that continues a snapshot is always created before the snapshot.
    const next = logName(snapshot.revision);
    if (snapshot.format === 2 && !names.includes(next))
      damages.push({ file: next, offset: undefined, unit: 'write', lost: undefined });
  }
  const start = logs[0]?.revision ?? 0;
  if (start > mvcc.revision) {
    damages.push({ file: snapshotName(start), offset: undefined, unit: 'object', lost: undefined });
    mvcc.skipTo(start);
  }
  let logBytes = 0;
  let isWhole = true;
  for (const [index, log] of logs.entries()) {
    const file = await read(log);
    logBytes += file.bytes;
    const replayed = replayLog(file, logs[index + 1]?.revision, lastRevision, mvcc, revive);
    damages.push(...replayed.damages);
    isWhole = replayed.isWhole;
  }
  const last = logs.at(-1);
  if (mvcc.revision < lastRevision || (hadData && mvcc.revision === 1)) {
    const file = last?.name ?? logName(mvcc.revision);
    if (!damages.some((damage) => damage.file === file))
      damages.push({ file, offset: last && 0, unit: 'write', lost: undefined });
    if (mvcc.revision < lastRevision) mvcc.skipTo(lastRevision);
  }
  return {
    mvcc,
    damages,
    log: last?.format === 2 && isWhole ? last.name : undefined,
    snapshotBytes,
    logBytes,
    files: [...snapshots.slice(-1), ...logs].map(({ name }) => name),
    obsolete: [...snapshots.slice(0, -1), ...allLogs.filter(isOld)]
      .map(({ name }) => name)
      .concat(names.filter(isUnfinished)),
  };
}

function loadSnapshot(file: ReadFile, mvcc: Mvcc, revive: ReviveValue): Damage | undefined {
  let keyCount = 0;
  let wantedCount: number | undefined;
  let damagedAt: number | undefined;
  const keys: string[] = [];
  for (const entry of file.entries) {
    if (entry.type === 'gap') {
      damagedAt ??= entry.offset;
      keys.push(...entry.keys);
    } else if (entry.record.type === 'end') wantedCount = entry.record.keyCount;
    else if (entry.record.type === 'key-value') {
      restore(entry.record, mvcc, revive);
      keyCount++;
    }
  }
  if (wantedCount === keyCount) return undefined;
  const lost = wantedCount === undefined ? undefined : wantedCount - keyCount;
  return { file: file.name, offset: damagedAt ?? file.bytes, unit: 'object', lost, keys };
}

/**
 * Installs the file's changes up to a revision (undefined: all, which must reach lastRevision). If a change is missing, the changes after it wait.
 * When a later record shows that the missing change was acknowledged, the file is damaged. Otherwise a crash
 * interrupted the write.
 */
function replayLog(
  file: ReadFile,
  untilRevision: number | undefined,
  lastRevision: number,
  mvcc: Mvcc,
  revive: ReviveValue,
): { readonly damages: readonly Damage[]; readonly isWhole: boolean } {
  const damages: Damage[] = [];
  const waiting: ChangeRecord[] = [];
  let damagedAt: number | undefined;
  let keys: string[] = [];
  const installWaiting = () => {
    while (waiting[0]?.revision === mvcc.revision + 1) replay(waiting.shift() as ChangeRecord, mvcc, revive);
  };
  /** All changes up to a revision were acknowledged, so that missing ones are lost. */
  const acknowledged = (revision: number, offset: number) => {
    while (mvcc.revision < revision) {
      const next = Math.min(waiting[0]?.revision ?? revision + 1, revision + 1);
      damages.push({
        file: file.name,
        offset: damagedAt ?? offset,
        unit: 'write',
        lost: next - mvcc.revision - 1,
        keys,
      });
      mvcc.skipTo(next - 1);
      installWaiting();
    }
    damagedAt = undefined;
    keys = [];
  };
  for (const entry of file.entries) {
    if (entry.type === 'gap') {
      damagedAt ??= entry.offset;
      keys.push(...entry.keys);
      continue;
    }
    const { record, offset } = entry;
    if (record.type === 'durable') acknowledged(Math.min(record.revision, untilRevision ?? record.revision), offset);
    if (record.type !== 'change' || record.revision <= mvcc.revision) continue;
    if (untilRevision !== undefined && record.revision > untilRevision) break;
    if (file.format === 1) acknowledged(record.revision - 1, offset); // the first format has no such record
    waiting.push(record);
    installWaiting();
  }
  const end = untilRevision ?? lastRevision;
  if (end > mvcc.revision) acknowledged(end, file.bytes);
  return { damages, isWhole: damagedAt === undefined && waiting.length === 0 };
}

/** Repeats a change from the log. `mvcc` must be at the revision before. */
export function replay({ revision, operations }: ChangeRecord, mvcc: Mvcc, revive: ReviveValue): void {
  assert(revision === mvcc.revision + 1, 'a change follows the revision before it');
  const events: StoreEvent[] = [];
  for (const { key, value } of operations) {
    const previous = mvcc.head(key);
    const event =
      value === undefined
        ? previous && deleteEvent(previous, revision)
        : putEvent(key, revive(value, revision), revision, previous);
    if (event === undefined) continue;
    mvcc.stage(event);
    events.push(event);
  }
  mvcc.commit(events);
}

/** Puts a key from a snapshot into `mvcc`. */
export function restore(record: KeyValueRecord, mvcc: Mvcc, revive: ReviveValue): void {
  const { key, value, createRevision, modRevision, version } = record;
  mvcc.restore({ key, value: revive(value, modRevision), createRevision, modRevision, version });
}
