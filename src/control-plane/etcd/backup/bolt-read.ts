import {
  BackupError,
  type Entry,
  bucketBytes,
  checksumOfMeta,
  elementBytes,
  headBytes,
  metaAt,
  pageType,
  signature,
  viewOf,
} from './bolt-format.ts';

/** A bbolt file that is read once, from its first bucket to its last. */
export interface BoltFile {
  /** The length of the pages that the file uses. */
  readonly sizeBytes: number;
  readonly buckets: Iterable<{ readonly name: Uint8Array; readonly entries: Iterable<Entry> }>;
}

const damaged = (what: string) => new BackupError(`the snapshot is damaged: ${what}`);

/**
 * Opens a file that anybody may have made. No byte is read twice, so the work is linear in the file's length. Throws
 * BackupError, also while it is read.
 */
export function openBolt(file: Uint8Array): BoltFile {
  const { pageBytes, pageCount, root } = newestMeta(file);
  if (pageCount * pageBytes > file.length)
    throw damaged(`it has ${file.length} bytes, but should have ${pageCount * pageBytes}`);
  const isRead = new Uint8Array(pageCount);

  const takePage = (id: number): Uint8Array => {
    if (id < 2 || id >= pageCount) throw damaged(`it has no page ${id}`);
    const head = viewOf(file.subarray(id * pageBytes));
    const end = id + 1 + head.getUint32(12, true);
    if (numberAt(head, 0) !== id || end > pageCount) throw damaged(`page ${id} has a wrong header`);
    if (isRead.subarray(id, end).includes(1)) throw damaged(`page ${id} is used twice`);
    isRead.fill(1, id, end);
    return file.subarray(id * pageBytes, end * pageBytes);
  };

  function* entriesBelow(top: Uint8Array): Generator<Entry> {
    const waiting = [top];
    for (let page = waiting.pop(); page !== undefined; page = waiting.pop()) {
      const { type, view, offsets } = elementsOf(page);
      if (type === pageType.leaf) yield* entriesOfLeaf(page, offsets);
      else for (const at of offsets.reverse()) waiting.push(takePage(numberAt(view, at + 8)));
    }
  }

  function* buckets() {
    for (const { key, value, isBucket } of entriesBelow(takePage(root))) {
      if (!isBucket || value.length < bucketBytes) throw damaged('its list of buckets is wrong');
      const id = numberAt(viewOf(value), 0);
      yield { name: key, entries: entriesBelow(id === 0 ? value.subarray(bucketBytes) : takePage(id)) };
    }
  }
  return { sizeBytes: pageCount * pageBytes, buckets: buckets() };
}

const numberAt = (view: DataView, at: number): number => Number(view.getBigUint64(at, true));

/** A file has two meta pages. The valid one with the later transaction counts. */
function newestMeta(file: Uint8Array) {
  const first = metaOf(file);
  const second = metaOf(file.subarray(first?.pageBytes ?? 4096));
  const newest = second !== undefined && second.transaction > (first?.transaction ?? -1) ? second : first;
  // bbolt's own words come first.
  if (newest === undefined) throw new BackupError('invalid database: this file is not a snapshot of etcd');
  return newest;
}

function metaOf(page: Uint8Array) {
  if (page.length < metaAt.end) return undefined;
  const view = viewOf(page);
  const pageBytes = view.getUint32(metaAt.pageBytes, true);
  const isValid =
    view.getUint32(metaAt.magic, true) === signature.magic &&
    view.getUint32(metaAt.version, true) === signature.version &&
    view.getBigUint64(metaAt.checksum, true) === checksumOfMeta(page) &&
    pageBytes >= 512;
  if (!isValid) return undefined;
  return {
    pageBytes,
    root: numberAt(view, metaAt.root),
    pageCount: numberAt(view, metaAt.pageCount),
    transaction: numberAt(view, metaAt.transaction),
  };
}

function elementsOf(page: Uint8Array) {
  if (page.length < headBytes) throw damaged('a bucket is cut off');
  const view = viewOf(page);
  const [type, count] = [view.getUint16(8, true), view.getUint16(10, true)];
  if ((type !== pageType.leaf && type !== pageType.branch) || headBytes + count * elementBytes > page.length)
    throw damaged(`page ${numberAt(view, 0)} has a wrong header`);
  return { type, view, offsets: Array.from({ length: count }, (_, index) => headBytes + index * elementBytes) };
}

function* entriesOfLeaf(page: Uint8Array, offsets: readonly number[]): Generator<Entry> {
  const view = viewOf(page);
  let end = 0;
  for (const at of offsets) {
    const keyAt = at + view.getUint32(at + 4, true);
    const valueAt = keyAt + view.getUint32(at + 8, true);
    const overlaps = keyAt < end;
    end = valueAt + view.getUint32(at + 12, true);
    if (overlaps || end > page.length) throw damaged(`a key of page ${numberAt(view, 0)} is out of its place`);
    const isBucket = (view.getUint32(at, true) & 1) === 1;
    yield { key: page.subarray(keyAt, valueAt), value: page.subarray(valueAt, end), isBucket };
  }
}
