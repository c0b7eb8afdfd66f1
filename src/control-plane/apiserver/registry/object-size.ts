import { newStatusError, type StatusError } from '../../../kubernetes/api/index.ts';

/** The largest JSON of an object, in bytes. etcd: --max-request-bytes, 1.5 MiB. */
const objectBytesMax = 1_572_864;

/** The approximate size of an object's JSON. Throws etcd's error if the store can't take it (upstream: code 500). */
export function checkSize(object: object): number {
  const bytes = jsonBytes(object, objectBytesMax);
  if (bytes > objectBytesMax) throw newTooLarge();
  return bytes;
}

/** The 413 error for an object that is too large for the store. */
export function newTooLarge(): StatusError {
  return newStatusError(413, 'RequestEntityTooLarge', `etcdserver: request is too large: limit is ${objectBytesMax}`);
}

/** Estimates the length of the value's JSON without making it. Stops above limit. */
export function jsonBytes(value: unknown, limit = Number.POSITIVE_INFINITY): number {
  if (typeof value === 'string') return value.length + 2;
  if (typeof value !== 'object' || value === null) return 5;
  let bytes = 2;
  if (Array.isArray(value)) {
    for (const item of value) {
      bytes += 1 + jsonBytes(item, limit);
      if (bytes > limit) return bytes;
    }
    return bytes;
  }
  for (const key in value) {
    bytes += key.length + 4 + jsonBytes((value as Readonly<Record<string, unknown>>)[key], limit);
    if (bytes > limit) return bytes;
  }
  return bytes;
}
