import { gunzipSync, gzipSync } from 'node:zlib';

/** A Secret has at most 1 MiB, which could unpack to a thousand times as much. */
const unpackedBytesMax = 128 * 1024 * 1024;

export const gzip = (bytes: Uint8Array): Uint8Array => gzipSync(bytes, { level: 9 });
export const gunzip = (bytes: Uint8Array, bytesMax = unpackedBytesMax): Uint8Array =>
  gunzipSync(bytes, { maxOutputLength: bytesMax });
