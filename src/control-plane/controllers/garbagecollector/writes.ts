// The collector's changes to owner references and finalizers. It is no error if the object is gone.
import { hasReason, type KubernetesObject, type OwnerReference } from '../../../kubernetes/api/index.ts';
import { type ObjectName, type ResourceClient, unlessGone } from '../../../kubernetes/client/index.ts';
import { strategic } from '../shared/patch-options.ts';

type Objects = ResourceClient<KubernetesObject>;

/** An object's name and uid. */
type Target = ObjectName & { readonly uid: string };

/** Deletes the object, unless it has changed since it was read. */
export async function deleteObject(
  objects: Objects,
  { metadata }: KubernetesObject,
  propagationPolicy: string,
): Promise<void> {
  const { uid, resourceVersion } = metadata;
  await unlessGone(objects.delete(metadata, { preconditions: { uid, resourceVersion }, propagationPolicy }));
}

/** Of the target's owners, removes those that are `gone`. */
export function removeOwners(
  objects: Objects,
  target: Target,
  owners: readonly OwnerReference[],
  gone: readonly { readonly uid: string }[],
): Promise<void> {
  const changes = gone.map(({ uid }) => ({ $patch: 'delete', uid }));
  const kept = owners.filter((owner) => !gone.some(({ uid }) => uid === owner.uid));
  return patchOwners(objects, target, changes, kept);
}

/** Lets the object's owners go before it. Kubernetes: unblockOwnerReferencesStrategicMergePatch. */
export function unblockOwners(objects: Objects, { metadata }: KubernetesObject): Promise<void> {
  const unblocked = (metadata.ownerReferences ?? []).map((owner) => ({ ...owner, blockOwnerDeletion: false }));
  return patchOwners(objects, metadata, unblocked, unblocked);
}

/** Removes the finalizer. Rejects with Conflict if the object has changed since it was read. */
export async function patchOutFinalizer(
  objects: Objects,
  { metadata }: KubernetesObject,
  finalizer: string,
): Promise<void> {
  const { finalizers = [], resourceVersion } = metadata;
  if (!finalizers.includes(finalizer)) return;
  const patch = { metadata: { resourceVersion, finalizers: finalizers.filter((other) => other !== finalizer) } };
  await unlessGone(objects.patch(metadata, patch));
}

/** Uses a strategic merge patch. Custom resources don't support it, so they get a merge patch with all owners. */
async function patchOwners(
  objects: Objects,
  target: Target,
  changes: readonly object[],
  all: readonly OwnerReference[],
): Promise<void> {
  const { uid } = target;
  try {
    await unlessGone(objects.patch(target, { metadata: { ownerReferences: changes, uid } }, strategic));
  } catch (error) {
    if (!hasReason(error, 'UnsupportedMediaType')) throw error;
    await unlessGone(objects.patch(target, { metadata: { ownerReferences: all, uid } }));
  }
}
