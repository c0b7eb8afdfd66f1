import type { KubernetesObject } from '../../../../kubernetes/api/index.ts';
import { textInside } from '../../errors.ts';
import type { Kubectl } from '../../kubectl.ts';
import { type Controller, type Revision, revisionListOf, revisionsIn } from '../../resources/rollouts.ts';
import type { LoadedTarget } from '../../resources/select.ts';

/** Reads all revisions of an object, oldest first. */
export async function readRevisions(
  kubectl: Kubectl,
  { mapping, namespace, object }: LoadedTarget,
): Promise<readonly Revision[]> {
  const controller = { ...object, kind: mapping.kind } as Controller;
  const { resource, labelSelector } = revisionListOf(controller);
  const path = `/apis/apps/v1/namespaces/${encodeURIComponent(namespace)}/${resource}`;
  const { items } = await kubectl.api
    .get<{ readonly items: readonly KubernetesObject[] }>(path, { query: { labelSelector } })
    .catch((error: unknown) => {
      const what =
        resource === 'replicasets'
          ? 'failed to retrieve replica sets from deployment'
          : `unable to find history controlled by ${mapping.kind}`;
      throw new Error(`${what} ${object.metadata.name}: ${textInside(error)}`);
    });
  return revisionsIn(controller, items);
}
