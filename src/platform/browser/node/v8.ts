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
