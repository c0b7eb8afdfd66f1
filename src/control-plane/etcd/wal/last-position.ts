import type { Disk } from '../../../platform/index.ts';
import { readFile } from './read-file.ts';
import type { Position } from './record.ts';
import { RecordWriter } from './record-writer.ts';
import type { Damage } from './replay.ts';

/**
 * This file keeps the last position apart from the logs. So recovery notices if a log became shorter, and knows whether
 * the last write in it was acknowledged or interrupted by a crash.
 */
export const lastPositionFile = 'revision';
/** A longer file starts again. */
const bytesMax = 64 * 1024;

/** Notes how far the store has come. If this fails, only a later loss of data may stay unnoticed. */
export interface LastPosition {
  /** Notes a position. All writes up to it must be on disk. Does not wait. */
  note(position: Position): void;
  /** Resolves once the last note is on disk. */
  close(): Promise<void>;
}

/** Opens the file to continue it. If the file fails, the notes end: the data itself is in the log. */
export async function openLastPosition(disk: Disk): Promise<LastPosition> {
  let file = await disk.openAppend(lastPositionFile).catch(() => undefined);
  let wanted: Position | undefined;
  let writing: Promise<void> | undefined;
  /** While one note is written, the next ones wait, and only the last of them is written. */
  const write = async () => {
    while (wanted !== undefined && file !== undefined) {
      const writer = new RecordWriter(32);
      writer.durable(wanted);
      wanted = undefined;
      if (file.lengthBytes < bytesMax) await file.append(writer.bytes());
      else {
        await file.close();
        await disk.writeAtomic(lastPositionFile, writer.bytes());
        file = await disk.openAppend(lastPositionFile);
      }
    }
    writing = undefined;
  };
  const giveUp = async () => {
    await file?.close().catch(() => undefined);
    file = undefined;
  };
  return {
    note(position) {
      wanted = position;
      writing ??= write().catch(giveUp);
    },
    async close() {
      await writing;
      await file?.sync().catch(() => undefined);
      await file?.close().catch(() => undefined);
    },
  };
}

/** Returns the last position that was noted, and the first damage in the file. */
export async function readLastPosition(disk: Disk): Promise<{ readonly last: Position; readonly flaw?: Damage }> {
  const bytes = (await disk.read(lastPositionFile)) ?? new Uint8Array();
  let last: Position = { revision: 0, noteCount: 0 };
  let offset: number | undefined;
  for (const entry of readFile(bytes, 2))
    if (entry.type === 'gap') offset ??= entry.offset;
    else if (entry.record.type === 'durable' && entry.record.revision >= last.revision) last = entry.record;
  return offset === undefined ? { last } : { last, flaw: { file: lastPositionFile, offset, unit: 'write', lost: 0 } };
}
