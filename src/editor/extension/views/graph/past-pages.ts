import type { KubernetesList, KubernetesObject, ResourceName } from '../../../../kubernetes/api/index.ts';
import { graphBatchMax } from '../../../protocol/index.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';

/** The graph shows at most so many objects of a resource from the past. */
const objectsMax = 10_000;

/** Lists a resource as it was at a revision. */
export async function* pagesOfPast(
  { transport }: Pick<ClusterSession, 'transport'>,
  { group, version, resource }: ResourceName,
  revision: string,
): AsyncGenerator<readonly KubernetesObject[]> {
  let count = 0;
  let token: string | undefined;
  do {
    const from =
      token === undefined ? { resourceVersion: revision, resourceVersionMatch: 'Exact' as const } : { continue: token };
    const query = { ...from, limit: graphBatchMax };
    const page = (await transport.request({ verb: 'list', group, version, resource, query })) as KubernetesList;
    yield page.items;
    count += page.items.length;
    token = page.metadata.continue || undefined;
  } while (token !== undefined && count < objectsMax);
}
