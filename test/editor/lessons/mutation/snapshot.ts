import { isDeepStrictEqual } from 'node:util';
import { until } from '../../../../scripts/lesson/until.ts';
import type { LabSession } from '../../../../src/editor/extension/cluster/connection/session.ts';
import { type KubernetesObject, resourceRefs } from '../../../../src/kubernetes/api/index.ts';
import { unlessGone } from '../../../../src/kubernetes/client/index.ts';

/** Remembers the objects of some kinds. The result puts them back, and waits until there are as many pods as before. */
export async function takeSnapshot(
  { client, discovery, clock }: LabSession,
  kinds: readonly string[],
): Promise<() => Promise<void>> {
  const resources = [...new Set(kinds)].flatMap((kind) => discovery.resources.find((one) => one.kind === kind) ?? []);
  const saved = await Promise.all(
    resources.map(async (ref) => ({ api: client.resource(ref), before: (await client.resource(ref).list()).items })),
  );
  const countPods = async (): Promise<string> => {
    const fieldSelector = 'metadata.namespace!=kube-system,status.phase!=Succeeded,status.phase!=Failed';
    const { items } = await client.resource(resourceRefs.Pod).list({ fieldSelector });
    // Waiting out the grace period would take most of a mutant's time.
    for (const { metadata } of items.filter((pod) => (pod.metadata.deletionGracePeriodSeconds ?? 0) > 1))
      await unlessGone(client.resource(resourceRefs.Pod).delete(metadata, { gracePeriodSeconds: 1 }));
    return `${items.length} pods`;
  };
  const podsBefore = await countPods();

  /** True if there was nothing to do. */
  const restoreOnce = async (): Promise<boolean> => {
    const writes: Promise<unknown>[] = [];
    for (const { api, before } of saved) {
      const { items } = await api.list();
      const remove = ({ metadata }: KubernetesObject): Promise<unknown> =>
        unlessGone(api.delete(metadata, { propagationPolicy: 'Background', gracePeriodSeconds: 1 }));
      for (const now of items.filter(hasNoOwner)) {
        const old = before.find((one) => isSameObject(one, now));
        if (old === undefined) writes.push(remove(now));
        else if (!isDeepStrictEqual(contentOf(old), contentOf(now))) {
          const metadata = { ...now.metadata, annotations: old.metadata.annotations ?? {} };
          // A Job's template can't be changed.
          writes.push(api.ref.kind === 'Job' ? remove(now) : api.update({ ...old, metadata }));
        }
      }
      for (const old of before.filter((one) => hasNoOwner(one) && !items.some((now) => isSameObject(one, now))))
        writes.push(api.create(JSON.parse(appliedText(old) ?? '')));
      await Promise.allSettled(writes); // a conflict is tried again
    }
    return writes.length === 0;
  };
  return async () => {
    await until(() => 'the objects are not restored', restoreOnce, 3000);
    await clock.sleep(4000);
    await until(
      () => `there are not ${podsBefore} again`,
      async () => (await countPods()) === podsBefore,
      4000,
    );
  };
}

const hasNoOwner = ({ metadata }: KubernetesObject): boolean => metadata.ownerReferences === undefined;

const isSameObject = ({ metadata: a }: KubernetesObject, { metadata: b }: KubernetesObject): boolean =>
  a.name === b.name && a.namespace === b.namespace;

const appliedText = ({ metadata }: KubernetesObject): string | undefined =>
  metadata.annotations?.['kubectl.kubernetes.io/last-applied-configuration'];

/** A recreated Job has another uid in its selector. */
const contentOf = (object: KubernetesObject): unknown =>
  JSON.parse(JSON.stringify({ ...object, metadata: undefined, status: undefined }).replaceAll(object.metadata.uid, ''));
