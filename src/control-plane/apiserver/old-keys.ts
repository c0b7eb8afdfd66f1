import type { KubernetesObject } from '../../kubernetes/api/index.ts';
import { type KeyValue, type Operation, prefixRangeEnd, type Store } from '../etcd/index.ts';
import { toKeyText } from './watchcache/index.ts';

/** The prefixes of earlier versions of Drydock, and today's. Roles and bindings only had other keys if not in ASCII. */
const prefixes = [
  ['/registry/replicationcontrollers/', '/registry/controllers/'],
  ['/registry/apiservices/', '/registry/apiregistration.k8s.io/apiservices/'],
  ['/registry/role', '/registry/role'],
  ['/registry/clusterrole', '/registry/clusterrole'],
] as const;

/** Moves the objects of an older lab to the keys that upstream has for them. */
export async function moveOldKeys(store: Store): Promise<void> {
  for (const [old, prefix] of prefixes) {
    const { items } = await store.range({ key: old, rangeEnd: prefixRangeEnd(old) });
    await Promise.all(
      items.flatMap((item) => {
        const rest = item.key.slice(old.length);
        const key = prefix + (toKeyText(rest) !== rest && isInLetters(item) ? toKeyText(rest) : rest);
        if (key === item.key) return [];
        const operations: Operation[] = [
          { type: 'put', key, value: () => item.value },
          { type: 'delete', key: item.key },
        ];
        return store.txn({
          compare: [
            { key, modRevision: 0 },
            { key: item.key, modRevision: item.modRevision },
          ],
          operations,
        });
      }),
    );
  }
}

/** True if the key has the letters of the name, not their bytes. */
function isInLetters({ key, value }: KeyValue): boolean {
  return key.endsWith(`/${(value.object as KubernetesObject | undefined)?.metadata.name}`);
}
