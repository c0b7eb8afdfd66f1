import { splitApiVersion } from './api-version.ts';

/** Names one object of the cluster, e.g. in a message. */
export interface ObjectRef {
  /** e.g. apps/v1 */
  readonly apiVersion: string;
  readonly kind: string;
  /** Missing if the kind has no namespaces. */
  readonly namespace?: string;
  readonly name: string;
  readonly uid?: string;
}

/** One string per object, for maps and element ids: group/kind/namespace/name, without the version. */
export function refKey(ref: Pick<ObjectRef, 'apiVersion' | 'kind' | 'namespace' | 'name'>): string {
  return `${splitApiVersion(ref.apiVersion).group}/${ref.kind}/${ref.namespace ?? ''}/${ref.name}`;
}
