import { serverText } from '../../../base/index.ts';
import type { ConfigMap } from '../../../kubernetes/api/index.ts';
import { isProtobuf, reviveStoredValue } from '../../../control-plane/apiserver/index.ts';
import { BackupError, type Pause, readBackup } from '../../../control-plane/etcd/backup/index.ts';
import { allKeys, type Store, StoreError } from '../../../control-plane/etcd/index.ts';
import { authorityIdOf } from '../authority-id.ts';
import { objectIn, prefix } from './keys.ts';
import type { LabFacts, Source } from './plan.ts';

/** The store as it was. Throws StoreError compacted or future-revision. */
export async function sourceAt(store: Store, revision: number): Promise<Source> {
  try {
    return { revision, items: (await store.range({ ...allKeys, revision })).items, hasSecrets: true };
  } catch (error) {
    if (!(error instanceof StoreError && error.code === 'compacted')) throw error;
    return { revision, items: (await store.range({ ...allKeys, revision, past: true })).items, hasSecrets: false };
  }
}

/** What a snapshot holds. Throws BackupError. */
export async function sourceIn(snapshot: Uint8Array, pause: Pause): Promise<Source> {
  const source = await readSnapshot(snapshot, pause);
  if (source.items.some(({ key, value }) => key.startsWith(prefix.registry) && isProtobuf(value.bytes())))
    throw new BackupError(
      serverText(
        'this snapshot comes from a real Kubernetes cluster: its objects are protobuf, and Drydock stores JSON. Export what you need there with kubectl get -o yaml, and apply it here',
      ),
    );
  return source;
}

/** The same for a snapshot that this lab has made. */
export async function readSnapshot(snapshot: Uint8Array, pause: Pause): Promise<Source> {
  const { revision, items } = await readBackup(snapshot, pause);
  // A value that is a part of the file would keep the whole file in memory.
  const own = items.map((item) => ({
    ...item,
    value: reviveStoredValue(new Uint8Array(item.value.bytes()), item.modRevision),
  }));
  return { revision, items: own, hasSecrets: true };
}

/** Each lab has its own certificate authority, which its API server publishes. */
export function isFromAnotherLab({ items }: Source, lab: LabFacts): boolean {
  const published = items.find(
    ({ key }) => key === '/registry/configmaps/kube-system/extension-apiserver-authentication',
  );
  const pem = (objectIn(published?.value) as ConfigMap | undefined)?.data?.['client-ca-file'] ?? '';
  return authorityIdOf(pem) !== authorityIdOf(lab.authorityPem);
}
