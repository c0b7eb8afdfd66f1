import type { Disposable } from '../base/index.ts';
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
        resource = createResourceClient(transport, ref) as unknown as ResourceClient<KubernetesObject>;
        resources.set(key, resource);
      }
      return resource as unknown as ResourceClient<T>; // each resource name has exactly one T
    },
  };
}

type Optional<Key extends keyof ApiRequest> = { readonly [K in Key]?: ApiRequest[K] | undefined };
type Target = Optional<'namespace' | 'name'>;
type RequestParts = Optional<'subresource' | 'patchType' | 'body' | 'query'>;

function createResourceClient<T extends KubernetesObject>(
  transport: Transport,
  ref: ResourceRef<T>,
): ResourceClient<T> {
  const { group, version, resource, namespaced } = ref;
  // Assignments are much faster here than spreads of optional parts.
  const send = <R>(verb: Verb, at: Target, more: RequestParts = {}): Promise<R> => {
    const request: { -readonly [Key in keyof ApiRequest]: ApiRequest[Key] } = { verb, group, version, resource };
    if (namespaced && at.namespace) request.namespace = at.namespace;
    if (at.name !== undefined) request.name = at.name;
    if (more.subresource !== undefined) request.subresource = more.subresource;
    if (more.patchType !== undefined) request.patchType = more.patchType;
    if (more.body !== undefined) request.body = more.body;
    if (more.query !== undefined) request.query = more.query;
    return transport.request(request) as Promise<R>;
  };
  const withoutNamespace = (options: ListOptions): RequestQuery => {
    const { namespace: _namespace, ...query } = options;
    return query;
  };

  return {
    ref,
    get: (name) => send('get', name),
    list: (options = {}) => send('list', { namespace: options.namespace }, { query: withoutNamespace(options) }),
    create: (body, query) => send('create', { namespace: body.metadata.namespace }, { body, query }),
    update: (body, query) => send('update', body.metadata, { body, query }),
    updateStatus: (body, query) => send('update', body.metadata, { subresource: 'status', body, query }),
    patch(name, body, options = {}) {
      const { type: patchType = 'application/merge-patch+json', subresource, ...query } = options;
      return send('patch', name, { subresource, patchType, body, query });
    },
    delete: (name, body) => send('delete', name, { body }),
    deleteCollection: (list, body) =>
      send('deletecollection', { namespace: list.namespace }, { body, query: withoutNamespace(list) }),
    createSubresource: (name, subresource, body) => send('create', name, { subresource, body }),
    updateSubresource: (body, subresource) => send('update', body.metadata, { subresource, body }),
    watch: (options, sink) =>
      transport.watch(
        {
          group,
          version,
          resource,
          query: withoutNamespace(options),
          ...(namespaced && options.namespace !== undefined ? { namespace: options.namespace } : {}),
        },
        sink as WatchSink, // a watch of this resource carries only its objects
      ),
  };
}
