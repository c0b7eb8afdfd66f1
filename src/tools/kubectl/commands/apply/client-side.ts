import { hasReason, type KubernetesObject } from '../../../../kubernetes/api/index.ts';
import { allowNotFound, Errors, throwWithSource } from '../../errors.ts';
import type { Kubectl } from '../../kubectl.ts';
import { wasApplied } from '../../resources/applied-record.ts';
import { withoutNulls } from '../../resources/apply-patch.ts';
import { withLastApplied } from '../../resources/last-applied.ts';
import type { LoadedTarget } from '../../resources/select.ts';
import {
  type ChangeOptions,
  createObject,
  deleteObject,
  placePath,
  type Propagation,
} from '../../server/write-objects.ts';
import { followObject, longestWaitMs } from '../../server/follow.ts';
import { applyPatch, describeTarget, type PatchOptions } from './patcher.ts';

/** The result for one object. */
export interface Applied {
  readonly object: KubernetesObject;
  readonly operation: 'created' | 'configured' | 'unchanged' | 'serverside-applied';
}

/** How --force deletes and creates an object again if it can't be changed. */
export interface ForceOptions {
  readonly gracePeriodSeconds: number;
  readonly propagation: Propagation;
  readonly timeoutMs: number;
}

/**
 * Creates the object, or changes it: sets what differs from the file, and removes what is no longer in the file.
 * Kubernetes: kubectl/pkg/cmd/apply, applyOneObject.
 */
export async function applyOnClient(
  kubectl: Kubectl,
  target: LoadedTarget,
  options: PatchOptions,
  force: ForceOptions | undefined,
): Promise<Applied> {
  const { mapping, name, source } = target;
  const wanted = withLastApplied(target.object);
  const live = await readLive(kubectl, target);
  if (live === undefined) {
    const object = withoutNulls(wanted) as KubernetesObject;
    if (options.dryRun === 'client') return { object, operation: 'created' };
    const created = await createObject(kubectl, target, object, options).catch(throwWithSource('creating', source));
    return { object: created, operation: 'created' };
  }
  if (options.dryRun === 'client') return { object: live, operation: 'configured' };
  if (!wasApplied(live))
    await kubectl.tell(
      `Warning: resource ${mapping.resource}/${name} is missing the kubectl.kubernetes.io/last-applied-configuration annotation which is required by kubectl apply. kubectl apply should only be used on resources created declaratively by either kubectl create --save-config or kubectl apply. The missing annotation will be patched automatically.`,
    );
  let object: KubernetesObject | undefined;
  try {
    object = await applyPatch(kubectl, target, live, wanted, options);
  } catch (error) {
    if (force === undefined || !hasReason(error, 'Conflict', 'Invalid')) throw error;
    object = await makeAnew(kubectl, target, live, wanted, options, force);
  }
  await warnIfDeleting(kubectl, object ?? live);
  return object === undefined ? { object: live, operation: 'unchanged' } : { object, operation: 'configured' };
}

async function readLive(kubectl: Kubectl, target: LoadedTarget): Promise<KubernetesObject | undefined> {
  const doing = `retrieving current configuration of:\n${describeTarget(target)}\nfrom server for:`;
  return kubectl.api.get(placePath(target)).catch(allowNotFound).catch(throwWithSource(doing, target.source));
}

/** Warns if the changed object is being deleted. */
export async function warnIfDeleting(kubectl: Kubectl, { metadata }: KubernetesObject): Promise<void> {
  if (metadata.deletionTimestamp !== undefined)
    await kubectl.tell(`Warning: Detected changes to resource ${metadata.name} which is currently being deleted.`);
}

async function makeAnew(
  kubectl: Kubectl,
  target: LoadedTarget,
  live: KubernetesObject,
  wanted: KubernetesObject,
  options: ChangeOptions,
  { gracePeriodSeconds, propagation, timeoutMs }: ForceOptions,
): Promise<KubernetesObject> {
  await deleteObject(kubectl, target, gracePeriodSeconds, propagation);
  const endMs = kubectl.machine.clock.nowMs() + (timeoutMs || longestWaitMs);
  await followObject(kubectl, target, endMs, (object) => object === undefined);
  try {
    return await createObject(kubectl, target, wanted, options);
  } catch (error) {
    // The new object can't be created, so the old one is put back.
    await createObject(kubectl, target, live).catch((second: unknown) => {
      throw new Errors([error, second]);
    });
    throw error;
  }
}
