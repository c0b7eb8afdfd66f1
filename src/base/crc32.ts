/** A checksum of bytes, as an unsigned 32-bit number. */
export type Checksum = (bytes: Uint8Array) => number;

/** CRC-32 of bytes[from, to), as in zip, gzip and PNG. */
export const crc32 = createCrc(0xedb88320);

/** CRC-32C (Castagnoli) of bytes[from, to). `before` is the checksum of the bytes that came before them. */
export const crc32c = createCrc(0x82f63b78);

function createCrc(polynomial: number): (bytes: Uint8Array, from?: number, to?: number, before?: number) => number {
  const table = new Uint32Array(256);
  for (let index = 0; index < 256; index++) {
    let value = index;
    for (let bit = 0; bit < 8; bit++) value = value & 1 ? (value >>> 1) ^ polynomial : value >>> 1;
    table[index] = value;
  }
  return (bytes, from = 0, to = bytes.length, before = 0) => {
    let crc = before ^ 0xffffffff;
    for (let index = from; index < to; index++)
      crc = (table[(crc ^ (bytes[index] as number)) & 0xff] as number) ^ (crc >>> 8);
    return (crc ^ 0xffffffff) >>> 0;
  };
}
