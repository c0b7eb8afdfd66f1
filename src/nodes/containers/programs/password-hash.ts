import { decodeHex, encodeText } from '../../../base/index.ts';
import { md5 } from '../../../platform/index.ts';
import type { Work } from './cpu-and-memory.ts';

/** The letters of a salt, and the digits of a hash. */
export const saltLetters = './0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz';
/** As in `openssl passwd`. */
const passwordBytesMax = 256;
const none = new Uint8Array(0);

/** A password as `htpasswd` (kind `apr1`) or MD5-crypt (kind `1`) keeps it: `$apr1$SALT$HASH`. */
export function* md5Crypt(kind: string, text: string, saltText: string): Work<string> {
  const password = encodeText(text).subarray(0, passwordBytesMax);
  const salt = encodeText(saltText.slice(0, 8));
  const mixed = decodeHex(md5(password, salt, password));
  const bits: number[] = [];
  for (let rest = password.length; rest > 0; rest >>= 1) bits.push(rest & 1 ? 0 : (password[0] ?? 0));
  const repeated = password.map((_, index) => mixed[index % 16] ?? 0);
  let hash = decodeHex(md5(password, encodeText(`$${kind}$`), salt, repeated, Uint8Array.from(bits)));
  for (let round = 0; round < 1000; round++) {
    const [first, last] = round % 2 ? [password, hash] : [hash, password];
    hash = decodeHex(md5(first, round % 3 ? salt : none, round % 7 ? password : none, last));
    if (round % 100 === 0) yield;
  }
  let digits = '';
  for (const places of [[0, 6, 12], [1, 7, 13], [2, 8, 14], [3, 9, 15], [4, 10, 5], [11]]) {
    const value = places.reduce((sum, place) => (sum << 8) | (hash[place] ?? 0), 0);
    for (let digit = 0; digit <= places.length; digit++) digits += saltLetters[(value >> (6 * digit)) & 63];
  }
  return `$${kind}$${saltText.slice(0, 8)}$${digits}`;
}
