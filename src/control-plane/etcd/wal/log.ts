import type { Disk } from '../../../platform/index.ts';
import { isUnfinished, logName, storeFiles } from './file-names.ts';
import type { Ledger } from './ledger.ts';
import { RecordWriter } from './record-writer.ts';
import type { Recovered } from './recovery.ts';
import { writeSnapshot } from './snapshot.ts';

/** The files of a running store: a log that grows, and snapshots that replace older logs. */
export interface Log {
  /** Resolves once the bytes are on disk. */
  write(bytes: Uint8Array): Promise<void>;
  /**
   * If the log is longer than the last snapshot, starts a new log and makes a snapshot of the revision in the
   * background. All changes up to the revision must be on disk. If the snapshot fails, the older logs stay, and it is
   * tried again later. Rejects if the new log can't be written.
   */
  shorten(revision: number): Promise<void>;
  /** Resolves when the current snapshot is finished or has failed. Nothing may be compacted before. */
  readonly snapshotting: Promise<void> | undefined;
  readonly diskBytes: number;
  /** Cancels the current snapshot. */
  close(): Promise<void>;
}

/**
 * Continues the log that recovery found. Starts a new log if a crash interrupted the last write. Removes files that a
 * snapshot has replaced, or leaves them to onReplaced if it is given. A log that is longer than fileBytesMax takes no
 * more writes while a snapshot is made, so that it can't grow without end.
 */
export async function openLog(
  disk: Disk,
  recovered: Recovered,
  bytesMin: number,
  fileBytesMax: number,
  onReplaced?: () => void,
): Promise<Log> {
  const { mvcc, ledger } = recovered;
  for (const name of recovered.obsolete)
    if (onReplaced === undefined || isUnfinished(name)) await removeQuietly(disk, name);
  let name = recovered.log;
  if (name === undefined) {
    name = logName(mvcc.revision);
    // A log with this name has no acknowledged change, and the ledger has its notes.
    const start = startOfLog(ledger);
    if (start.length > 0 || recovered.files.includes(name)) await disk.writeAtomic(name, start);
  }
  let file = await disk.openAppend(name);
  let olderBytes = recovered.logBytes - (recovered.log === undefined ? 0 : file.lengthBytes);
  let { snapshotBytes } = recovered;
  let bytesMax = Math.max(bytesMin, snapshotBytes);
  let snapshotting: Promise<void> | undefined;
  let isClosing = false;
  const logBytes = () => olderBytes + file.lengthBytes;

  const postponeSnapshot = () => {
    bytesMax = logBytes() + Math.max(bytesMin, snapshotBytes);
  };
  const takeSnapshot = async (revision: number): Promise<void> => {
    const replacedBytes = olderBytes;
    try {
      snapshotBytes = await writeSnapshot(disk, mvcc, revision, () => isClosing);
    } catch {
      return postponeSnapshot(); // the logs still have everything, and a disk that stays broken fails the next write
    }
    olderBytes -= replacedBytes;
    bytesMax = Math.max(bytesMin, snapshotBytes);
    if (onReplaced !== undefined) return onReplaced();
    const names = await disk.list('').catch(() => []); // the next start or snapshot removes the old files
    for (const kind of ['log', 'snapshot'] as const)
      for (const old of storeFiles(names, kind)) if (old.revision < revision) await removeQuietly(disk, old.name);
  };

  const write = async (bytes: Uint8Array) => {
    await file.append(bytes);
    await file.sync();
  };

  return {
    write,
    async shorten(revision) {
      if (file.lengthBytes > fileBytesMax) await snapshotting;
      if (snapshotting !== undefined || logBytes() <= bytesMax || name === logName(revision)) return;
      const next = await disk.openAppend(logName(revision)).catch(() => undefined);
      if (next === undefined) return postponeSnapshot(); // the old log goes on
      olderBytes += file.lengthBytes;
      file.close().catch(() => undefined); // each write was synced
      file = next;
      name = logName(revision);
      const start = startOfLog(ledger);
      const started = start.length === 0 ? Promise.resolve() : write(start);
      snapshotting = started
        .then(() => takeSnapshot(revision), postponeSnapshot)
        .finally(() => {
          snapshotting = undefined;
        });
      await started;
    },
    get snapshotting() {
      return snapshotting;
    },
    get diskBytes() {
      return snapshotBytes + logBytes();
    },
    async close() {
      isClosing = true;
      await snapshotting;
      await file.close();
    },
  };
}

/** What a new log begins with. Snapshots have only keys. */
export function startOfLog(ledger: Ledger): Uint8Array {
  const writer = new RecordWriter(256);
  if (ledger.noteCount > 0) writer.note(ledger.whole());
  return writer.bytes();
}

/** If another program has the file open, the next start or snapshot removes it. */
async function removeQuietly(disk: Disk, name: string): Promise<void> {
  await disk.remove(name).catch(() => undefined);
}
