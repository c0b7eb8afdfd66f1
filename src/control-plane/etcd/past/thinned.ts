import type { StoreFile } from '../wal/file-names.ts';
import { readFile } from '../wal/read-file.ts';
import type { ChangeRecord } from '../wal/record.ts';
import { RecordWriter } from '../wal/record-writer.ts';
import type { StoredValue, StoreEvent } from '../store.ts';

/** So many bytes are encoded at once, which takes about a millisecond. */
const sliceBytes = 128 * 1024;

/**
 * Copies a log or a snapshot without the keys that the past leaves out. Every revision keeps its record, even if the
 * record is empty now. A log is copied up to a revision, because an interrupted write may follow. Throws if something
 * is missing. A slice is valid until the next one is asked for.
 */
export function* thinned(
  bytes: Uint8Array,
  file: StoreFile,
  untilRevision: number,
  isKept: (key: string) => boolean,
): Generator<Uint8Array, void, undefined> {
  const writer = new RecordWriter(2 * sliceBytes);
  let { revision } = file;
  let [readCount, keptCount] = [0, 0];
  let hasEnd = false;
  for (const entry of readFile(bytes, file.format)) {
    if (entry.type === 'gap') continue; // what is missing is noticed at the end
    const { record } = entry;
    if (record.type === 'change' && record.revision === revision + 1 && revision < untilRevision) {
      writer.change({ revision: ++revision, events: keptEvents(record, isKept) });
    } else if (record.type === 'key-value') {
      readCount++;
      if (isKept(record.key)) {
        keptCount++;
        writer.keyValue({ ...record, value: valueOf(record.value) });
      }
    } else if (record.type === 'end') {
      hasEnd = record.keyCount === readCount;
      writer.end(record.revision, keptCount);
    }
    if (writer.lengthBytes < sliceBytes) continue;
    yield writer.bytes();
    writer.clear();
  }
  if (file.kind === 'log' ? revision !== untilRevision : !hasEnd) throw new Error(`${file.name} is damaged`);
  yield writer.bytes();
}

function keptEvents({ revision, operations }: ChangeRecord, isKept: (key: string) => boolean): readonly StoreEvent[] {
  const events: StoreEvent[] = [];
  for (const { key, value, lease } of operations) {
    if (!isKept(key)) continue;
    // The log has only key, value and lease.
    const keyValue = {
      key,
      value: valueOf(value ?? noBytes),
      createRevision: 0,
      modRevision: revision,
      version: 0,
      ...(lease !== undefined && { lease }),
    };
    events.push({ type: value === undefined ? 'delete' : 'put', key, keyValue });
  }
  return events;
}

const noBytes = new Uint8Array();
const valueOf = (bytes: Uint8Array): StoredValue => ({ object: undefined, bytes: () => bytes });
