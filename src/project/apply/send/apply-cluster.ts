import type { KubernetesObject, ObjectRef, ResourceRef } from '../../../kubernetes/api/index.ts';
import type { ApiRequest, Client, Transport } from '../../../kubernetes/client/index.ts';
import type { Clock } from '../../../platform/index.ts';

/** What an apply needs of a connection. The editor's session has it. */
export interface ApplyCluster {
  readonly transport: Pick<Transport, 'request'>;
  readonly client: Client;
  readonly clock: Clock;
  /** `namespace` is for objects that name none. */
  readonly credentials: { readonly namespace: string };
  /** Finds the resource of a kind. Asks the server again if it is unknown, and rejects if the server lacks it. */
  resourceOf(kind: Pick<ObjectRef, 'apiVersion' | 'kind'>): Promise<ResourceRef<KubernetesObject>>;
  get(ref: ObjectRef): Promise<KubernetesObject>;
}

/** Gets an object, or without a name a list. The mark of a dry run keeps lessons from counting the request. */
export function readUnseen<T>(
  { transport }: Pick<ApplyCluster, 'transport'>,
  { group, version, resource }: Pick<ApiRequest, 'group' | 'version' | 'resource'>,
  { namespace, name }: { readonly namespace?: string | undefined; readonly name?: string },
  query: ApiRequest['query'] = {},
): Promise<T> {
  return transport.request({
    ...(name === undefined ? { verb: 'list' } : { verb: 'get', name }),
    group,
    version,
    resource,
    ...(namespace === undefined ? {} : { namespace }),
    query: { ...query, dryRun: 'All' },
  }) as Promise<T>;
}
