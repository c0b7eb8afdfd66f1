/** A chunk with more keys than this is split in two. Small chunks make insertions fast. */
const chunkLengthMax = 256;

/** Neighbours, in order. Each value is at the index of its key. */
interface Chunk<V> {
  readonly keys: string[];
  readonly values: V[];
}

/** A map ordered by key (UTF-16 code units): get in O(1), set and delete in O(log n), and cheap ordered scans. */
export class SortedMap<V> {
  private readonly byKey = new Map<string, V>();
  private readonly chunks: Chunk<V>[] = [{ keys: [], values: [] }];
  /** The smallest key that each chunk may have. */
  private readonly starts = [''];

  get size(): number {
    return this.byKey.size;
  }

  get(key: string): V | undefined {
    return this.byKey.get(key);
  }

  set(key: string, value: V): void {
    const { size } = this.byKey;
    const isNew = this.byKey.set(key, value).size > size;
    const chunkIndex = this.chunkIndex(key);
    const { keys, values } = this.chunks[chunkIndex] as Chunk<V>;
    const index = lowerBound(keys, key);
    if (!isNew) {
      values[index] = value;
      return;
    }
    keys.splice(index, 0, key);
    values.splice(index, 0, value);
    if (keys.length <= chunkLengthMax) return;
    const half = keys.length >> 1;
    this.starts.splice(chunkIndex + 1, 0, keys[half] as string);
    this.chunks.splice(chunkIndex + 1, 0, { keys: keys.splice(half), values: values.splice(half) });
  }

  delete(key: string): boolean {
    if (!this.byKey.delete(key)) return false;
    const chunkIndex = this.chunkIndex(key);
    const { keys, values } = this.chunks[chunkIndex] as Chunk<V>;
    const index = lowerBound(keys, key);
    keys.splice(index, 1);
    values.splice(index, 1);
    if (keys.length === 0 && chunkIndex > 0) for (const list of [this.chunks, this.starts]) list.splice(chunkIndex, 1);
    return true;
  }

  /**
   * The values with from ≤ key < to, in order; without `to`, up to the end. They come in slices, because a loop over an
   * array is many times faster than a generator. Do not change the map meanwhile.
   */
  *slices(from: string, to?: string): Generator<readonly V[], void, undefined> {
    const first = this.chunkIndex(from);
    const last = to === undefined ? this.chunks.length - 1 : this.chunkIndex(to);
    for (let chunkIndex = first; chunkIndex <= last; chunkIndex++) {
      const { keys, values } = this.chunks[chunkIndex] as Chunk<V>;
      const start = chunkIndex === first ? lowerBound(keys, from) : 0;
      const end = chunkIndex === last && to !== undefined ? lowerBound(keys, to) : keys.length;
      yield end - start === values.length ? values : values.slice(start, end);
    }
  }

  /** The last chunk that starts at or before a key. */
  private chunkIndex(key: string): number {
    const index = lowerBound(this.starts, key);
    return this.starts[index] === key ? index : index - 1;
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
