import { encodeText, jsonEqual } from '../../../base/index.ts';
import type { KubernetesObject } from '../../../kubernetes/api/index.ts';
import { reviveStoredValue } from '../../../control-plane/apiserver/index.ts';
import type { StoredValue } from '../../../control-plane/etcd/index.ts';

/** The key prefixes that a restore treats in its own way. */
export const prefix = {
  registry: '/registry/',
  clocks: '/registry/clocks/',
  events: '/registry/events/',
  leases: '/registry/leases/',
  namespaces: '/registry/namespaces/',
  nodes: '/registry/minions/',
  pods: '/registry/pods/',
  secrets: '/registry/secrets/',
  faults: '/registry/faults/',
  machines: '/registry/machines/',
} as const;

/** Undefined if the value is no object: somebody has written it with etcdctl. */
export const objectIn = (value: StoredValue | undefined) => value?.object as KubernetesObject | undefined;

/** An object as bytes without a resourceVersion. The API server checks such a value before it uses it. */
export function valueFor({ metadata: { resourceVersion, ...metadata }, ...rest }: KubernetesObject): StoredValue {
  return reviveStoredValue(encodeText(JSON.stringify({ ...rest, metadata })), 0);
}

/** True if two values differ at most in their resourceVersion. */
export const isEqual = (one: StoredValue, other: StoredValue | undefined): boolean =>
  isSameIn(one, other, (object) => ({ ...object, metadata: { ...object.metadata, resourceVersion: '' } }));

/** True if two values ask for the same. What the server and the controllers add does not count. */
export const meansTheSame = (one: StoredValue, other: StoredValue | undefined): boolean =>
  isSameIn(one, other, (object) => {
    const { labels, annotations, ownerReferences } = object.metadata;
    const owners = Array.isArray(ownerReferences) ? ownerReferences.map((owner) => owner?.name) : [];
    return { ...object, status: null, metadata: [labels ?? {}, annotations ?? {}, owners] };
  });

function isSameIn(one: StoredValue, other: StoredValue | undefined, part: (object: KubernetesObject) => object) {
  if (one === other || other === undefined) return one === other;
  const [first, second] = [objectIn(one), objectIn(other)];
  if (first !== undefined && second !== undefined) return jsonEqual(part(first), part(second));
  const [bytes, otherBytes] = [one.bytes(), other.bytes()];
  return bytes.length === otherBytes.length && bytes.every((byte, at) => byte === otherBytes[at]);
}
