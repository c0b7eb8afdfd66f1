import {
  annotationLastApplied,
  hasReason,
  isJsonObject,
  type KubernetesObject,
} from '../../../../kubernetes/api/index.ts';
import { messageOf } from '../../../../base/index.ts';
import { toCompactJson } from '../../../../formats/index.ts';
import { CommandError } from '../../errors.ts';
import type { Kubectl } from '../../kubectl.ts';
import { lastAppliedOf } from '../../resources/last-applied.ts';
import type { LoadedTarget } from '../../resources/select.ts';
import { type ChangeOptions, patchObject, patchTypes, type Place, placePath } from '../../server/write-objects.ts';
import { type Applied, warnIfDeleting } from './client-side.ts';

const triesMax = 5;
const apply = 'application/apply-patch+yaml';

const conflictHelp = `
Please review the fields above--they currently have other managers. Here
are the ways you can resolve this warning:
* If you intend to manage all of these fields, please re-run the apply
  command with the \`--force-conflicts\` flag.
* If you do not intend to manage all of the fields, please edit your
  manifest to remove references to the fields that should keep their
  current managers.
* You may co-own fields by updating your manifest to match the existing
  value; in this case, you'll become the manager if the other manager(s)
  stop managing the field (remove it from their configuration).
See https://kubernetes.io/docs/reference/using-api/server-side-apply/#conflicts`;

/** Lets the server merge the file into the object (--server-side). */
export async function applyOnServer(
  kubectl: Kubectl,
  target: LoadedTarget,
  options: ChangeOptions & { readonly fieldManager: string },
): Promise<Applied> {
  const body = toCompactJson(target.object);
  const send = () => patchObject(kubectl, target, apply, body, options);
  let object = await send().catch((error: unknown) => {
    throw hasReason(error, 'Conflict') ? new CommandError(`${error.message}${conflictHelp}`) : error;
  });
  const { force: _, ...plain } = options;
  try {
    object = await keepLastApplied(kubectl, target, object, plain);
    const migrated = await takeOverFields(kubectl, target, object, plain, ownsLastApplied);
    // Apply again: now that the fields are ours, the server drops those that are no longer in the file.
    if (migrated !== undefined) object = await send();
  } catch (error) {
    await kubectl.tell(
      `Warning: server rejected managed fields migration to Server-Side Apply. This is non-fatal and will be retried next time you apply. Error: ${messageOf(error)}`,
    );
  }
  await warnIfDeleting(kubectl, object);
  return { object, operation: 'serverside-applied' };
}

type Owner = NonNullable<KubernetesObject['metadata']['managedFields']>[number];

const ownsLastApplied = ({ fieldsV1 }: Owner): boolean => {
  const at = (value: unknown, key: string) => (isJsonObject(value) ? value[key] : undefined);
  return at(at(at(fieldsV1, 'f:metadata'), 'f:annotations'), `f:${annotationLastApplied}`) !== undefined;
};

/**
 * Gives client-side apply's annotation its own field manager, so that it stays. Users can then go back to that apply.
 */
async function keepLastApplied(
  kubectl: Kubectl,
  target: LoadedTarget,
  object: KubernetesObject,
  options: ChangeOptions,
): Promise<KubernetesObject> {
  const { apiVersion, kind, metadata } = object;
  const lastApplied = lastAppliedOf(object);
  const isOwned = (metadata.managedFields ?? []).some((owner) => owner.operation === 'Apply' && ownsLastApplied(owner));
  if (options.fieldManager !== 'kubectl' || lastApplied === undefined || isOwned) return object;
  const { name, namespace } = metadata;
  const annotations = { [annotationLastApplied]: lastApplied };
  const annotation = { apiVersion, kind, metadata: { name, ...(namespace ? { namespace } : {}), annotations } };
  return patchObject(kubectl, target, apply, toCompactJson(annotation), {
    ...options,
    fieldManager: 'kubectl-last-applied',
  });
}

/**
 * Takes over the fields that these owners have written without server-side apply. Returns undefined if there are none.
 * Kubernetes: client-go/util/csaupgrade.
 */
export async function takeOverFields(
  kubectl: Kubectl,
  target: Place,
  object: KubernetesObject,
  options: ChangeOptions & { readonly fieldManager: string },
  isFormer: (owner: Owner) => boolean,
): Promise<KubernetesObject | undefined> {
  let current = object;
  for (let tries = 1; ; tries++) {
    const owners = current.metadata.managedFields ?? [];
    const managers = owners.filter((owner) => owner.operation === 'Update' && isFormer(owner));
    if (managers.length === 0) return undefined;
    let value = owners;
    for (const name of new Set(managers.map(({ manager }) => manager)))
      value = joinOwners(value, name, options.fieldManager);
    const patch = [
      { op: 'replace', path: '/metadata/managedFields', value },
      { op: 'replace', path: '/metadata/resourceVersion', value: current.metadata.resourceVersion },
    ];
    try {
      return await patchObject(kubectl, target, patchTypes.json, patch, options);
    } catch (error) {
      if (!hasReason(error, 'Conflict') || tries === triesMax) throw error;
      current = await kubectl.api.get(placePath(target));
    }
  }
}

function joinOwners(owners: readonly Owner[], from: string | undefined, to: string): readonly Owner[] {
  const isOld = (owner: Owner) => owner.manager === from && owner.operation === 'Update' && !owner.subresource;
  const own = owners.find((owner) => owner.manager === to && owner.operation === 'Apply' && !owner.subresource);
  const target = own ?? owners.find(isOld);
  if (target === undefined) return owners;
  const old = owners.find((owner) => isOld(owner) && owner.apiVersion === target.apiVersion);
  const joined = {
    ...target,
    manager: to,
    operation: 'Apply',
    fieldsV1: joinFields(target.fieldsV1, old?.fieldsV1),
  } as Owner;
  return owners.flatMap((owner) => (owner === target ? [joined] : isOld(owner) ? [] : [owner]));
}

function joinFields(a: unknown, b: unknown): unknown {
  if (!isJsonObject(a) || !isJsonObject(b)) return a ?? b;
  const joined: Record<string, unknown> = { ...a };
  for (const key in b) joined[key] = joinFields(a[key], b[key]);
  return joined;
}
