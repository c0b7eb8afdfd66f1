import type { Disposable } from '../../base/index.ts';
import type { DeleteOptions, KubernetesList, KubernetesObject, NewObject, ResourceRef } from '../api/index.ts';
import type { ApiRequest, PatchType, RequestQuery, Transport, Verb, WatchSink } from './transport.ts';

/** The name of one object. You can also pass an object's metadata. */
export interface ObjectName {
  readonly name: string;
  /** Absent for cluster-scoped resources. */
  readonly namespace?: string;
}

/** What a list or watch covers: one namespace or all, and selectors. */
export interface ListOptions extends RequestQuery {
  readonly namespace?: string;
}

/** Options of a write. */
export interface WriteOptions {
  readonly dryRun?: 'All';
  readonly fieldManager?: string;
  readonly fieldValidation?: 'Ignore' | 'Warn' | 'Strict';
  /** Server-side apply: also takes fields that other managers own. */
  readonly force?: boolean;
}

export interface PatchOptions extends WriteOptions {
  /** Default: merge patch. */
  readonly type?: PatchType;
  readonly subresource?: string;
}

/** A client of the whole API. Its transport has the identity of the user or component. */
export interface Client {
  readonly transport: Transport;
  /** The typed client of one resource. The same ref always returns the same client. */
  resource<T extends KubernetesObject>(ref: ResourceRef<T>): ResourceClient<T>;
}

/** Typed requests for one resource. A failed call rejects with StatusError. Every answer is frozen and shared. */
export interface ResourceClient<T extends KubernetesObject> {
  readonly ref: ResourceRef<T>;
  get(name: ObjectName): Promise<T>;
  list(options?: ListOptions): Promise<KubernetesList<T>>;
  /** Creates the object in the namespace of its metadata. Do not use the object afterwards: the server owns it. */
  create(object: NewObject<T>, options?: WriteOptions): Promise<T>;
  /** Rejects with a Conflict if the object's resourceVersion is not the latest. */
  update(object: T, options?: WriteOptions): Promise<T>;
  /** Writes only the status. */
  updateStatus(object: T, options?: WriteOptions): Promise<T>;
  patch(name: ObjectName, patch: unknown, options?: PatchOptions): Promise<T>;
  /** Resolves with the object if it still waits for finalizers or a grace period, otherwise with a Status. */
  delete(name: ObjectName, options?: DeleteOptions): Promise<unknown>;
  deleteCollection(list: ListOptions, options?: DeleteOptions): Promise<unknown>;
  /** POST to a subresource: binding, eviction, token. */
  createSubresource(name: ObjectName, subresource: string, body: unknown): Promise<unknown>;
  /** PUT to a subresource that accepts the whole object: finalize, approval. */
  updateSubresource(object: T, subresource: string): Promise<T>;
  watch(options: ListOptions, sink: WatchSink<T>): Disposable;
}

/** Creates a client. It does not copy, cache or retry. */
export function createClient(transport: Transport): Client {
  const resources = new Map<string, ResourceClient<KubernetesObject>>();
  return {
    transport,
    resource<T extends KubernetesObject>(ref: ResourceRef<T>): ResourceClient<T> {
      const key = `${ref.group}/${ref.version}/${ref.resource}`;
      let resource = resources.get(key);
      if (resource === undefined) {
        resource = new RequestSender(transport, ref) as unknown as ResourceClient<KubernetesObject>;
        resources.set(key, resource);
      }
      return resource as unknown as ResourceClient<T>; // each resource name has exactly one T
    },
  };
}

type Optional<Key extends keyof ApiRequest> = { readonly [K in Key]?: ApiRequest[K] | undefined };
type Target = Optional<'namespace' | 'name'>;
type RequestParts = Optional<'subresource' | 'patchType' | 'body' | 'query'>;

/** A class needs less memory than closures. Every node has a dozen of these. */
class RequestSender<T extends KubernetesObject> implements ResourceClient<T> {
  readonly ref: ResourceRef<T>;
  private readonly transport: Transport;

  constructor(transport: Transport, ref: ResourceRef<T>) {
    this.transport = transport;
    this.ref = ref;
  }

  get(name: ObjectName): Promise<T> {
    return this.send('get', name);
  }

  list({ namespace, ...query }: ListOptions = {}): Promise<KubernetesList<T>> {
    return this.send('list', { namespace }, { query });
  }

  create(body: NewObject<T>, query?: WriteOptions): Promise<T> {
    return this.send('create', { namespace: body.metadata.namespace }, { body, query });
  }

  update(body: T, query?: WriteOptions): Promise<T> {
    return this.send('update', body.metadata, { body, query });
  }

  updateStatus(body: T, query?: WriteOptions): Promise<T> {
    return this.send('update', body.metadata, { subresource: 'status', body, query });
  }

  patch(name: ObjectName, body: unknown, options: PatchOptions = {}): Promise<T> {
    const { type: patchType = 'application/merge-patch+json', subresource, ...query } = options;
    return this.send('patch', name, { subresource, patchType, body, query });
  }

  delete(name: ObjectName, body?: DeleteOptions): Promise<unknown> {
    return this.send('delete', name, { body });
  }

  deleteCollection({ namespace, ...query }: ListOptions, body?: DeleteOptions): Promise<unknown> {
    return this.send('deletecollection', { namespace }, { body, query });
  }

  createSubresource(name: ObjectName, subresource: string, body: unknown): Promise<unknown> {
    return this.send('create', name, { subresource, body });
  }

  updateSubresource(body: T, subresource: string): Promise<T> {
    return this.send('update', body.metadata, { subresource, body });
  }

  watch({ namespace, ...query }: ListOptions, sink: WatchSink<T>): Disposable {
    const { group, version, resource, namespaced } = this.ref;
    const place = namespaced && namespace !== undefined ? { namespace } : {};
    // A watch of this resource carries only its objects.
    return this.transport.watch({ group, version, resource, query, ...place }, sink as WatchSink);
  }

  private send<R>(verb: Verb, at: Target, more: RequestParts = {}): Promise<R> {
    const { group, version, resource, namespaced } = this.ref;
    // Assignments are much faster here than spreads of optional parts.
    const request: { -readonly [Key in keyof ApiRequest]: ApiRequest[Key] } = { verb, group, version, resource };
    if (namespaced && at.namespace) request.namespace = at.namespace;
    if (at.name !== undefined) request.name = at.name;
    if (more.subresource !== undefined) request.subresource = more.subresource;
    if (more.patchType !== undefined) request.patchType = more.patchType;
    if (more.body !== undefined) request.body = more.body;
    if (more.query !== undefined) request.query = more.query;
    return this.transport.request(request) as Promise<R>;
  }
}
