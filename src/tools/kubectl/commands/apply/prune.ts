import { apiVersionOf } from '../../../../kubernetes/api/index.ts';
import { messageOf } from '../../../../base/index.ts';
import { fail } from '../../errors.ts';
import type { Kubectl } from '../../kubectl.ts';
import { lastAppliedOf } from '../../resources/last-applied.ts';
import { listedTarget, type LoadedTarget } from '../../resources/select.ts';
import { listPages } from '../../server/list-pages.ts';
import type { Mapping } from '../../server/mapping.ts';
import { logPrefix } from '../../server/request-log.ts';

/** The kinds that are searched without --prune-allowlist, as apiVersion/Kind. Kubernetes: kubectl/pkg/util/prune. */
const defaultKinds =
  'v1/ConfigMap v1/Endpoints v1/PersistentVolumeClaim v1/Pod v1/ReplicationController v1/Secret v1/Service batch/v1/Job batch/v1/CronJob networking.k8s.io/v1/Ingress apps/v1/DaemonSet apps/v1/Deployment apps/v1/ReplicaSet apps/v1/StatefulSet v1/Namespace v1/PersistentVolume';

/** The kinds of --prune-allowlist, each as group/version/Kind. Throws with upstream's text. */
export async function readAllowlist({ mapper }: Kubectl, entries: readonly string[]): Promise<readonly Mapping[]> {
  const mappings: Mapping[] = [];
  for (const entry of entries) {
    const [group = '', version = '', kind = '', ...more] = entry.split('/');
    if (kind === '' || more.length > 0)
      fail(`invalid GroupVersionKind format: ${entry}, please follow <group/version/kind>`);
    const apiVersion = apiVersionOf({ group: group === 'core' ? '' : group, version });
    mappings.push(await mapper.ofKind(apiVersion, kind).catch((error: unknown) => fail(messageOf(error))));
  }
  return mappings;
}

/** Where to search for objects to delete, and which objects to keep. */
export interface PruneScope {
  readonly allowlist: readonly Mapping[];
  readonly namespaces: ReadonlySet<string>;
  readonly labelSelector: string;
  /** UIDs of the objects that were applied just now. */
  readonly kept: ReadonlySet<string>;
}

/** Finds the objects that were applied earlier but are no longer in the files. */
export async function* findPruned(
  kubectl: Kubectl,
  { allowlist, namespaces, labelSelector, kept }: PruneScope,
): AsyncIterable<LoadedTarget> {
  let mappings = allowlist;
  if (mappings.length === 0) {
    await kubectl.tell(
      `${logPrefix(kubectl.machine, 'W')} prune.go:71] Deprecated: kubectl apply will no longer prune non-namespaced resources by default when used with the --namespace flag in a future release. To preserve the current behaviour, list the resources you want to target explicitly in the --prune-allowlist flag.`,
    );
    mappings = await Promise.all(
      defaultKinds.split(' ').map((name) => {
        const slash = name.lastIndexOf('/');
        return kubectl.mapper.ofKind(name.slice(0, slash), name.slice(slash + 1));
      }),
    );
  }
  const places = [
    ...[...namespaces].flatMap((namespace) =>
      mappings.filter(({ namespaced }) => namespaced).map((mapping) => ({ mapping, namespace })),
    ),
    ...mappings.filter(({ namespaced }) => !namespaced).map((mapping) => ({ mapping, namespace: '' })),
  ];
  for (const { mapping, namespace } of places)
    for await (const { items } of listPages(kubectl, mapping, namespace, { labelSelector, chunkSize: 0 }))
      for (const item of items)
        if (lastAppliedOf(item) !== undefined && !kept.has(item.metadata.uid)) yield listedTarget(mapping, item);
}
