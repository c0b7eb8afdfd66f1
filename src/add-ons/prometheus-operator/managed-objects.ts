import { jsonEqual } from '../../base/index.ts';
import { apiVersionOf, type KubernetesObject, type ObjectMeta, type ResourceRef } from '../../kubernetes/api/index.ts';
import { type Client, type ObjectName, unlessGone } from '../../kubernetes/client/index.ts';

const managedByLabel = 'app.kubernetes.io/managed-by';

/** The labels of all that the operator makes. */
export const managedLabels = { [managedByLabel]: 'prometheus-operator' } as const;

/** The part of an object's metadata that the operator decides. */
export type ManagedMetadata = ObjectName & Pick<ObjectMeta, 'labels' | 'ownerReferences'>;

/** True if the operator has made this object. */
export function isManaged({ metadata }: KubernetesObject): boolean {
  return metadata.labels?.[managedByLabel] === managedLabels[managedByLabel];
}

/**
 * Creates an object, or replaces the top-level fields that `content` returns. The charts do not allow `patch` for all
 * kinds. Rejects if somebody else has made an object of this name.
 */
export async function createOrUpdate<T extends KubernetesObject>(
  client: Client,
  ref: ResourceRef<T>,
  wanted: ManagedMetadata,
  content: (current: T | undefined) => object,
): Promise<T> {
  const resource = client.resource(ref);
  const current = await unlessGone(resource.get(wanted));
  if (current !== undefined && !isManaged(current))
    throw new Error(`${ref.kind} ${wanted.namespace}/${wanted.name} exists, and is not managed by the operator`);

  // Servers share a Service. A server that was created again replaces its predecessor.
  const owners = [...(current?.metadata.ownerReferences ?? []), ...(wanted.ownerReferences ?? [])];
  const ownerReferences = [...new Map(owners.map((owner) => [`${owner.kind}/${owner.name}`, owner])).values()];
  const labels = { ...current?.metadata.labels, ...wanted.labels, ...managedLabels };
  const metadata = { ...current?.metadata, ...wanted, labels, ...(owners.length > 0 && { ownerReferences }) };
  const object = { apiVersion: apiVersionOf(ref), kind: ref.kind, ...current, metadata, ...content(current) };
  const next = object as unknown as T;
  if (current === undefined) return resource.create(next);
  return jsonEqual(current, next) ? current : resource.update(next);
}
