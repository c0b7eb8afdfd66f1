import type { KubernetesObject, ResourceRef } from '../../../kubernetes/api/index.ts';
import { type ResourceClient, unlessGone } from '../../../kubernetes/client/index.ts';
import type { ControlLoop } from './control-loop.ts';

/**
 * Runs a loop that gives each object the finalizer, and takes it from a deleted one that is no longer used. The caller
 * enqueues an object when its use may have ended.
 */
export function protectWhileUsed<T extends KubernetesObject>(
  loop: ControlLoop,
  ref: ResourceRef<T>,
  finalizer: string,
  isUsed: (object: T) => boolean | Promise<boolean>,
): ControlLoop {
  const objects = loop.context.client.resource(ref);
  const needsWork = (object: T) => needsFinalizer(object, finalizer) || isDeletionCandidate(object, finalizer);
  const work = async (object: T) => {
    if (needsFinalizer(object, finalizer)) await addFinalizer(objects, object, finalizer);
    else if (!(await isUsed(object))) await removeFinalizer(objects, object, finalizer);
  };
  return loop.workOn(loop.context.informers.informer(ref), needsWork, work, { concurrency: 1 });
}

/** True if the object is being deleted and still has this finalizer. Kubernetes: protectionutil.IsDeletionCandidate. */
export function isDeletionCandidate({ metadata }: KubernetesObject, finalizer: string): boolean {
  return metadata.deletionTimestamp !== undefined && metadata.finalizers?.includes(finalizer) === true;
}

/** True if the object lacks the finalizer and is not being deleted. Kubernetes: protectionutil.NeedToAddFinalizer. */
export function needsFinalizer({ metadata }: KubernetesObject, finalizer: string): boolean {
  return metadata.deletionTimestamp === undefined && metadata.finalizers?.includes(finalizer) !== true;
}

/** Adds the finalizer to the object. Rejects with Conflict if the object has changed meanwhile. */
export async function addFinalizer<T extends KubernetesObject>(
  objects: ResourceClient<T>,
  object: T,
  finalizer: string,
): Promise<void> {
  const finalizers = [...(object.metadata.finalizers ?? []), finalizer];
  await unlessGone(objects.update({ ...object, metadata: { ...object.metadata, finalizers } }));
}

/** Removes the finalizer from the object. Rejects with Conflict if the object has changed meanwhile. */
export async function removeFinalizer<T extends KubernetesObject>(
  objects: ResourceClient<T>,
  object: T,
  finalizer: string,
): Promise<void> {
  const finalizers = (object.metadata.finalizers ?? []).filter((each) => each !== finalizer);
  await unlessGone(objects.update({ ...object, metadata: { ...object.metadata, finalizers } }));
}
