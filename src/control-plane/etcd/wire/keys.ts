/** A key's bytes as the store keeps them: one UTF-16 unit a byte. */
export function keyFromBytes(bytes: Uint8Array): string {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).toString('latin1');
}

/** The bytes of a key of the store. */
export function keyToBytes(key: string): Uint8Array {
  return Buffer.from(key, 'latin1');
}
