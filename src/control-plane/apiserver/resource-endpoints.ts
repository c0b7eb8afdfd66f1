import { addTo, assertDefined, type Disposable, toDisposable } from '../../base/index.ts';
import { apiVersionOf, type KubernetesObject, type ResourceDefinition, schemaOf } from '../../kubernetes/api/index.ts';
import type { IncomingCall } from './call.ts';
import { type Conversion, type Endpoint, rememberingConversion } from './registry/endpoint.ts';
import type { ResourceTable } from './served-resources.ts';
import type { ObjectCount } from './server.ts';
import {
  type CacheShape,
  type ValueCipher,
  type IndexedField,
  prefixOf,
  type ResourceCache,
  valueReader,
  type WatchCache,
} from './watchcache/index.ts';

/** A version of a custom resource. */
export interface CustomEndpoint {
  readonly definition: ResourceDefinition;
  /** Default: the definition's own conversion. */
  readonly conversion?: Conversion | undefined;
}

/** The cache of a resource that the server itself needs. Throws if the resource is not served. */
export type CacheOf = (group: string, resource: string) => ResourceCache;

/** All served resources, by group, version and plural name. */
export class Endpoints implements ResourceTable {
  private readonly byResource = new Map<string, Endpoint[]>();
  private readonly served = new Set<Endpoint>();
  private definitions: readonly ResourceDefinition[] = [];
  private listeners: readonly (() => void)[] = [];
  private readonly watchCache: WatchCache;
  private readonly cipher: ValueCipher;

  constructor(watchCache: WatchCache, cipher: ValueCipher) {
    this.cipher = cipher;
    this.watchCache = watchCache;
  }

  add(definition: ResourceDefinition): Endpoint {
    const endpoint = this.newEndpoint(definition);
    this.insert(endpoint);
    this.changed();
    return endpoint;
  }

  /**
   * Replaces the served versions of a custom resource. If resources is empty, the resource is no longer served. Its
   * watches end, so that clients read it again. With keepsWatches they continue, because the objects look the same.
   * Kubernetes: crdHandler, removeStorage_locked.
   */
  async replace(
    old: readonly Endpoint[],
    wanted: readonly CustomEndpoint[],
    keepsWatches = false,
  ): Promise<readonly Endpoint[]> {
    const resources = wanted.filter(({ definition }) => !this.hasBuiltInKeys(definition));
    const first = resources[0]?.definition;
    // The cache must be filled before the first request.
    if (first !== undefined) await this.watchCache.add(shapeOf(first), valueReader(first, this.cipher));
    for (const endpoint of old) this.drop(endpoint);
    const endpoints = resources.map(({ definition, conversion }) => this.newEndpoint(definition, conversion));
    for (const endpoint of endpoints) this.insert(endpoint);
    for (const cache of new Set(old.map(({ cache: each }) => each))) {
      if (!endpoints.some((endpoint) => endpoint.cache === cache)) this.watchCache.remove(cache);
      else if (!keepsWatches) cache.closeWatchers();
    }
    this.changed();
    return endpoints;
  }

  /** Such a custom resource is never served: its objects would become built-in ones without their checks. */
  private hasBuiltInKeys(definition: ResourceDefinition): boolean {
    const own = prefixOf(definition);
    const overlaps = (prefix: string) => own.startsWith(prefix) || prefix.startsWith(own);
    return this.definitions.some((other) => other.custom === undefined && !other.computed && overlaps(prefixOf(other)));
  }

  private newEndpoint(definition: ResourceDefinition, ownConversion?: Conversion): Endpoint {
    const apiVersion = apiVersionOf(definition);
    const cache = this.watchCache.resource(shapeOf(definition), valueReader(definition, this.cipher));
    const conversion =
      ownConversion ?? (definition.conversion === undefined ? undefined : rememberingConversion(definition.conversion));
    let schema: Endpoint['schema'];
    return {
      definition,
      group: definition.group,
      resource: definition.resource,
      apiVersion,
      cache,
      conversion,
      get schema() {
        return (schema ??= definition.custom?.schema ?? schemaOf(definition.schema)); // most schemas are never needed
      },
    };
  }

  private insert(endpoint: Endpoint): void {
    addTo(this.byResource, endpoint.resource, endpoint);
    this.served.add(endpoint);
    this.definitions = [...this.definitions, endpoint.definition];
  }

