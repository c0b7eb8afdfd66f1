import { crc32, gzipQuickly, gunzipTrusted } from '../../../platform/index.ts';
import { type FileEntry, readFile } from '../wal/read-file.ts';

/*
 * Each change stores its whole object, so a log shrinks to about an eighth. A compressed file is a sequence of blocks,
 * each with whole records. Numbers are big-endian:
 *   u32 MARKER | u32 payload length | u32 CRC-32 of the payload | payload (gzip)
 */
const marker = 0xff44525a;
const headerBytes = 12;

/** Makes a block of each slice of records. */
export function* compressed(slices: Iterable<Uint8Array>): Generator<Uint8Array, void, undefined> {
  for (const slice of slices) {
    if (slice.length === 0) continue;
    const payload = gzipQuickly(slice);
    const block = new Uint8Array(headerBytes + payload.length);
    const view = new DataView(block.buffer);
    view.setUint32(0, marker);
    view.setUint32(4, payload.length);
    view.setUint32(8, crc32(payload));
    block.set(payload, headerBytes);
    yield block;
  }
}

/** Like `readFile`, but the file may be compressed. Then it ends at the first damaged block. */
export function* readPastFile(file: Uint8Array, format: 1 | 2): Generator<FileEntry, void, undefined> {
  const view = new DataView(file.buffer, file.byteOffset, file.byteLength);
  const isBlockAt = (offset: number) => offset + headerBytes <= file.length && view.getUint32(offset) === marker;
  if (!isBlockAt(0)) return yield* readFile(file, format);

  for (let offset = 0; isBlockAt(offset);) {
    const end = offset + headerBytes + view.getUint32(offset + 4);
    const payload = file.subarray(offset + headerBytes, end);
    const isIntact = end <= file.length && payload.length > 0 && crc32(payload) === view.getUint32(offset + 8);
    if (!isIntact) return;
    yield* readFile(gunzipTrusted(payload), format);
    offset = end;
  }
}
