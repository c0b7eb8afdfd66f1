import { decodeText } from '../../../base/index.ts';
import { batchBytes, firstFormatFrameAt } from './first-format.ts';
import { frameAt, type LogRecord, PayloadReader, possibleStart } from './record.ts';

/** Values are copied out of a larger file in blocks of this size, so that one value does not keep all in memory. */
export const blockBytes = 1024 * 1024;

/** Damaged bytes are searched for keys up to this length. */
const searchedBytesMax = 1024 * 1024;

/** A record, or damaged bytes with the keys that can still be read in them. */
export type FileEntry =
  | { readonly type: 'record'; readonly record: LogRecord; readonly offset: number }
  | { readonly type: 'gap'; readonly offset: number; readonly end: number; readonly keys: readonly string[] };

/** Reads the file's records in order. After damaged bytes, continues with the next intact record. */
export function* readFile(file: Uint8Array, format: 1 | 2): Generator<FileEntry, void, undefined> {
  const view = new DataView(file.buffer, file.byteOffset, file.byteLength);
  const skippedBytes = format === 1 ? batchBytes : 0;
  const frameOf = (offset: number) =>
    format === 1 ? firstFormatFrameAt(file, view, offset) : frameAt(file, view, offset);
  const nextStart = (offset: number) => {
    for (let at = offset; at < file.length; at++) {
      if (format === 2) at = possibleStart(file, at);
      if (at < 0) break;
      if (frameOf(at) !== undefined) return at;
    }
    return file.length;
  };
  // A Buffer's parts would be Buffers too.
  let reader = new PayloadReader(new Uint8Array(file.buffer, file.byteOffset, file.length));
  let [blockStart, blockEnd] = [0, file.buffer.byteLength <= blockBytes ? file.length : 0];
  for (let offset = 0; offset < file.length;) {
    const frame = frameOf(offset);
    if (frame === undefined) {
      const end = nextStart(offset + 1);
      yield { type: 'gap', offset, end, keys: keysIn(file.subarray(offset, Math.min(end, offset + searchedBytesMax))) };
      offset = end;
      continue;
    }
    if (frame.end > blockEnd) {
      blockStart = frame.start;
      blockEnd = Math.min(file.length, Math.max(frame.end, blockStart + blockBytes));
      reader = new PayloadReader(new Uint8Array(file.subarray(blockStart, blockEnd))); // a copy
    }
    const record = reader.read(frame.start - blockStart, skippedBytes);
    if (record !== undefined) yield { type: 'record', record, offset };
    offset = frame.end;
  }
}

/** The keys that stand in damaged bytes. A single wrong byte rarely hits the key itself. */
function keysIn(bytes: Uint8Array): readonly string[] {
  return [...new Set(decodeText(bytes).match(/\/registry\/[\w.:/-]+/g))];
}
