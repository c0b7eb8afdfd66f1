import type { Disposable } from '../../base/index.ts';
import {
  type Event,
  gatewayGroup,
  hasReason,
  type KubernetesList,
  type KubernetesObject,
  type ResourceName,
  resourceRefs,
} from '../../kubernetes/api/index.ts';
import { type ApiRequest, createClient, createInformerFactory, requestPath } from '../../kubernetes/client/index.ts';
import type { FindOptions } from '../../why/keeper/index.ts';
import type { Kubectl } from '../kubectl/index.ts';

/** A cluster as it was when each kind was first asked for. */
export interface Snapshot extends FindOptions, Disposable {
  /** Why objects that the report is about are missing, by resource. */
  readonly gaps: ReadonlyMap<string, Gap>;
  /** Throws the error of the first list that has failed for another reason than a gap. */
  throwIfFailed(): void;
}

/** Why not all objects of a resource are known. */
export type Gap = 'forbidden' | 'tooMany';

const pageSize = 500;
/** At a time. On loopback, another TLS handshake takes longer than a list. */
const labListsMax = 4;
/** Of each resource. */
export const objectsMax: number = 20_000;
const onlyMetadata = 'application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1';
/** Most clusters lack these groups, and tell a user without rights Forbidden all the same. */
const optionalGroups = [
  resourceRefs.FailedCall.group,
  'argoproj.io',
  'monitoring.coreos.com',
  'operator.tigera.io',
  gatewayGroup,
];
/** Few users may read these groups or Helm's Secrets, and no rule concludes anything from their absence. */
const adminGroups = [resourceRefs.APIService.group, resourceRefs.ValidatingWebhookConfiguration.group];
const isOptional = ({ group, query }: ApiRequest): boolean =>
  optionalGroups.includes(group) || adminGroups.includes(group) || query?.labelSelector !== undefined;

/** These matter to other namespaces: pods fill the nodes, and Applications deploy there. */
const listedEverywhere = ['pods', 'applications'];

/**
 * Reads nothing yet. namespace: what the report is about. Undefined: all namespaces. `others` are listed too, and what
 * the user may not list there is no gap.
 */
export function createSnapshot(
  { api, config, machine }: Kubectl,
  namespace: string | undefined,
  others: readonly string[] = [],
): Snapshot {
  const isLab = config.isLab === true;
  const gaps = new Map<string, Gap>();
  /** The resources of which only some namespaces are known, with those. */
  const narrowed = new Map<string, readonly string[]>();
  const namespaced = new Set<string>();
  const failures: unknown[] = [];

  const list = async (request: ApiRequest): Promise<{ items: readonly KubernetesObject[]; gap?: Gap }> => {
    const accept = request.resource === 'secrets' && !isLab ? onlyMetadata : undefined;
    const { fieldSelector, labelSelector } = request.query ?? {};
    const items: KubernetesObject[] = [];
    try {
      for (let next = ''; items.length < objectsMax;) {
        const query = {
          limit: pageSize,
          ...(fieldSelector && { fieldSelector }),
          ...(labelSelector && { labelSelector }),
          ...(next && { continue: next }),
        };
        const page = await api.get<KubernetesList>(requestPath({ ...request, query }), { accept });
        for (const item of page.items ?? []) items.push(item);
        next = page.metadata.continue ?? '';
        if (next === '') return { items };
      }
      return { items, gap: 'tooMany' };
    } catch (error) {
      if (hasReason(error, 'Forbidden')) return { items: [], gap: 'forbidden' };
      if (!hasReason(error, 'NotFound')) failures.push(error);
      return { items: [] };
    }
  };
  const listWidest = async (request: ApiRequest) => {
    const key = keyOf(request);
    if (namespace === undefined || !namespaced.has(key)) return list(request);
    const all = isLab || listedEverywhere.includes(request.resource) ? await list(request) : undefined;
    if (all !== undefined && all.gap === undefined) return all;
    const own = await list({ ...request, namespace });
    const more = await Promise.all(others.map((other) => list({ ...request, namespace: other })));
    narrowed.set(key, [namespace, ...others.filter((_, index) => more[index]?.gap === undefined)]);
    return { ...own, items: [own, ...more].flatMap(({ items }) => items) };
  };
  const running: Promise<unknown>[] = [];
  const client = createClient({
    async request(request) {
      const previous = isLab && running.length >= labListsMax ? running.shift() : undefined;
      const listing = Promise.resolve(previous).then(() => listWidest(request));
      running.push(listing);
      const { items, gap } = await listing;
      if (gap !== undefined && !isOptional(request)) gaps.set(keyOf(request), gap);
      return { metadata: { resourceVersion: '' }, items };
    },
    watch: () => ({ dispose: () => undefined }),
  });
  const informers = createInformerFactory({ client, clock: machine.clock });
  informers.start();
  const informer: typeof informers.informer = (ref, selection) => {
    if (ref.namespaced) namespaced.add(keyOf(ref));
    return informers.informer(ref, selection);
  };
  return {
    namespace,
    gaps,
    isOtherCluster: !isLab,
    informer,
    events: (fieldSelector) => informer<Event>(resourceRefs.Event, { fieldSelector }),
    isWhole: (ref, where) => !gaps.has(keyOf(ref)) && narrowed.get(keyOf(ref))?.includes(where ?? '') !== false,
    nowMs: api.nowMs,
    readLog({ metadata }, container, query) {
      const path = requestPath({ ...resourceRefs.Pod, ...metadata, subresource: 'log' });
      return api.text('GET', `${path}?container=${encodeURIComponent(container)}&${query}`, { accept: '*/*' });
    },
    throwIfFailed() {
      if (failures.length > 0) throw failures[0];
    },
    dispose: () => informers.dispose(),
  };
}

const keyOf = ({ group, resource }: ResourceName): string => (group === '' ? resource : `${resource}.${group}`);
