import {
  apiVersionOf,
  hasReason,
  type KubernetesList,
  type KubernetesObject,
  type ResourceName,
} from '../../../../kubernetes/api/index.ts';
import { type ApiRequest, objectKey, type Transport, type WatchEvent } from '../../../../kubernetes/client/index.ts';
import type { GroupResource, ServedResource } from './discovery.ts';
import type { HttpsTransport } from './https-transport.ts';
import { resourceKey } from './object-store.ts';

/** Why the window does not know all objects of a resource. */
export type Gap = 'forbidden' | 'tooMany';

/** What the window keeps of one cluster. Lengths are characters of JSON. */
export interface Bounds {
  readonly pageSize: number;
  /** Of each resource. */
  readonly objectsMax: number;
  /** Of each resource. */
  readonly lengthMax: number;
  readonly totalLengthMax: number;
}

/** A transport for informers only. */
export interface BoundedWatches extends Transport {
  gapOf(resource: GroupResource): Gap | undefined;
}

export interface BoundedOptions {
  /** Undefined: all namespaces. */
  readonly namespace: string | undefined;
  readonly bounds?: Bounds;
  /** Undefined: the server does not have the resource. */
  served(resource: ResourceName): ServedResource | undefined;
}

const usualBounds: Bounds = {
  pageSize: 250,
  objectsMax: 10_000,
  lengthMax: 48 * 2 ** 20,
  totalLengthMax: 128 * 2 ** 20,
};
/** A CustomResourceDefinition can have a megabyte. */
const definitionsPageSize = 20;
const watchSeconds = 300;
const lastApplied = 'kubectl.kubernetes.io/last-applied-configuration';
/** The Accept header that leaves out all but the metadata. */
export const onlyMetadata = (kind: string) => `application/json;as=${kind};g=meta.k8s.io;v=v1`;

/** The objects that one informer has. */
interface Kept {
  readonly lengths: Map<string, number>;
  length: number;
  gap?: Gap;
}

/**
 * Lists in pages, and passes on no more than the bounds allow. A resource that the user may not read, or that the
 * server lacks, is empty and is not asked for again. Of Secrets, only the metadata is asked for.
 */
export function boundWatches(transport: HttpsTransport, options: BoundedOptions): BoundedWatches {
  const { namespace, served, bounds = usualBounds } = options;
  const all = new Map<string, Kept>();
  let totalLength = 0;
  const keyOf = (request: Omit<ApiRequest, 'verb'>) =>
    [resourceKey(request), request.namespace, request.query?.fieldSelector, request.query?.labelSelector].join('');
  const resize = (kept: Kept, by: number) => {
    kept.length += by;
    totalLength += by;
  };
  /** False if there is no room. An object that is there already is always kept up to date. */
  const keep = (kept: Kept, object: KubernetesObject): boolean => {
    const before = kept.lengths.get(objectKey(object));
    const isFull =
      kept.lengths.size >= bounds.objectsMax || kept.length >= bounds.lengthMax || totalLength >= bounds.totalLengthMax;
    if (before === undefined && isFull) {
      kept.gap = 'tooMany';
      return false;
    }
    const { length } = JSON.stringify(object);
    kept.lengths.set(objectKey(object), length);
    resize(kept, length - (before ?? 0));
    return true;
  };
  const passes = (kept: Kept, { type, object }: WatchEvent): boolean => {
    if (type !== 'DELETED') return type === 'BOOKMARK' || keep(kept, object);
    resize(kept, -(kept.lengths.get(objectKey(object)) ?? 0));
    return kept.lengths.delete(objectKey(object));
  };
  const scopeOf = (request: Omit<ApiRequest, 'verb'>, { namespaced }: ServedResource) =>
    namespaced && namespace !== undefined ? { namespace, ...request } : request;

  const list = async (request: ApiRequest, resource: ServedResource, kept: Kept) => {
    // With a resourceVersion, a server may ignore the limit.
    const { resourceVersion: _, ...query } = request.query ?? {};
    const limit = resource.kind === 'CustomResourceDefinition' ? definitionsPageSize : bounds.pageSize;
    const items: KubernetesObject[] = [];
    for (let next = ''; ;) {
      const page = (await transport.request(
        { ...scopeOf(request, resource), verb: 'list', query: { ...query, limit, ...(next && { continue: next }) } },
        isSecret(resource) ? onlyMetadata('PartialObjectMetadataList') : undefined,
      )) as KubernetesList;
      items.push(...(page.items ?? []).map((item) => slim(item, resource)).filter((item) => keep(kept, item)));
      next = page.metadata.continue ?? '';
      if (next === '' || kept.gap !== undefined) return { metadata: page.metadata, items };
    }
  };
  return {
    gapOf: (resource) => all.get(resourceKey(resource))?.gap,
    async request(request) {
      const nothing = { metadata: { resourceVersion: '' }, items: [] };
      const resource = served(request);
      if (resource === undefined) return nothing;
      const kept: Kept = { lengths: new Map(), length: 0 };
      totalLength -= all.get(keyOf(request))?.length ?? 0;
      all.set(keyOf(request), kept);
      return list(request, resource, kept).catch((error: unknown) => {
        if (!hasReason(error, 'Forbidden')) throw error;
        kept.gap = 'forbidden';
        return nothing;
      });
    },
    watch(request, sink) {
      const resource = served(request);
      const kept = all.get(keyOf(request));
      if (resource === undefined || kept === undefined || kept.gap === 'forbidden') return { dispose: () => undefined };
      return transport.watch(
        { ...scopeOf(request, resource), query: { ...request.query, timeoutSeconds: watchSeconds } },
        {
          onEvents: (events) =>
            sink.onEvents(
              events
                .map(({ type, object }) => ({ type, object: slim(object, resource) }))
                .filter((event) => passes(kept, event)),
            ),
          onClose(error) {
            if (!hasReason(error, 'Forbidden')) return sink.onClose(error);
            kept.gap = 'forbidden'; // what was listed stays, but nobody may rely on it
          },
        },
        isSecret(resource) ? onlyMetadata('PartialObjectMetadata') : undefined,
      );
    },
  };
}

const isSecret = ({ group, kind }: ServedResource) => group === '' && kind === 'Secret';

/** Leaves out what no view shows. The annotation of kubectl would also have a Secret's values. */
function slim(object: KubernetesObject, resource: ServedResource): KubernetesObject {
  const { managedFields: _, annotations, ...metadata } = object.metadata;
  const { [lastApplied]: __, ...others } = annotations ?? {};
  const small = {
    ...object,
    apiVersion: apiVersionOf(resource), // the items of a list have none
    kind: resource.kind,
    metadata: annotations === undefined ? metadata : { ...metadata, annotations: others },
  };
  if (resource.group !== '' || resource.kind !== 'ConfigMap') return small;
  const { data, binaryData, ...rest } = small as typeof small & Readonly<Record<'data' | 'binaryData', object>>;
  const keys = Object.keys({ ...data, ...binaryData });
  return { ...rest, data: Object.fromEntries(keys.map((key) => [key, ''])) } as KubernetesObject;
}
