import {
  apiVersionOf,
  controllerOf,
  hasReason,
  type KubernetesObject,
  type OwnerReference,
  type ResourceRef,
} from '../../../kubernetes/api/index.ts';
import {
  byControllerUid,
  type Informer,
  type Lister,
  orphansIn,
  type ResourceClient,
  ignoring,
} from '../../../kubernetes/client/index.ts';
import { strategic } from './patch-options.ts';

/** True if owner is the object's controller. */
export function isControlledBy(object: KubernetesObject, owner: KubernetesObject): boolean {
  return controllerOf(object)?.uid === owner.metadata.uid;
}

/** The reference that makes owner the controller of an object. Kubernetes: metav1.NewControllerRef. */
export function newControllerReference<T extends KubernetesObject>(ref: ResourceRef<T>, owner: T): OwnerReference {
  return {
    apiVersion: apiVersionOf(ref),
    kind: ref.kind,
    name: owner.metadata.name,
    uid: owner.metadata.uid,
    controller: true,
    blockOwnerDeletion: true,
  };
}

/** The object's controller, if it is of the informer's kind and still exists. */
export function controllerIn<Owner extends KubernetesObject>(
  owners: Informer<Owner>,
  object: KubernetesObject,
): Owner | undefined {
  const controller = controllerOf(object);
  if (controller?.kind !== owners.ref.kind) return undefined;
  const owner = owners.lister.get(object.metadata.namespace, controller.name);
  return owner?.metadata.uid === controller.uid ? owner : undefined;
}

/** What owner controls, and the orphans of its namespace. The lister needs the index byControllerUid. */
export function ownedOrOrphaned<T extends KubernetesObject>(lister: Lister<T>, { metadata }: KubernetesObject): T[] {
  return [
    ...lister.byIndex(byControllerUid, metadata.uid),
    ...lister.byIndex(byControllerUid, orphansIn(metadata.namespace)),
  ];
}

export interface ClaimOptions<Owner extends KubernetesObject, T extends KubernetesObject> {
  readonly owner: Owner;
  readonly owners: ResourceClient<Owner>;
  readonly objects: ResourceClient<T>;
  readonly candidates: Iterable<T>;
  readonly matches: (object: T) => boolean;
  /** An adopted object gets this finalizer. */
  readonly finalizer?: string;
}

/**
 * Returns the candidates that belong to owner: those that it controls and that match. It adopts orphans that match, and
 * releases what it controls but what no longer matches. Before it adopts, it reads owner from the API server, because
 * owner may be gone. Rejects if an adoption failed. Kubernetes: controller_ref_manager.go.
 */
export async function claimObjects<Owner extends KubernetesObject, T extends KubernetesObject>(
  options: ClaimOptions<Owner, T>,
): Promise<T[]> {
  const { owner, objects } = options;
  const isDeleting = owner.metadata.deletionTimestamp !== undefined;
  const claimed: T[] = [];
  let mayAdopt = false;
  let firstError: unknown;
  for (const object of options.candidates) {
    const controller = controllerOf(object);
    if (controller !== undefined) {
      if (controller.uid !== owner.metadata.uid) continue;
      if (options.matches(object)) claimed.push(object);
      else if (!isDeleting)
        await release(objects, object, owner).catch((error: unknown) => {
          firstError ??= error;
        });
      continue;
    }
    if (isDeleting || object.metadata.deletionTimestamp !== undefined || !options.matches(object)) continue;
    try {
      if (!mayAdopt) await checkStillThere(options.owners, owner);
      mayAdopt = true;
      claimed.push(await adopt(options, object));
    } catch (error) {
      if (!hasReason(error, 'NotFound') || !mayAdopt) firstError ??= error;
    }
  }
  if (firstError !== undefined) throw firstError;
  return claimed;
}

async function checkStillThere<Owner extends KubernetesObject>(
  owners: ResourceClient<Owner>,
  owner: Owner,
): Promise<void> {
  const fresh = await owners.get(owner.metadata);
  const name = `${owner.metadata.namespace}/${owner.metadata.name}`;
  if (fresh.metadata.uid !== owner.metadata.uid)
    throw new Error(
      `original ${owners.ref.kind} ${name} is gone: got uid ${fresh.metadata.uid}, wanted ${owner.metadata.uid}`,
    );
  if (fresh.metadata.deletionTimestamp !== undefined)
    throw new Error(`${name} has just been deleted at ${fresh.metadata.deletionTimestamp}`);
}

function adopt<Owner extends KubernetesObject, T extends KubernetesObject>(
  options: ClaimOptions<Owner, T>,
  object: T,
): Promise<T> {
  const ownerReferences = [newControllerReference(options.owners.ref, options.owner)];
  const finalizers = options.finalizer === undefined ? {} : { finalizers: [options.finalizer] };
  const metadata = { ownerReferences, uid: object.metadata.uid, ...finalizers };
  return options.objects.patch(object.metadata, { metadata }, strategic);
}

async function release<T extends KubernetesObject>(
  objects: ResourceClient<T>,
  object: T,
  owner: KubernetesObject,
): Promise<void> {
  const ownerReferences = [{ $patch: 'delete', uid: owner.metadata.uid }];
  const patch = { metadata: { ownerReferences, uid: object.metadata.uid } };
  // It may be gone, or somebody else may have released it.
  await ignoring(['NotFound', 'Invalid'], objects.patch(object.metadata, patch, strategic));
}