  private drop(endpoint: Endpoint): void {
    const others = this.byResource.get(endpoint.resource)?.filter((each) => each !== endpoint) ?? [];
    if (others.length === 0) this.byResource.delete(endpoint.resource);
    else this.byResource.set(endpoint.resource, others);
    this.served.delete(endpoint);
    this.definitions = this.definitions.filter((definition) => definition !== endpoint.definition);
  }

  private changed(): void {
    for (const listener of this.listeners) listener();
  }

  /** The definitions of all versions and groups that show the same stored objects, including the given one. */
  sharing({ group, version, resource }: ResourceDefinition): readonly ResourceDefinition[] {
    const cache = this.find(group, version, resource)?.cache;
    return this.definitions.filter((other) => this.find(other.group, other.version, other.resource)?.cache === cache);
  }

  /** Converts an object to another version. Returns a promise if a webhook converts it. */
  convert(
    object: KubernetesObject,
    from: ResourceDefinition,
    to: ResourceDefinition,
  ): KubernetesObject | Promise<KubernetesObject> {
    const source = this.find(from.group, from.version, from.resource)?.conversion;
    const target = this.find(to.group, to.version, to.resource)?.conversion;
    if (source?.remote !== undefined || target?.remote !== undefined) return convertRemotely(object, source, target);
    const stored = source === undefined ? object : source.toStored(object);
    return target === undefined ? stored : target.fromStored(stored);
  }

  find(group: string, version: string, resource: string): Endpoint | undefined {
    const same = this.byResource.get(resource);
    if (same === undefined) return undefined;
    for (const endpoint of same)
      if (endpoint.group === group && endpoint.definition.version === version) return endpoint;
    return undefined;
  }

  /**
   * The kind of a request. The one from the door counts, unless it was replaced while the request waited, or belongs to
   * another API server behind the load balancer.
   */
  of({ endpoint, group, version, resource }: IncomingCall): Endpoint | undefined {
    return endpoint !== undefined && this.served.has(endpoint) ? endpoint : this.find(group, version, resource);
  }

  /** The cache of a resource that the server itself needs. Throws if the resource is not served. */
  cacheOf(group: string, resource: string): ResourceCache {
    return assertDefined(
      this.cacheOfAny(group, resource),
      `the resource ${resource} of group ${JSON.stringify(group)}`,
    );
  }

  /** The cache of a resource, or undefined if the resource is not served. */
  cacheOfAny(group: string, resource: string): ResourceCache | undefined {
    return this.byResource.get(resource)?.find((each) => each.group === group)?.cache;
  }

  get(group: string, version: string, resource: string): ResourceDefinition | undefined {
    return this.find(group, version, resource)?.definition;
  }

  /** The number of stored objects of each resource. Several versions of a resource count once. */
  counts(): readonly ObjectCount[] {
    const seen = new Set<ResourceCache>();
    const counts: ObjectCount[] = [];
    for (const { group, resource, cache, definition } of [...this.byResource.values()].flat()) {
      if (seen.has(cache) || definition.computed === true || !definition.verbs.includes('list')) continue;
      seen.add(cache);
      counts.push({ group, resource, count: cache.objects.size });
    }
    return counts;
  }

  all(): readonly ResourceDefinition[] {
    return this.definitions;
  }

  onChange(listener: () => void): Disposable {
    this.listeners = [...this.listeners, listener];
    return toDisposable(() => {
      this.listeners = this.listeners.filter((each) => each !== listener);
    });
  }
}

/** Pods have an index by node, because every kubelet lists and watches the pods of its own node. */
function indexedFieldsOf(definition: ResourceDefinition): readonly IndexedField[] {
  const value = definition.selectableFields['spec.nodeName'];
  return value === undefined ? [] : [{ field: 'spec.nodeName', value }];
}

async function convertRemotely(
  object: KubernetesObject,
  source: Conversion | undefined,
  target: Conversion | undefined,
): Promise<KubernetesObject> {
  const stored = await (source?.remote === undefined
    ? (source?.toStored(object) ?? object)
    : source.remote.toStored(object));
  await target?.remote?.makeReady([stored]);
  return target === undefined ? stored : target.fromStored(stored);
}

function shapeOf(definition: ResourceDefinition): CacheShape {
  return {
    prefix: prefixOf(definition),
    namespaced: definition.namespaced,
    indexedFields: indexedFieldsOf(definition),
  };
}
