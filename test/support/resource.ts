import type { KubernetesObject } from '../../src/kubernetes/api/index.ts';
import type { ApiServer, UserInfo } from '../../src/control-plane/apiserver/index.ts';
import type { ApiRequest, RequestQuery, WatchEvent } from '../../src/kubernetes/client/index.ts';

/** Plain objects: what comes back is looked at whole. */
export type Loose = KubernetesObject & { readonly [key: string]: any };

type LooseList = {
  readonly items: readonly Loose[];
  readonly metadata: { readonly resourceVersion?: string; readonly continue?: string };
  readonly [key: string]: any;
};

type Patch = NonNullable<ApiRequest['patchType']>;

export const merge: Patch = 'application/merge-patch+json';
export const strategic: Patch = 'application/strategic-merge-patch+json';
export const jsonPatch: Patch = 'application/json-patch+json';
export const apply: Patch = 'application/apply-patch+yaml';

/** One resource, in one namespace or in all, through the API server's public door: bodies are decoded and checked as over HTTPS. */
export interface Resource {
  create(body: object, query?: RequestQuery): Promise<Loose>;
  get(name: string): Promise<Loose>;
  list(query?: RequestQuery): Promise<LooseList>;
  update(body: Loose): Promise<Loose>;
  patch(name: string, body: unknown, patchType?: Patch, query?: RequestQuery): Promise<Loose>;
  delete(name: string, options?: object): Promise<Loose>;
  deleteCollection(query?: RequestQuery, options?: object): Promise<Loose>;
  watch(query?: RequestQuery): Watched;
  /** The same objects' subresource; get, update and patch then name the object. */
  sub(subresource: string): Resource;
  /** Creates in the subresource of the object of that name. */
  createFor(name: string, body: object): Promise<Loose>;
  in(namespace: string | undefined): Resource;
}

/** What a watch has delivered so far. */
export interface Watched {
  readonly events: readonly WatchEvent<Loose>[];
  /** Type and name of each event. */
  summary(): readonly string[];
  /** Why it ended, if it did. */
  readonly closed: readonly string[];
  stop(): void;
}

/** What the refusal says: code, reason, message. */
export async function refusal(promise: Promise<unknown>): Promise<string> {
  try {
    await promise;
    return 'was not refused';
  } catch (error) {
    const { code, reason, message } = error as {
      readonly code: number;
      readonly reason: string;
      readonly message: string;
    };
    return `${code} ${reason}: ${message}`;
  }
}

export const namesOf = ({ items }: { readonly items: readonly Loose[] }): readonly (string | undefined)[] =>
  items.map(({ metadata }) => metadata.name);

export function resourceOf(
  apiServer: ApiServer,
  user: UserInfo,
  groupVersion: string,
  plural: string,
  namespace?: string,
  subresource?: string,
): Resource {
  const slash = groupVersion.indexOf('/');
  const place = {
    group: slash < 0 ? '' : groupVersion.slice(0, slash),
    version: groupVersion.slice(slash + 1),
    resource: plural,
    ...(namespace === undefined ? {} : { namespace }),
    ...(subresource === undefined ? {} : { subresource }),
  };
  const send = async (request: Omit<ApiRequest, 'group' | 'version' | 'resource'>, query: RequestQuery = {}) =>
    (await apiServer.request(user, { ...place, query: { fieldManager: 'e2e.test', ...query }, ...request }))
      .object as Loose;
  return {
    create: (body, query) => send({ verb: 'create', body }, query),
    createFor: (name, body) => send({ verb: 'create', name, body }),
    get: (name) => send({ verb: 'get', name }),
    list: (query) => send({ verb: 'list' }, query) as unknown as Promise<LooseList>,
    update: (body) => send({ verb: 'update', name: body.metadata.name, body }),
    patch: (name, body, patchType = merge, query) => send({ verb: 'patch', name, body, patchType }, query),
    delete: (name, options) => send({ verb: 'delete', name, ...(options === undefined ? {} : { body: options }) }),
    deleteCollection: (query, options) =>
      send({ verb: 'deletecollection', ...(options === undefined ? {} : { body: options }) }, query),
    watch(query) {
      const events: WatchEvent<Loose>[] = [];
      const closed: string[] = [];
      const watch = apiServer.watch(
        user,
        { ...place, ...(query === undefined ? {} : { query }) },
        {
          onEvents: (batch) => events.push(...(batch as readonly WatchEvent<Loose>[])),
          onClose: (error) =>
            closed.push(error === undefined ? 'in order' : `${error.code} ${error.reason}: ${error.message}`),
        },
      );
      return {
        events,
        closed,
        stop: () => watch.dispose(),
        summary: () => events.map(({ type, object }) => `${type} ${object.metadata.name ?? ''}`),
      };
    },
    sub: (name) => resourceOf(apiServer, user, groupVersion, plural, namespace, name),
    in: (other) => resourceOf(apiServer, user, groupVersion, plural, other, subresource),
  };
}
