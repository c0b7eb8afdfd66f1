import type { ServerTranslator } from '../../../base/index.ts';
import type { KubernetesList, KubernetesObject, ResourceName } from '../../../kubernetes/api/index.ts';
import type { Transport } from '../../../kubernetes/client/index.ts';

/** How a description reads further objects, such as the pods of a node, events or endpoint slices. */
export interface DescribeContext {
  readonly transport: Pick<Transport, 'request'>;
  nowMs(): number;
  readonly showEvents: boolean;
  /** Reads lists in parts of this many objects; 0: in one part. */
  readonly chunkSize: number;
  /** The time zone for times, e.g. Asia/Seoul; by default the machine's. */
  readonly timeZone?: string;
  readonly translateServerTexts?: ServerTranslator | undefined;
}

export interface ListScope {
  /** Absent: all namespaces. */
  readonly namespace?: string | undefined;
  readonly labelSelector?: string;
  readonly fieldSelector?: string;
}

/** The resources that descriptions read besides the described object. */
export const read = {
  pods: { group: '', version: 'v1', resource: 'pods' },
  events: { group: '', version: 'v1', resource: 'events' },
  services: { group: '', version: 'v1', resource: 'services' },
  secrets: { group: '', version: 'v1', resource: 'secrets' },
  limitRanges: { group: '', version: 'v1', resource: 'limitranges' },
  resourceQuotas: { group: '', version: 'v1', resource: 'resourcequotas' },
  endpointSlices: { group: 'discovery.k8s.io', version: 'v1', resource: 'endpointslices' },
  replicaSets: { group: 'apps', version: 'v1', resource: 'replicasets' },
  leases: { group: 'coordination.k8s.io', version: 'v1', resource: 'leases' },
  autoscalers: { group: 'autoscaling', version: 'v2', resource: 'horizontalpodautoscalers' },
} as const satisfies Readonly<Record<string, ResourceName>>;

/** One more object. Rejects with StatusError. */
export async function readObject<T extends KubernetesObject>(
  context: DescribeContext,
  resource: ResourceName,
  name: string,
  namespace: string | undefined,
): Promise<T> {
  const place = namespace === undefined ? {} : { namespace };
  return (await context.transport.request({ verb: 'get', ...resource, ...place, name })) as T;
}

/** All objects of a list, read part by part. Rejects with StatusError. */
export async function readList<T extends KubernetesObject>(
  context: DescribeContext,
  resource: ResourceName,
  { namespace, ...selectors }: ListScope,
): Promise<readonly T[]> {
  const place = namespace === undefined || namespace === '' ? {} : { namespace };
  const limit = context.chunkSize > 0 ? { limit: context.chunkSize } : {};
  const items: T[] = [];
  for (let next: string | undefined; next !== '';) {
    const query = { ...selectors, ...limit, ...(next === undefined ? {} : { continue: next }) };
    const list = (await context.transport.request({ verb: 'list', ...resource, ...place, query })) as KubernetesList<T>;
    items.push(...(list.items ?? []));
    next = list.metadata.continue ?? '';
  }
  return items;
}
