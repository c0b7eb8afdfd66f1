import type { PodItem } from '../../src/editor/graph/index.ts';
import type { ObjectRef } from '../../src/editor/protocol/index.ts';

/** Names an object in a map. */
export const objectKey = ({ kind, namespace = '', name }: Pick<ObjectRef, 'kind' | 'namespace' | 'name'>): string =>
  `${kind}/${namespace}/${name}`;

export const podRef = ({ apiVersion, kind, namespace = '', name, uid }: PodItem): ObjectRef => ({
  apiVersion,
  kind,
  namespace,
  name,
  uid,
});
