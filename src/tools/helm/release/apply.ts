/** Creates, changes and deletes the objects of a release. Helm: pkg/kube/client.go. */
import { message } from '../../../base/index.ts';
import {
  createMergePatch,
  createThreeWayStrategicMergePatch,
  hasReason,
  type JsonObject,
  type KubernetesObject,
} from '../../../kubernetes/api/index.ts';
import {
  createObject,
  deleteObject,
  patchObject,
  patchSchemaOf,
  type Propagation,
  replaceObject,
  takeOverFields,
} from '../../kubectl/index.ts';
import { fail, failWith, failWithAll, wrapped } from '../errors.ts';
import { unlessGone } from '../../../kubernetes/client/index.ts';
import { forEachItem, type Item, isKept, keyOf, liveObject } from './objects.ts';
import type { Cluster, Manner } from './release.ts';

export type Method = Pick<Manner, 'isServerSide' | 'forcesConflicts' | 'replacesObjects'>;

const writer = { fieldManager: 'helm' };

/** Creates the objects in their order. Tries all of them before it rejects. */
export async function createItems(cluster: Cluster, items: readonly Item[], isServerSide: boolean): Promise<void> {
  const errors: unknown[] = [];
  await forEachItem(cluster, items, (item) =>
    create(cluster, item, isServerSide).catch((error: unknown) => errors.push(error)),
  );
  failWithAll(errors, '\n');
}

/** Turns the objects `before` into those `after`. Adds each new one to `created`, also if it then rejects. */
export async function updateItems(
  cluster: Cluster,
  { before, after }: { readonly before: readonly Item[]; readonly after: readonly Item[] },
  method: Method,
  created: Item[] = [],
): Promise<void> {
  if (method.isServerSide && method.replacesObjects)
    fail(
      'invalid operation: cannot use server-side apply and force replace together',
      message('Add --server-side=false. To overwrite what others have changed, use --force-conflicts instead.'),
    );
  const old = new Map(before.map((item) => [keyOf(item), item]));
  const errors: unknown[] = [];
  await forEachItem(cluster, after, async (item) => {
    const live = await liveObject(cluster, item).catch(failWith('could not get information about the resource'));
    const original = old.get(keyOf(item))?.object;
    old.delete(keyOf(item));
    if (live === undefined) {
      created.push(item);
      await create(cluster, item, method.isServerSide === true).catch(failWith('failed to create resource'));
    } else await change(cluster, item, live, original ?? item.object, method).catch((error) => errors.push(error));
  });
  failWithAll(errors, ' && ');
  const surplus: Item[] = [];
  for (const item of old.values()) {
    const live = await liveObject(cluster, item);
    if (live !== undefined && !isKept(live)) surplus.push(item);
  }
  await deleteItems(cluster, surplus);
}

/** The items whose server-side apply would conflict with somebody else's change. It only sends dry runs. */
export async function conflictingItems(cluster: Cluster, items: readonly Item[]): Promise<readonly Item[]> {
  const conflicting = new Set<Item>();
  await forEachItem(cluster, items, (item) =>
    patchObject(cluster, item, 'application/apply-patch+yaml', item.object, { ...writer, dryRun: 'server' }).catch(
      (error: unknown) => hasReason(error, 'Conflict') && conflicting.add(item), // the write reports other refusals
    ),
  );
  return items.filter((item) => conflicting.has(item));
}

/** Deletes the objects that exist. Tries all of them before it rejects. */
export async function deleteItems(
  cluster: Cluster,
  items: readonly Item[],
  propagation: Propagation = 'Background',
): Promise<void> {
  const errors: unknown[] = [];
  for (const item of items.filter(({ name }) => name !== ''))
    await unlessGone(deleteObject(cluster, item, -1, propagation)).catch((error: unknown) => errors.push(error));
  failWithAll(errors, '; ');
}

function create(cluster: Cluster, item: Item, isServerSide: boolean): Promise<unknown> {
  return isServerSide ? applyOnServer(cluster, item, false) : createObject(cluster, item, item.object, writer);
}

async function change(
  cluster: Cluster,
  item: Item,
  live: KubernetesObject,
  original: KubernetesObject,
  method: Method,
): Promise<unknown> {
  if (method.replacesObjects)
    return replaceObject(cluster, item, item.object, writer).catch(failWith('failed to replace object'));
  if (method.isServerSide) {
    // Fields that Helm 3 has written must not count as somebody else's.
    await takeOverFields(cluster, item, live, writer, ({ manager }) => manager === writer.fieldManager);
    return applyOnServer(cluster, item, method.forcesConflicts);
  }
  const [old, modified, current] = [original, item.object, live] as unknown as [JsonObject, JsonObject, JsonObject];
  const schema = patchSchemaOf(item.object.apiVersion ?? '', item.mapping.kind);
  const patch = schema
    ? createThreeWayStrategicMergePatch({ original: old, modified, current }, schema)
    : original === item.object
      ? modified
      : createMergePatch(old, modified);
  if (Object.keys(patch).length === 0) return undefined;
  const type = schema ? 'application/strategic-merge-patch+json' : 'application/merge-patch+json';
  return patchObject(cluster, item, type, patch, writer).catch(
    failWith(`cannot patch "${item.name}" with kind ${item.mapping.kind}`),
  );
}

function applyOnServer(cluster: Cluster, item: Item, force: boolean): Promise<unknown> {
  const { group, version, kind } = item.mapping;
  const what = `object ${item.namespace}/${item.name} ${group}/${version}, Kind=${kind}`;
  const options = { ...writer, fieldValidation: 'Strict', force } as const;
  return patchObject(cluster, item, 'application/apply-patch+yaml', item.object, options).catch((error: unknown) => {
    if (!hasReason(error, 'Conflict')) throw wrapped(`server-side apply failed for ${what}`, error);
    return fail(
      `conflict occurred while applying ${what}: ${error.message}`,
      message('Somebody has changed this field without Helm. To overwrite it, add --force-conflicts.'),
    );
  });
}
