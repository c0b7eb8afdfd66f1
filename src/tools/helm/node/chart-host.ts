import { createCipheriv, createDecipheriv, createHash, createHmac, randomBytes, scryptSync } from 'node:crypto';
import { gunzipSync } from 'node:zlib';
import { realClock } from '../../../platform/real/index.ts';
import type { ChartHost } from '../chart/host.ts';
import { certificateMaker } from './chart-certificates.ts';

/** This machine's clock, random numbers and cryptography. It reads no file and opens no connection. */
export const nodeChartHost: ChartHost = {
  ...certificateMaker,
  nowMs: () => realClock.nowMs(),
  timeZone: () => Intl.DateTimeFormat().resolvedOptions().timeZone,
  randomBytes,
  gunzip: (bytes, maxOutputLength) => gunzipSync(bytes, { maxOutputLength }),
  hash: (name, bytes) => createHash(name).update(bytes).digest(),
  hmacSha256: (key, bytes) => createHmac('sha256', key).update(bytes).digest(),
  scrypt: (password, salt) => scryptSync(password, salt, 64, { N: 32_768, r: 8, p: 2, maxmem: 64 * 1024 * 1024 }),
  aes(way, key, start, bytes) {
    const cipher = (way === 'encrypt' ? createCipheriv : createDecipheriv)('aes-256-cbc', key, start);
    return Buffer.concat([cipher.update(bytes), cipher.final()]);
  },
};
