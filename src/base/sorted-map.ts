/** A chunk with more keys than this is split in two. Small chunks make insertions fast. */
const chunkLengthMax = 256;

/** A map ordered by key (UTF-16 code units): get in O(1), new keys and delete in O(log n), and cheap ordered scans. */
export class SortedMap<V> {
  private readonly values = new Map<string, V>();
  /** The keys in order. */
  private readonly chunks: string[][] = [[]];

  get size(): number {
    return this.values.size;
  }

  get(key: string): V | undefined {
    return this.values.get(key);
  }

  set(key: string, value: V): void {
    const { size } = this.values;
    if (this.values.set(key, value).size === size) return;
    const chunkIndex = this.chunkIndex(key);
    const chunk = this.chunks[chunkIndex] as string[];
    chunk.splice(lowerBound(chunk, key), 0, key);
    if (chunk.length > chunkLengthMax) this.chunks.splice(chunkIndex + 1, 0, chunk.splice(chunk.length >> 1));
  }

  delete(key: string): boolean {
    if (!this.values.delete(key)) return false;
    const chunkIndex = this.chunkIndex(key);
    const chunk = this.chunks[chunkIndex] as string[];
    chunk.splice(lowerBound(chunk, key), 1);
    if (chunk.length === 0 && this.chunks.length > 1) this.chunks.splice(chunkIndex, 1);
    return true;
  }

  /** Entries with from ≤ key < to, in order; without `to`, up to the end. Do not change the map meanwhile. */
  *range(from: string, to?: string): IterableIterator<[key: string, value: V]> {
    for (let chunkIndex = this.chunkIndex(from); chunkIndex < this.chunks.length; chunkIndex++) {
      const chunk = this.chunks[chunkIndex] as string[];
      for (let index = lowerBound(chunk, from); index < chunk.length; index++) {
        const key = chunk[index] as string;
        if (to !== undefined && key >= to) return;
        yield [key, this.values.get(key) as V];
      }
    }
  }

  /** The last chunk whose first key is ≤ key. */
  private chunkIndex(key: string): number {
    let low = 0;
    let high = this.chunks.length - 1;
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      if ((this.chunks[middle]?.[0] as string) <= key) low = middle;
      else high = middle - 1;
    }
    return low;
  }
}

/** The first index whose key is ≥ key. */
function lowerBound(keys: readonly string[], key: string): number {
  let low = 0;
  let high = keys.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((keys[middle] as string) < key) low = middle + 1;
    else high = middle;
  }
  return low;
}
