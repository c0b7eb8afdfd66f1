import type { Disk } from '../../../../platform/index.ts';
import type { ReviveValue } from '../../commands.ts';
import { readLastPosition } from '../../wal/last-position.ts';
import type { Entry, HardState } from '../core/index.ts';
import { entriesOf, logName, logNumbers, type WriteHead } from './log-file.ts';
import { damaged, decodeRecords } from './records.ts';
import { decodeSnapshotFile, type SnapshotFile, snapshotName } from './snapshot-file.ts';

/** All that a member's folder holds. */
export interface Recovered extends SnapshotFile {
  readonly hardState: HardState;
  readonly entries: readonly Entry[];
  readonly lastLog: number;
  readonly lastWrite: number;
  /** True if a crash has left a part of a write at the end of the last log file. */
  readonly isTorn: boolean;
  /** Describes damage in which nothing is lost. */
  readonly flaw?: string | undefined;
  readonly snapshotBytes: number;
  readonly logBytes: number;
}

/**
 * Reads the snapshot and the writes after it. Undefined: the folder was never finished. A write that a crash tore was
 * never acknowledged, and is dropped. Throws StoreError corrupt if anything else can't be read: a member that has
 * forgotten an entry or a vote would break Raft's promises.
 */
export async function recover(member: string, disk: Disk, revive: ReviveValue): Promise<Recovered | undefined> {
  const numbers = logNumbers(await disk.list(''));
  const { last: noted, flaw } = await readLastPosition(disk);
  const bytes = await disk.read(snapshotName);
  if (bytes === undefined && noted.revision === 0) return undefined;
  if (bytes === undefined) throw damaged(member, snapshotName);
  const base = decodeSnapshotFile(member, bytes, revive);
  const lastLog = Math.max(base.firstLog, ...numbers);
  const entries: Entry[] = [];
  let last: WriteHead | undefined;
  let [logBytes, end, isTorn] = [0, 0, false];
  for (let number = base.firstLog; number <= lastLog; number++) {
    const file = await disk.read(logName(number));
    if (file === undefined) throw damaged(member, logName(number));
    const read = decodeRecords<WriteHead>(file);
    const first = read.records[0]?.head.number;
    if (first === undefined || (read.end < file.length && !read.isTorn))
      throw damaged(member, logName(number), read.end);
    if (last !== undefined && first !== last.number + 1) throw damaged(member, logName(number - 1), end);
    for (const record of read.records) {
      last = record.head;
      for (const entry of entriesOf(record)) {
        entries.length = entry.index - base.snapshot.index - 1;
        entries.push(entry);
      }
    }
    [logBytes, end, isTorn] = [logBytes + file.length, read.end, read.isTorn];
  }
  if (last === undefined || last.number < noted.revision) throw damaged(member, logName(lastLog), end);
  const { hardState, number: lastWrite } = last;
  const sizes = { snapshotBytes: bytes.length, logBytes };
  const report = flaw && `${damaged(member, flaw.file, flaw.offset).message}. Nothing is lost.`;
  return { ...base, hardState, entries, lastLog, lastWrite, isTorn, flaw: report, ...sizes };
}
