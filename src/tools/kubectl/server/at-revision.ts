import { apiVersionOf, type KubernetesList, type KubernetesObject } from '../../../kubernetes/api/index.ts';
import type { ApiRequest, Transport } from '../../../kubernetes/client/index.ts';
import type { Kubectl } from '../kubectl.ts';
import type { RequestOptions } from './api.ts';
import type { Place } from './write-objects.ts';
import { notFoundError, pathOf } from './mapping.ts';

/** The query that asks a list for the objects as they were at a revision. */
export const exactly = (revision: number) => ({
  resourceVersion: String(revision),
  resourceVersionMatch: 'Exact' as const,
});

/** Reads one object as it was at a revision. Only lists can do this, so it asks for a list of one name. */
export async function getPast(
  kubectl: Kubectl,
  { mapping, namespace, name }: Place,
  revision: number,
  options: RequestOptions,
): Promise<KubernetesObject> {
  const answer = await kubectl.api.get<KubernetesList & { readonly rows?: readonly unknown[] }>(
    pathOf(mapping, namespace),
    { ...options, query: { ...options.query, fieldSelector: `metadata.name=${name}`, ...exactly(revision) } },
  );
  if (answer.rows !== undefined && answer.rows.length > 0) return answer as unknown as KubernetesObject;
  const [item] = answer.items ?? [];
  if (item === undefined) throw notFoundError(mapping, name);
  return { ...item, apiVersion: apiVersionOf(mapping), kind: mapping.kind };
}

/** Shows the cluster as it was at a revision, to code that reads objects. */
export function pastTransport(transport: Pick<Transport, 'request'>, revision: number): Pick<Transport, 'request'> {
  return {
    async request(request: ApiRequest) {
      const { verb, name, query, ...place } = request;
      if (verb === 'list') return transport.request({ ...request, query: { ...query, ...exactly(revision) } });
      if (verb !== 'get' || name === undefined || request.subresource !== undefined) return transport.request(request);
      const fieldSelector = `metadata.name=${name}`;
      const list = await transport.request({ ...place, verb: 'list', query: { fieldSelector, ...exactly(revision) } });
      const [item] = (list as KubernetesList).items;
      if (item === undefined) throw notFoundError(request, name);
      return item;
    },
  };
}
