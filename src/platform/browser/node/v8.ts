/** Both ends of each pipe are in one thread here. So the bytes only name a copy, which can be taken once. */

const copies = new Map<string, unknown>();
let lastId = 0;

/** Bytes for `deserialize` in this thread. */
export function serialize(value: unknown): Buffer {
  const id = String(++lastId);
  copies.set(id, structuredClone(value));
  return Buffer.from(id);
}

/** The value that `serialize` has copied. */
export function deserialize(bytes: Uint8Array): unknown {
  const id = new TextDecoder().decode(bytes);
  const value = copies.get(id);
  if (!copies.delete(id)) throw new Error('Unable to deserialize cloned data.');
  return value;
}

/** Only Chromium has this, and not in a Worker. */
interface HeapFacts {
  readonly memory?: { readonly usedJSHeapSize: number; readonly jsHeapSizeLimit: number };
}
const heapBytesDefault = 2 * 1024 ** 3;

/** The three numbers that a lab reads. Where the browser does not measure the heap, it counts as empty. */
export function getHeapStatistics(): Record<'used_heap_size' | 'external_memory' | 'heap_size_limit', number> {
  const { memory } = performance as HeapFacts;
  return {
    used_heap_size: memory?.usedJSHeapSize ?? 0,
    external_memory: 0,
    heap_size_limit: memory?.jsHeapSizeLimit ?? heapBytesDefault,
  };
}
