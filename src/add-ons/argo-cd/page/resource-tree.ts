import { addTo } from '../../../base/index.ts';
import { healthOf } from '../controller/index.ts';
import {
  type Application,
  type KubernetesObject,
  type ManagedResource,
  type ResourceKey,
  splitApiVersion,
} from '../../../kubernetes/api/index.ts';
import { applicationPath, type ArgoVisit } from './parts.ts';

/** A Deployment's pods, and a CronJob's, are two levels below it. */
const depthMax = 2;

/** An object of an Application, or one that such an object controls. Only the first have a sync status. */
export interface TreeRow extends Omit<ManagedResource, 'status'>, Partial<Pick<ManagedResource, 'status'>> {
  readonly depth: number;
}

/** Names an object in a URL. */
export const resourceId = ({ group = '', kind, namespace = '', name }: ResourceKey): string =>
  `${group}/${kind}/${namespace}/${name}`;

/** The path of an object's page, from the site's root. */
export function resourcePath(application: Application, key: ResourceKey): string {
  return `${applicationPath(application)}/resource?${new URLSearchParams({ id: resourceId(key) })}`;
}

/** The objects of an Application, each followed by its ReplicaSets, Jobs and pods. */
export async function readResourceTree({ lab }: ArgoVisit, { status }: Application): Promise<readonly TreeRow[]> {
  const resources = status?.resources ?? [];
  const byOwner = new Map<string, KubernetesObject[]>();
  for (const namespace of new Set(resources.flatMap((each) => each.namespace || [])))
    for (const object of await lab.listDependents(namespace)) {
      const owner = object.metadata.ownerReferences?.find(({ controller }) => controller);
      if (owner) addTo(byOwner, resourceId({ ...splitApiVersion(owner.apiVersion), ...owner, namespace }), object);
    }
  const subtree = (row: TreeRow): readonly TreeRow[] => {
    const children = row.depth < depthMax ? (byOwner.get(resourceId(row)) ?? []) : [];
    return [row, ...children.flatMap((child) => subtree(rowOf(child, row.depth + 1)))];
  };
  return resources.flatMap((resource) => subtree({ ...resource, depth: 0 }));
}

function rowOf(object: KubernetesObject, depth: number): TreeRow {
  const {
    apiVersion = '',
    kind = '',
    metadata: { name, namespace = '' },
  } = object;
  const key = { ...splitApiVersion(apiVersion), kind, namespace, name };
  const health = healthOf(key, object);
  return { ...key, depth, ...(health && { health }) };
}
