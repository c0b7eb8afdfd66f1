import {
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

/** A bucket to write. Its entries come in the order of their keys. */
export interface Bucket {
  readonly name: Uint8Array;
  entries(): Iterable<Entry>;
}

/** Where the tree starts and where the file ends, in pages. */
export interface Layout {
  readonly root: number;
  readonly pageCount: number;
}

/** An entry of a leaf, or of a branch, where it leads to a child. */
type Element = Entry & { readonly child?: number };

const pageBytes = 4096;
const freelistPage = 2;
const noBytes = new Uint8Array(0);

/** The first pages of a file: two meta pages and an empty list of free pages. */
export function firstPages(layout: Layout): Uint8Array[] {
  const metaPage = (id: number) => {
    const page = newPage(id, pageType.meta, 0, pageBytes);
    const view = viewOf(page);
    view.setUint32(metaAt.magic, signature.magic, true);
    view.setUint32(metaAt.version, signature.version, true);
    view.setUint32(metaAt.pageBytes, pageBytes, true);
    view.setUint32(metaAt.root, layout.root, true);
    view.setUint32(metaAt.freelist, freelistPage, true);
    view.setUint32(metaAt.pageCount, layout.pageCount, true);
    view.setUint32(metaAt.transaction, id, true);
    view.setBigUint64(metaAt.checksum, checksumOfMeta(page), true);
    return page;
  };
  return [metaPage(0), metaPage(1), newPage(freelistPage, pageType.freelist, 0, pageBytes)];
}

/** Makes all other pages, one by one, leaves first. The buckets must be in the order of their names. */
export function* treePages(buckets: readonly Bucket[]): Generator<Uint8Array, Layout> {
  let pageCount = freelistPage + 1;

  function* tree(elements: Iterable<Element>, type: number): Generator<Uint8Array, number> {
    const above: Element[] = [];
    for (const group of groupsOf(elements)) {
      const page = nodePage(pageCount, type, group);
      above.push({ key: group[0]?.key ?? noBytes, value: noBytes, child: pageCount });
      pageCount += page.length / pageBytes;
      yield page;
    }
    return above.length === 1 ? (above[0]?.child as number) : yield* tree(above, pageType.branch);
  }

  const roots: Entry[] = [];
  for (const bucket of buckets) {
    const value = new Uint8Array(bucketBytes);
    viewOf(value).setUint32(0, yield* tree(bucket.entries(), pageType.leaf), true);
    roots.push({ key: bucket.name, value, isBucket: true });
  }
  const root = yield* tree(roots, pageType.leaf);
  return { root, pageCount };
}

const lengthOf = (element: Element): number => elementBytes + element.key.length + element.value.length;

/** Fills pages. No group has only one element unless it is all there is: bbolt needs two children in a branch. */
function* groupsOf(elements: Iterable<Element>): Generator<readonly Element[]> {
  let full: Element[] = [];
  let group: Element[] = [];
  let bytes = headBytes;
  for (const element of elements) {
    if (group.length >= 2 && bytes + lengthOf(element) > Math.ceil(bytes / pageBytes) * pageBytes) {
      if (full.length > 0) yield full;
      [full, group, bytes] = [group, [], headBytes];
    }
    group.push(element);
    bytes += lengthOf(element);
  }
  if (full.length > 0 && group.length >= 2) yield* [full, group];
  else yield [...full, ...group];
}

function nodePage(id: number, type: number, elements: readonly Element[]): Uint8Array {
  const usedBytes = elements.reduce((sum, element) => sum + lengthOf(element), headBytes);
  const page = newPage(id, type, elements.length, usedBytes);
  const view = viewOf(page);
  let dataAt = headBytes + elements.length * elementBytes;
  for (const [index, { key, value, isBucket, child }] of elements.entries()) {
    const at = headBytes + index * elementBytes;
    const fields =
      child === undefined
        ? [isBucket ? 1 : 0, dataAt - at, key.length, value.length]
        : [dataAt - at, key.length, child];
    for (const [field, number] of fields.entries()) view.setUint32(at + field * 4, number, true);
    page.set(key, dataAt);
    page.set(value, dataAt + key.length);
    dataAt += key.length + value.length;
  }
  return page;
}

/** A page that is too long runs on into the pages behind it. */
function newPage(id: number, type: number, count: number, usedBytes: number): Uint8Array {
  const pages = Math.ceil(usedBytes / pageBytes);
  const page = new Uint8Array(pages * pageBytes);
  const view = viewOf(page);
  view.setUint32(0, id, true);
  view.setUint16(8, type, true);
  view.setUint16(10, count, true);
  view.setUint32(12, pages - 1, true);
  return page;
}
