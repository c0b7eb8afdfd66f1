import { hash as bcryptHash } from 'bcryptjs';
import { createMutex, decodeHex, encodeBase64, encodeText } from '../../base/index.ts';
import { md5 } from '../../platform/index.ts';
import type { Process } from '../kernel/process/process.ts';
import { doWork, type Work } from './cpu-and-memory.ts';
import { loaded } from './lazy-program.ts';

/** The letters of a salt, and the digits of a hash. */
const saltLetters = './0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz';
/** As in `openssl passwd`. */
const passwordBytesMax = 256;
const none = new Uint8Array(0);

/** Each step doubles the time, and bcrypt runs in the thread that the whole lab shares. */
export const bcryptCostMax = 12;
/** What hashPasswordLike knows, for messages. */
export const knownPasswordHashes = `$apr1$, $1$, {SHA} and bcrypt up to cost ${bcryptCostMax}`;
/** bcryptjs pauses every 100 ms. Many hashes at once would add up to one long stall. */
const bcryptMutex = createMutex();
/** A client sends its password with every request. Hashing each would leave a backlog of minutes after a load test. */
const bcryptCaches = new WeakMap<Process, Map<string, Promise<string | undefined>>>();
const cachedHashesMax = 64;

/** Hashes a password with the algorithm and the salt of a stored hash. Undefined if the algorithm is unknown. */
export async function hashPasswordLike(
  process: Process,
  stored: string,
  password: string,
): Promise<string | undefined> {
  const [, kind, salt = ''] = /^\$(apr1|1)\$([^$]*)/.exec(stored) ?? [];
  if (kind !== undefined) return doWork(process, md5Crypt(kind, password, salt));
  if (stored.startsWith('{SHA}')) {
    const digest = await loaded(process, crypto.subtle.digest('SHA-1', new Uint8Array(encodeText(password))));
    return `{SHA}${encodeBase64(new Uint8Array(digest))}`;
  }
  const [settings, cost] = /^\$2[aby]\$(\d\d)\$[./A-Za-z\d]{22}/.exec(stored) ?? [];
  if (settings === undefined || Number(cost) < 4 || Number(cost) > bcryptCostMax) return undefined;
  return loaded(process, cachedBcrypt(process, settings, password));
}

function cachedBcrypt(process: Process, settings: string, password: string): Promise<string | undefined> {
  const cache = bcryptCaches.get(process) ?? new Map<string, Promise<string | undefined>>();
  bcryptCaches.set(process, cache);
  const hashUnlessEnded = async () => (process.exitCode === undefined ? bcryptHash(password, settings) : undefined);
  const key = settings + password;
  const hash = cache.get(key) ?? bcryptMutex(hashUnlessEnded);
  if (cache.size >= cachedHashesMax) cache.clear();
  cache.set(key, hash);
  return hash;
}

/** A new salt of so many letters. */
export function randomSalt(process: Process, length: number): string {
  return [...process.system.host.random.bytes(length)].map((byte) => saltLetters[byte & 63]).join('');
}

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
