import type { InodeKind } from '../files/inode.ts';

/*
 * The stored format. An inode has an id that never changes, so a rename writes only entries. Chunks are those of
 * FileContent. Raise the version for any change that an older release would misread.
 */

/** The version of the stored format. */
export const formatVersion = 1;

/** An inode without its names and bytes. */
export interface InodeRecord {
  readonly kind: InodeKind;
  readonly mode: number;
  readonly sizeBytes: number;
  readonly target: string;
  readonly accessedAtMs: number;
  readonly modifiedAtMs: number;
  readonly createdAtMs: number;
}

/** The version, the id of a root or an entry, an inode, or a chunk. */
export type RecordValue = number | InodeRecord | Uint8Array;

/** The key of each kind of record. */
export const keys = {
  version: 'version',
  root: (path: string) => `root:${path}`,
  inode: (id: number) => `inode/${id}`,
  entry: (folderId: number, name: string) => `entry/${folderId}/${name}`,
  chunk: (id: number, index: number) => `chunk/${id}/${index}`,
} as const;

/** Records to put. The value undefined deletes one. */
export type Batch = ReadonlyMap<string, RecordValue | undefined>;

/** A database of records. Its errors are FileError. */
export interface RecordStore {
  get(key: string): Promise<RecordValue | undefined>;
  /** Reads all records. From now on, the writes of whoever has claimed the database before fail with EROFS. */
  claim(): Promise<ReadonlyMap<string, RecordValue>>;
  /**
   * Writes the whole batch or nothing, and resolves when it is durable. A full quota is ENOSPC. The caller waits for
   * one batch before it writes the next.
   */
  write(batch: Batch): Promise<void>;
}
