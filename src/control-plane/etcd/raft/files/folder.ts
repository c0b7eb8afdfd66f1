import type { AppendFile, Clock, Disk } from '../../../../platform/index.ts';
import { isMemberFileName } from '../../remove-files.ts';
import { type LastPosition, openLastPosition } from '../../wal/last-position.ts';
import { RecordWriter } from '../../wal/record-writer.ts';
import type { HardState, Snapshot, Write } from '../core/index.ts';
import { logName, logNumbers, toRecord } from './log-file.ts';
import { encodeRecord } from './records.ts';
import type { Recovered } from './recovery.ts';
import { snapshotName, writeSnapshotFile } from './snapshot-file.ts';

/*
 * A member's folder:
 *   snapshot     all keys at some entry, and the number of the first log file that follows them
 *   log-<n>      writes: term, vote and entries
 *   revision     the number of the last write that was on disk, so that a log that became shorter is noticed
 * A new snapshot always comes after a new log file that has all that the snapshot lacks. So the folder is whole before
 * and after the snapshot replaces the old one.
 */

/** Makes the folder of a new member. Until its last step, the folder counts as empty. */
export async function createFolder(disk: Disk, id: string, snapshot: Snapshot): Promise<Recovered> {
  await emptyFolder(disk);
  const hardState = { term: 0, votedFor: undefined, commitIndex: 0 };
  const write = { hardState, entries: [] };
  const log = encodeRecord(new RecordWriter(), toRecord(1, write));
  await disk.writeAtomic(logName(1), log);
  const base = { id, firstLog: 1, snapshot };
  const snapshotBytes = await writeSnapshotFile(disk, base);
  return { ...base, ...write, lastLog: 1, lastWrite: 1, isTorn: false, snapshotBytes, logBytes: log.length };
}

/** Deletes a member's files. The logs go last, so that a crash leaves a whole folder or one that counts as empty. */
export async function emptyFolder(disk: Disk): Promise<void> {
  const names = (await disk.list('')).filter(isMemberFileName);
  for (const name of ['revision', snapshotName]) if (names.includes(name)) await disk.remove(name);
  for (const name of names) await disk.remove(name);
}

/** The files of a running member. Call one of its writing methods at a time. They throw DiskError. */
export class Folder {
  private readonly disk: Disk;
  private readonly clock: Clock;
  private readonly id: string;
  private readonly writer: RecordWriter;
  private readonly notes: LastPosition;
  private file: AppendFile;
  private lastLog: number;
  private lastWrite: number;
  private hardState: HardState;
  private snapshotBytes: number;
  /** The length of the log files before the open one. */
  private olderBytes: number;
  /** How much of olderBytes was there when the last snapshot was tried. */
  private triedBytes = 0;
  private snapshotting: { readonly done: Promise<void>; readonly cancel: AbortController } | undefined;

  /** Goes on where recovery has ended. */
  static async open(disk: Disk, clock: Clock, recovered: Recovered): Promise<Folder> {
    const file = await disk.openAppend(logName(recovered.lastLog));
    const folder = new Folder(disk, clock, recovered, file, await openLastPosition(disk));
    try {
      await file.sync(); // a process that was killed may have left its last write in the system's cache
      if (recovered.isTorn) await folder.startLog({ hardState: recovered.hardState, entries: [] });
      await folder.removeLogsBefore(recovered.firstLog);
      return folder;
    } catch (error) {
      await folder.close();
      throw error;
    }
  }

  private constructor(disk: Disk, clock: Clock, recovered: Recovered, file: AppendFile, notes: LastPosition) {
    this.disk = disk;
    this.clock = clock;
    this.id = recovered.id;
    this.writer = new RecordWriter();
    this.notes = notes;
    this.file = file;
    this.lastLog = recovered.lastLog;
    this.lastWrite = recovered.lastWrite;
    this.hardState = recovered.hardState;
    this.snapshotBytes = recovered.snapshotBytes;
    this.olderBytes = recovered.logBytes - file.lengthBytes;
  }

  get lengthBytes(): number {
    return this.snapshotBytes + this.olderBytes + this.file.lengthBytes;
  }

  /** True if the log has grown longer than the last snapshot and than bytesMin. */
  wantsSnapshot(bytesMin: number): boolean {
    const logBytes = this.olderBytes - this.triedBytes + this.file.lengthBytes;
    return this.snapshotting === undefined && logBytes > Math.max(bytesMin, this.snapshotBytes);
  }

  /** Resolves when the write is durable. */
  async write(write: Write): Promise<void> {
    if (write.snapshot !== undefined) {
      await this.cancelSnapshot();
      // The new term must be on disk before its snapshot. The new commit index is only true after it.
      await this.startLog({ hardState: { ...write.hardState, commitIndex: this.hardState.commitIndex }, entries: [] });
      await this.saveSnapshot(write.snapshot);
    }
    await this.file.append(this.encode(write));
    await this.file.sync();
    this.notes.note({ revision: this.lastWrite, noteCount: 0 });
  }

  /**
   * Like `write`, for a write with all entries after the member's own snapshot. The snapshot is saved in the background.
   * If that fails, the older logs stay.
   */
  async writeAndShorten(write: Write, snapshot: Snapshot): Promise<void> {
    await this.startLog(write);
    this.triedBytes = this.olderBytes;
    const cancel = new AbortController();
    const end = () => {
      this.snapshotting = undefined;
    };
    this.snapshotting = { cancel, done: this.saveSnapshot(snapshot, cancel.signal).then(end, end) };
  }

  /** Never fails: all that counts is on disk already. */
  async close(): Promise<void> {
    await this.cancelSnapshot();
    await this.notes.close();
    await this.file.close().catch(() => undefined);
  }

  private encode(write: Omit<Write, 'snapshot'>): Uint8Array {
    this.hardState = write.hardState;
    return encodeRecord(this.writer, toRecord(++this.lastWrite, write));
  }

  private async startLog(write: Omit<Write, 'snapshot'>): Promise<void> {
    const name = logName(++this.lastLog);
    await this.disk.writeAtomic(name, this.encode(write));
    this.notes.note({ revision: this.lastWrite, noteCount: 0 });
    const old = this.file;
    this.file = await this.disk.openAppend(name);
    this.olderBytes += old.lengthBytes;
    await old.close();
  }

  private async saveSnapshot(snapshot: Snapshot, signal?: AbortSignal): Promise<void> {
    const { id, lastLog: firstLog } = this;
    this.snapshotBytes = await writeSnapshotFile(this.disk, { id, firstLog, snapshot }, async () => {
      await this.clock.sleep(0, signal);
      signal?.throwIfAborted();
    });
    [this.olderBytes, this.triedBytes] = [0, 0];
    await this.removeLogsBefore(firstLog);
  }

  private async cancelSnapshot(): Promise<void> {
    this.snapshotting?.cancel.abort();
    await this.snapshotting?.done;
  }

  /** If another program has a file open, the next snapshot removes it. */
  private async removeLogsBefore(firstLog: number): Promise<void> {
    for (const number of logNumbers(await this.disk.list('')))
      if (number < firstLog) await this.disk.remove(logName(number)).catch(() => undefined);
  }
}
