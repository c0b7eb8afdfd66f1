/* The layout of a bbolt file: a B+tree of pages. All numbers are little-endian. bbolt: page.go and db.go. */

/** A page starts with its id (u64), its type (u16), the number of its elements (u16) and of its further pages (u32). */
export const headBytes = 16;

/**
 * In a leaf: flags, position, key length, value length (u32 each). In a branch: position, key length (u32 each) and
 * the child's page (u64). The position counts from the element itself.
 */
export const elementBytes = 16;

/** The value of a bucket: its root page and a sequence (u64 each). Root 0: the bucket's only leaf follows here. */
export const bucketBytes = 16;

/** The types of pages. */
export const pageType = { branch: 1, leaf: 2, meta: 4, freelist: 16 } as const;

/** Where the fields of the pages 0 and 1 are. The checksum covers the fields before it. */
export const metaAt = {
  magic: 16,
  version: 20,
  pageBytes: 24,
  root: 32,
  freelist: 48,
  pageCount: 56,
  transaction: 64,
  checksum: 72,
  end: 80,
} as const;

/** What every bbolt file starts with. */
export const signature = { magic: 0xed0cdaed, version: 2 } as const;

/** A key and its value in a bucket. */
export interface Entry {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  readonly isBucket?: boolean;
}

/** A file is no backup, or it is damaged. The message is written for the user. */
export class BackupError extends Error {
  override readonly name = 'BackupError';
}

/** FNV-1a with 64 bits over the fields of a meta page. */
export function checksumOfMeta(page: Uint8Array): bigint {
  let hash = 0xcbf29ce484222325n;
  for (const byte of page.subarray(metaAt.magic, metaAt.checksum))
    hash = BigInt.asUintN(64, (hash ^ BigInt(byte)) * 0x100000001b3n);
  return hash;
}

/** Reads and writes numbers in these bytes. */
export const viewOf = (bytes: Uint8Array): DataView => new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
