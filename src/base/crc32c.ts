let table: Uint32Array | undefined;

/**
 * CRC-32C (Castagnoli) of bytes[from, to). `before` is the checksum of the bytes that came before them. Node.js has only
 * the other polynomial.
 */
export function crc32c(bytes: Uint8Array, from = 0, to = bytes.length, before = 0): number {
  table ??= createTable();
  let crc = before ^ 0xffffffff;
  for (let index = from; index < to; index++)
    crc = (table[(crc ^ (bytes[index] as number)) & 0xff] as number) ^ (crc >>> 8);
  return (crc ^ 0xffffffff) >>> 0;
}

function createTable(): Uint32Array {
  return Uint32Array.from({ length: 256 }, (_, index) => {
    let value = index;
    for (let bit = 0; bit < 8; bit++) value = value & 1 ? (value >>> 1) ^ 0x82f63b78 : value >>> 1;
    return value;
  });
}
