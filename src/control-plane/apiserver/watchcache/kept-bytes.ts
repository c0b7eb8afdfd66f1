import { encodedSize, type KubernetesObject } from '../../../kubernetes/api/index.ts';

/** The memory for an event without its objects: the event itself, and its entries in the store's lists. */
const eventBytes = 400;

/** The approximate memory of an old state, without what next shares. next is undefined after a deletion. */
export function keptBytes(previous: KubernetesObject | undefined, next: KubernetesObject | undefined): number {
  if (previous === undefined) return eventBytes;
  return eventBytes + unsharedBytes(previous, next) + encodedSize(previous);
}

/** The length of the value's JSON, without the parts that both values share. */
function unsharedBytes(value: unknown, other: unknown): number {
  if (value === other) return 0;
  if (typeof value === 'string') return value.length + 2;
  if (typeof value !== 'object' || value === null) return 5;
  let bytes = 2;
  if (Array.isArray(value)) {
    const others: readonly unknown[] = Array.isArray(other) ? other : [];
    for (let index = 0; index < value.length; index++) bytes += 1 + unsharedBytes(value[index], others[index]);
    return bytes;
  }
  const others = typeof other === 'object' && other !== null ? (other as Readonly<Record<string, unknown>>) : {};
  for (const key in value)
    bytes += key.length + 4 + unsharedBytes((value as Readonly<Record<string, unknown>>)[key], others[key]);
  return bytes;
}
