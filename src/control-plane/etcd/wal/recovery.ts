import type { Disk } from '../../../platform/index.ts';
import type { ReviveValue } from '../commands.ts';
import { Mvcc } from '../mvcc/mvcc.ts';
import { isUnfinished, logName, snapshotName, type StoreFile, storeFiles } from './file-names.ts';
import { readLastPosition } from './last-position.ts';
import { Ledger } from './ledger.ts';
import { readBlocks } from './read-blocks.ts';
import { type Damage, loadSnapshot, LogReplay, type ReadFile } from './replay.ts';

/** A key whose lease is lost gets one with this time to live. Its owner can keep it alive, and else it ends. */
const lostLeaseSeconds = 3600;

export interface Recovered {
  /** All that could be read. */
  readonly mvcc: Mvcc;
  readonly ledger: Ledger;
  readonly damages: readonly Damage[];
  /** Damages in which nothing is lost. */
  readonly flaws: readonly Damage[];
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

/**
 * Reads the newest snapshot and the logs after it. Drops a write that a crash interrupted, because it was never
 * acknowledged. Reports everything else that can't be read in `damages`, and still reads what comes after it. If
 * hadData is true, an empty store is damaged too.
 */
export async function recover(disk: Disk, revive: ReviveValue, hadData = false): Promise<Recovered> {
  const { last: noted, flaw } = await readLastPosition(disk);
  const names = await disk.list('');
  const snapshots = storeFiles(names, 'snapshot');
  const snapshot = snapshots.at(-1);
  const allLogs = storeFiles(names, 'log');
  /** A log is not needed if the next log starts at or before the snapshot. */
  const isOld = (_: StoreFile, index: number) =>
    (allLogs[index + 1]?.revision ?? Number.POSITIVE_INFINITY) <= (snapshot?.revision ?? 0);
  const logs = allLogs.filter((file, index) => !isOld(file, index));
  const damages: Damage[] = flaw === undefined ? [] : [flaw];
  const read = async (file: StoreFile): Promise<ReadFile> => ({ ...file, ...(await readBlocks(disk, file)) });

  const mvcc = snapshot === undefined ? new Mvcc() : new Mvcc(snapshot.revision, snapshot.revision);
  const ledger = new Ledger();
  let snapshotBytes = 0;
  if (snapshot !== undefined) {
    const file = await read(snapshot);
    snapshotBytes = file.bytes;
    const damage = loadSnapshot(file, { mvcc, ledger, revive });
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
    const next = logs[index + 1];
    const replayed = new LogReplay(file, { mvcc, ledger, revive });
    replayed.run(next === undefined ? noted : { revision: next.revision, noteCount: 0 }, next === undefined);
    damages.push(...replayed.damages);
    isWhole = replayed.isWhole;
  }
  const last = logs.at(-1);
  if (mvcc.revision < noted.revision || (hadData && mvcc.revision === 1)) {
    const file = last?.name ?? logName(mvcc.revision);
    if (!damages.some((damage) => damage.file === file && damage.lost !== 0))
      damages.push({ file, offset: last && 0, unit: 'write', lost: undefined });
    if (mvcc.revision < noted.revision) mvcc.skipTo(noted.revision);
  }
  ledger.noteCount = Math.max(ledger.noteCount, noted.noteCount);
  settle(mvcc, ledger);
  return {
    mvcc,
    ledger,
    damages: damages.filter(({ lost }) => lost !== 0),
    flaws: damages.filter(({ lost }) => lost === 0),
    log: last?.format === 2 && isWhole ? last.name : undefined,
    snapshotBytes,
    logBytes,
    files: [...snapshots.slice(-1), ...logs].map(({ name }) => name),
    obsolete: [...snapshots.slice(0, -1), ...allLogs.filter(isOld)]
      .map(({ name }) => name)
      .concat(names.filter(isUnfinished)),
  };
}

/** Brings the keys and the ledger into agreement. */
function settle(mvcc: Mvcc, ledger: Ledger): void {
  const compactRevision = Math.min(ledger.compactRevision, mvcc.revision);
  if (compactRevision > mvcc.compactRevision) mvcc.compact(compactRevision);
  for (const { lease } of mvcc.statesFrom('', mvcc.revision))
    if (lease !== undefined && !ledger.has(lease)) ledger.add({ type: 'grant', lease, ttlSeconds: lostLeaseSeconds });
}
