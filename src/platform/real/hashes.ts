// These functions are pure, so the simulated world uses them too. They load Node.js' modules at the first call: a
// program that computes no hash does not pay for them, and a build for a browser has only this file to replace.

/** Computes a hash part by part. */
export interface Digest {
  add(bytes: Uint8Array): void;
  /** Returns the hash in hexadecimal digits. Call it once, at the end. */
  end(): string;
}

let zlib: typeof import('node:zlib') | undefined;

/** CRC-32 as in zip, gzip and PNG, as an unsigned number. */
export function crc32(bytes: Uint8Array): number {
  zlib ??= process.getBuiltinModule('node:zlib');
  return zlib.crc32(bytes);
}

/** Returns the SHA-256 of bytes as 64 hexadecimal digits. */
export function sha256(bytes: Uint8Array): string {
  const digest = createSha256();
  digest.add(bytes);
  return digest.end();
}

/** HMAC with SHA-256, of strings in UTF-8. */
export function hmacSha256(key: string, message: string): Uint8Array {
  return process.getBuiltinModule('node:crypto').createHmac('sha256', key).update(message).digest();
}

/** The MD5 of some parts, one after the other, in hexadecimal digits. */
export function md5(...parts: readonly Uint8Array[]): string {
  const digest = createMd5();
  for (const part of parts) digest.add(part);
  return digest.end();
}

/** Computes SHA-256 part by part. */
export function createSha256(): Digest {
  return createDigest('sha256');
}

/** Computes MD5 part by part. */
export function createMd5(): Digest {
  return createDigest('md5');
}

function createDigest(algorithm: 'sha256' | 'md5'): Digest {
  const hash = process.getBuiltinModule('node:crypto').createHash(algorithm);
  return { add: (bytes) => void hash.update(bytes), end: () => hash.digest('hex') };
}
