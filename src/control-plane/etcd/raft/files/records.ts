import { decodeText, encodeText } from '../../../../base/index.ts';
import { StoreError } from '../../store.ts';
import { frameAt, possibleStart } from '../../wal/record.ts';
import type { RecordWriter } from '../../wal/record-writer.ts';

/** A record of a member's files: a head in JSON, and values as they are. Its frame and checksums are those of wal/. */
export interface FileRecord<Head> {
  readonly head: Head;
  readonly values: readonly Uint8Array[];
}

/** Valid until the writer is used again. */
export function encodeRecord<Head>(writer: RecordWriter, { head, values }: FileRecord<Head>): Uint8Array {
  writer.clear();
  writer.parts([encodeText(JSON.stringify(head)), ...values]);
  return writer.bytes();
}

/** The records at the start of a file, and where they end. isTorn: bytes follow, but no whole record. */
export function decodeRecords<Head>(file: Uint8Array) {
  const view = new DataView(file.buffer, file.byteOffset, file.byteLength);
  const frameOf = (offset: number) => frameAt(file, view, offset);
  const records: FileRecord<Head>[] = [];
  let end = 0;
  for (let frame = frameOf(0); frame !== undefined; frame = frameOf(end)) {
    // A copy, so that one value does not keep the whole file in memory.
    const [head = new Uint8Array(), ...values] = split(new Uint8Array(file.subarray(frame.start + 1, frame.end)));
    records.push({ head: JSON.parse(decodeText(head)) as Head, values });
    end = frame.end;
  }
  let next = possibleStart(file, end);
  while (next >= 0 && frameOf(next) === undefined) next = possibleStart(file, next + 1);
  return { records, end, isTorn: end < file.length && next < 0 };
}

/** Says that a file of a member can't be trusted. Without an offset, the file is missing. */
export function damaged(member: string, file: string, offset?: number): StoreError {
  const what = offset === undefined ? 'is missing' : `is damaged at byte ${offset}`;
  return new StoreError('corrupt', `the file ${member}/${file} ${what}`);
}

function split(payload: Uint8Array): Uint8Array[] {
  const view = new DataView(payload.buffer);
  const parts: Uint8Array[] = [];
  for (let offset = 0; offset < payload.length;) {
    const end = offset + 4 + view.getUint32(offset);
    parts.push(payload.subarray(offset + 4, end));
    offset = end;
  }
  return parts;
}
