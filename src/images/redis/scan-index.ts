import type { Work } from '../../linux/lib/index.ts';

/** The cursor of the next page, which is 0 after the last, and the names of this one. */
export interface Page {
  readonly cursor: number;
  readonly names: readonly string[];
}

/**
 * Sorts the names of a collection into buckets by their hashes. A cursor counts the buckets from its highest bit, so a
 * scan finds each name that stays, even if the number of buckets changes. Redis: dict.c, dictScan.
 */
class ScanIndex {
  private readonly buckets: (string[] | undefined)[];

  constructor(count: number) {
    this.buckets = new Array(2 ** Math.max(2, 32 - Math.clz32(count)));
  }

  /** False if the collection has grown or shrunk so much that it needs a new index. */
  fits(count: number): boolean {
    return count <= this.buckets.length * 2 && count >= this.buckets.length >> 3;
  }

  add(name: string): void {
    (this.buckets[this.placeOf(name)] ??= []).push(name);
  }

  remove(name: string): void {
    const bucket = this.buckets[this.placeOf(name)] as string[];
    bucket.splice(bucket.indexOf(name), 1);
  }

  /** Takes whole buckets until it has `count` names. */
  page(from: number, count: number): Page {
    const names: string[] = [];
    let cursor = from & (this.buckets.length - 1);
    do {
      for (const name of this.buckets[cursor] ?? []) names.push(name);
      let bit = this.buckets.length >> 1;
      for (; (cursor & bit) !== 0; bit >>= 1) cursor ^= bit;
      cursor |= bit;
    } while (cursor !== 0 && names.length < count);
    return { cursor, names };
  }

  /** FNV-1a, with its high bits mixed into the low ones. */
  private placeOf(name: string): number {
    let hash = 0x811c9dc5;
    for (let at = 0; at < name.length; at++) hash = Math.imul(hash ^ name.charCodeAt(at), 0x01000193);
    return (hash ^ (hash >>> 15)) & (this.buckets.length - 1);
  }
}

/** A collection that gets an index at its first scan. */
export interface Scannable {
  index: ScanIndex | undefined;
  readonly size: number;
  keys(): Iterable<string>;
}

/** One page of a scan. Nothing else may change the collection meanwhile. */
export function* readPage(collection: Scannable, cursor: number, count: number): Work<Page> {
  if (collection.index === undefined) {
    const index = new ScanIndex(collection.size);
    for (const name of collection.keys()) {
      index.add(name);
      yield;
    }
    collection.index = index;
  }
  return collection.index.page(cursor, count);
}

/** A Map that can be scanned. */
export class ScanMap<T> extends Map<string, T> implements Scannable {
  index: ScanIndex | undefined;

  override set(name: string, value: T): this {
    if (this.index !== undefined && !this.has(name)) indexOf(this)?.add(name);
    return super.set(name, value);
  }

  override delete(name: string): boolean {
    if (this.index !== undefined && this.has(name)) indexOf(this)?.remove(name);
    return super.delete(name);
  }
}

/** A Set that can be scanned. */
export class ScanSet extends Set<string> implements Scannable {
  index: ScanIndex | undefined;

  override add(name: string): this {
    if (this.index !== undefined && !this.has(name)) indexOf(this)?.add(name);
    return super.add(name);
  }

  override delete(name: string): boolean {
    if (this.index !== undefined && this.has(name)) indexOf(this)?.remove(name);
    return super.delete(name);
  }
}

/** The index of a collection, unless it no longer fits. Then the next page makes a new one. */
function indexOf(collection: Scannable): ScanIndex | undefined {
  if (collection.index?.fits(collection.size) === false) collection.index = undefined;
  return collection.index;
}
