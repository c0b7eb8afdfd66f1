// The engine's files are in its own memory, so it must know by itself when their copy on the volume would not fit.
import { serverText } from '../../../base/index.ts';
import { noticeFields, type PostgresMessage, packMessage, MessageQueue } from '../client/postgres-messages.ts';
import type { FileEvent, Room, SpaceLimit } from './engine-events.ts';
import { FolderSize } from './folder-size.ts';

const mebibyte = 1024 * 1024;
/** The catalogs may pass a volume's limit by so much, so that DROP TABLE and VACUUM work on a full one. */
const reserveBytes = 8 * mebibyte;
/** The write-ahead log is reused only between transactions, so this limits what one of them may change. */
export const logBytesMax: number = 256 * mebibyte;
/** On the computer's full disk, a statement is cancelled when it has written more than DROP TABLE needs. */
const lastWriteBytes = mebibyte / 2;
/** The limit that the computer's disk sets. It has no fixed size. */
export const diskLimit: SpaceLimit = { of: 'disk', bytes: 0 };
/** PostgreSQL: FirstNormalObjectId */
const firstUserFile = 16_384;
/** The files of tables and indexes: `/base/5/16384`, its map `/base/5/16384_fsm`, or a temporary `/base/5/t0_16384`. */
const relationFile = /^\/(?:base\/\d+|global)\/(?:t\d+_)?(\d+)(_[a-z]+)?$/;

/**
 * Decides whether a file may grow. Only tables and indexes are refused, because PostgreSQL survives that. It would
 * not survive a refusal of its write-ahead log.
 */
export class RoomGuard {
  readonly size: FolderSize = new FolderSize();
  /** What the container has told last. */
  room: Room | undefined;
  /** The limit that the running statement has come to. */
  refusal: SpaceLimit | undefined;
  /** True if the running statement has added to a table or index of the user. */
  hasGrown = false;
  /** The lab's own SQL and the recovery must work on a full volume too. */
  private isClientRunning = false;
  /** What the running statement has written since the computer's disk is full. */
  private excessBytes = 0;

  /** A client's messages begin to run. */
  begin(): void {
    this.isClientRunning = true;
    this.refusal = undefined;
    this.hasGrown = false;
    this.excessBytes = 0;
  }

  end(): void {
    this.isClientRunning = false;
  }

  /** Counts a change. False: the running statement must be cancelled, because the computer's disk is full. */
  count(event: FileEvent, bytes?: Uint8Array): boolean {
    this.size.count(event, bytes);
    // Any statement may be the one that fills a new file of the log with zeros.
    if (this.fitsDisk(0) || event.path.startsWith('/pg_wal/xlogtemp')) return true;
    this.excessBytes += bytes?.length ?? 0;
    return this.excessBytes <= lastWriteBytes || this.refusal !== undefined;
  }

  /** Turns PostgreSQL's error for such a cancellation into disk_full. Other answers stay. */
  restate(answer: PostgresMessage): readonly PostgresMessage[] {
    if (this.refusal !== diskLimit || answer.type !== 'E' || noticeFields(answer.body).C !== '57014') return [answer];
    const text = 'Mcould not write: No space left on device';
    return [...new MessageQueue().add(packMessage('E', 'SERROR', 'VERROR', 'C53100', text, ''))];
  }

  allows(path: string, lengthBytes: number): boolean {
    const { room, size } = this;
    const growth = lengthBytes - size.of(path);
    const [, number, map] = relationFile.exec(path) ?? [];
    if (room === undefined || !this.isClientRunning || growth <= 0 || number === undefined) return true;
    const isUserData = Number(number) >= firstUserFile && map === undefined;
    if (lengthBytes > room.fileBytesMax) this.refusal = { of: 'table', bytes: room.fileBytesMax };
    else if (size.bytes + growth > room.folderBytesMax + (isUserData ? 0 : reserveBytes)) this.refusal = room.limit;
    else if (isUserData && !this.fitsDisk(growth)) this.refusal = diskLimit;
    else {
      this.hasGrown ||= isUserData;
      return true;
    }
    return false;
  }

  private fitsDisk(bytes: number): boolean {
    return this.size.writtenBytes + bytes <= (this.room?.writtenBytesMax ?? Infinity);
  }
}

/** What is added to PostgreSQL's own error. */
export function spaceLimitText({ of, bytes }: SpaceLimit): string {
  const mebibytes = Math.floor(bytes / mebibyte);
  if (of === 'disk') return serverText("your computer's disk is full");
  if (of === 'table') return serverText('in this lab, a table or an index holds at most {0} MiB', mebibytes);
  if (of === 'volume') return serverText('in this lab, this volume holds at most {0} MiB', mebibytes);
  if (of === 'lab') return serverText("this lab's volumes together hold at most {0} MiB", mebibytes);
  return serverText('in this lab, a transaction may write at most {0} MiB of write-ahead log', mebibytes);
}
