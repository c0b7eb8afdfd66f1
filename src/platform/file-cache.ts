/** Bytes that outlast this process, and that other processes share. Any entry may be gone at any time. */
export interface FileCache {
  /** Undefined if the entry is missing or damaged. Never rejects. */
  read(key: string): Promise<Uint8Array | undefined>;
  /** Drops the entries that were unused for longest, if room is short. Never rejects. */
  write(key: string, bytes: Uint8Array): Promise<void>;
}
