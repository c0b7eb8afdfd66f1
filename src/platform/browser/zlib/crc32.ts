import { type BinaryLike, toBuffer } from '../crypto/encodings.ts';

const polynomial = 0xedb88320;
const table = Int32Array.from({ length: 256 }, (_, byte) => {
  let remainder = byte;
  for (let bit = 0; bit < 8; bit++) remainder = (remainder >>> 1) ^ (remainder & 1 ? polynomial : 0);
  return remainder;
});

/** Node.js' crc32, which pako does not export. `value` is the checksum of the bytes before. */
export function crc32(data: BinaryLike, value = 0): number {
  const bytes = toBuffer(data);
  let remainder = ~value;
  for (let index = 0; index < bytes.length; index++)
    remainder = (remainder >>> 8) ^ table[(remainder ^ bytes[index]!) & 0xff]!;
  return ~remainder >>> 0;
}
