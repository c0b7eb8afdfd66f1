import { concatBytes, decodeText, encodeText } from '../../../base/index.ts';
import { crc32 } from '../../../platform/index.ts';
import type { ChangeRecord } from './change-log.ts';

/** A piece of a journal. A frame with `notes` ends a save: only then do the frames before it count. */
export interface Frame {
  readonly records: readonly ChangeRecord[];
  readonly notes?: readonly string[];
  /** The notes once more, ahead of the records. So files that are rescued from a damaged save have theirs. */
  readonly earlyNotes?: readonly string[];
}

/** The checksum of all that follows it, the length of the JSON, and the length of the files' bytes after the JSON. */
const headBytes = 12;

/** The last bytes of a save. */
const seal = encodeText('"isEndOfSave":true}');

/** The frame that ends a save. */
export function encodeLastFrame(notes: readonly string[]): Uint8Array {
  const frame = { records: [], notes, isEndOfSave: true };
  return encodeFrame(frame);
}

/** Tells if a save was written to its end in the bytes that can't be decoded. If not, a crash has cut it short. */
export function hasEndOfSave(rest: Uint8Array): boolean {
  const wrongAtEnd = seal.filter((byte, index) => byte !== rest[rest.length - seal.length + index]);
  return wrongAtEnd.length <= 1 || Buffer.from(rest.buffer, rest.byteOffset, rest.length).includes(Buffer.from(seal));
}

/** Tells if the bytes that can't be decoded end in zeros, though their first frame is not cut short. */
export function hasZeroedEnd(rest: Uint8Array): boolean {
  if (rest.length < headBytes || rest.at(-1) !== 0) return false;
  const head = new DataView(rest.buffer, rest.byteOffset);
  return headBytes + head.getUint32(4) + head.getUint32(8) <= rest.length;
}

/** The bytes of a frame. They share nothing with the records. */
export function encodeFrame(frame: Frame): Uint8Array {
  const parts = frame.records.flatMap((record) => ('bytes' in record ? [record.bytes] : []));
  const records = frame.records.map((one) => ('bytes' in one ? { ...one, bytes: one.bytes.length } : one));
  const json = encodeText(JSON.stringify({ ...frame, records }));
  const bytes = concatBytes([new Uint8Array(headBytes), json, ...parts]);
  const head = new DataView(bytes.buffer, bytes.byteOffset);
  head.setUint32(4, json.length);
  head.setUint32(8, bytes.length - headBytes - json.length);
  head.setUint32(0, crc32(bytes.subarray(4)));
  return bytes;
}

/** The frames of a journal, each with the place where it ends, up to the first one that is torn or damaged. */
export function* decodeFrames(bytes: Uint8Array): Generator<Frame & { readonly end: number }> {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  for (let start = 0; start + headBytes <= bytes.length;) {
    let at = start + headBytes + view.getUint32(start + 4);
    const end = at + view.getUint32(start + 8);
    if (end > bytes.length || at === start + headBytes) return;
    if (view.getUint32(start) !== crc32(bytes.subarray(start + 4, end)) >>> 0) return;
    const frame = JSON.parse(decodeText(bytes.subarray(start + headBytes, at))) as Frame;
    const records = frame.records.map((one) =>
      'bytes' in one ? { ...one, bytes: bytes.subarray(at, (at += Number(one.bytes))) } : one,
    );
    yield { ...frame, records, end };
    start = end;
  }
}
