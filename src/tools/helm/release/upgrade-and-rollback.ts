/** Upgrades and rollbacks: both make a new revision. Helm: pkg/action/upgrade.go, rollback.go. */
import { jsonEqual, message } from '../../../base/index.ts';
import { textInside } from '../../kubectl/index.ts';
import { fail, failWith, wrapped } from '../errors.ts';
import { deleteItems, updateItems } from './apply.ts';
import { runHooks } from './hooks.ts';
import { adoptable, type Item, keyOf, newItems, ownItems, plainItems, withMarks } from './objects.ts';
import type { Cluster, Manner, Release } from './release.ts';
import { addRevision, historyOf, saveRevision, supersedeOthers } from './secret-storage.ts';
import { waitAsAsked } from './wait.ts';

/** The revision that an upgrade starts from. Throws if there is none, or if another helm may be at work. */
export function baseOfUpgrade(name: string, history: readonly Release[]): Release {
  const last = history.at(-1);
  const status = last?.info.status;
  const deployed = history.findLast(({ info }) => info.status === 'deployed');
  const flag = `-n ${last?.namespace}`;
  if (status?.startsWith('pending-'))
    fail(
      'another operation (install/upgrade/rollback) is in progress',
      message(
        'Revision {0} is {1}. If no other helm is running, it was cut off. To go on: {2}',
        String(last?.version),
        status,
        deployed === undefined ? `helm uninstall ${name} ${flag}` : `helm rollback ${name} ${deployed.version} ${flag}`,
      ),
    );
  return (
    deployed ??
    (status === 'failed' || status === 'superseded' ? last : undefined) ??
    fail(
      `"${name}" has no deployed releases`,
      status === 'uninstalling'
        ? message('To finish its deletion: helm uninstall {0}', `${name} ${flag}`)
        : message('To install it, add --install.'),
    )
  );
}

/** The method of a new revision: as the flag says, or else as before. */
export const methodAfter = (before: Release, { isServerSide }: Manner) =>
  (isServerSide ?? before.apply_method === 'ssa') ? 'ssa' : 'csa';

/** Leaves out the objects that are equal in both revisions, if the caller knows that the cluster has them so. */
function withoutUpToDate({ isUpToDate }: Cluster, base: Release, before: readonly Item[], after: readonly Item[]) {
  if (isUpToDate === undefined) return { before, after };
  const old = new Map(withMarks(before, base).map((item) => [keyOf(item), item.object]));
  const skipped = new Set(
    after.filter((item) => isUpToDate(item) && jsonEqual(old.get(keyOf(item)), item.object)).map(keyOf),
  );
  const isNeeded = (item: Item): boolean => !skipped.has(keyOf(item));
  return { before: before.filter(isNeeded), after: after.filter(isNeeded) };
}

/** Replaces the revision `base` by a rendered one, and leaves its outcome in it. */
export async function upgrade(cluster: Cluster, base: Release, release: Release, manner: Manner): Promise<void> {
  const before = await plainItems(cluster, base, 'current release');
  const after = await newItems(cluster, release, 'new release');
  const known = new Set(before.map(keyOf));
  const added = after.filter((item) => !known.has(keyOf(item)));
  await adoptable(cluster, release, added, manner.takesOwnership).catch(failWith('unable to continue with update'));
  if (manner.isDryRun) return;
  await addRevision(cluster, release, manner.revisionsMax);
  try {
    await roll(cluster, release, withoutUpToDate(cluster, base, before, after), 'upgrade', manner);
  } catch (error) {
    throw manner.undoesFailure ? await undo(cluster, release, manner, error) : error;
  }
  await saveRevision(cluster, base, 'superseded');
  await saveRevision(cluster, release, 'deployed', manner.description || 'Upgrade complete');
}

/**
 * Makes a new revision with the content of an old one. Version 0 means the one before the last. `onStart` runs before
 * the first object changes.
 */
export async function rollBack(
  cluster: Cluster,
  name: string,
  version: number,
  manner: Manner,
  onStart?: () => Promise<void>,
): Promise<void> {
  const history = await historyOf(cluster, name);
  const last = history.at(-1) ?? fail('release: not found');
  const wanted = version || last.version - 1;
  const old =
    history.find((release) => release.version === wanted) ??
    fail(
      `release has no ${wanted} version`,
      message('To see its revisions: helm history {0}', `${name} -n ${cluster.namespace}`),
    );
  if (manner.isDryRun) return;
  const release: Release = {
    ...old,
    info: {
      first_deployed: last.info.first_deployed,
      last_deployed: cluster.now(),
      description: `Rollback to ${wanted}`,
      status: 'pending-rollback',
      notes: old.info.notes,
    },
    version: last.version + 1,
    apply_method: methodAfter(old, manner),
  };
  const before = await plainItems(cluster, last, 'current release');
  const after = await ownItems(cluster, release, 'new release');
  await addRevision(cluster, release, manner.revisionsMax);
  await onStart?.();
  await roll(cluster, release, { before, after }, 'rollback', manner);
  await supersedeOthers(cluster, release);
  await saveRevision(cluster, release, 'deployed');
}

/** Runs the hooks and changes the objects. Before it rejects, it marks the revision as failed. */
async function roll(
  cluster: Cluster,
  release: Release,
  items: { readonly before: readonly Item[]; readonly after: readonly Item[] },
  kind: 'upgrade' | 'rollback',
  manner: Manner,
): Promise<void> {
  const created: Item[] = [];
  const hooks = (event: string) =>
    runHooks(cluster, release, event, manner).catch((error: unknown) => {
      throw kind === 'upgrade' ? wrapped(`${event} hooks failed`, error) : error;
    });
  try {
    await hooks(`pre-${kind}`);
    await updateItems(cluster, items, { ...manner, isServerSide: release.apply_method === 'ssa' }, created);
    await waitAsAsked(cluster, items.after, manner).catch((error: unknown) => {
      throw kind === 'rollback' ? wrapped(`release ${release.name} failed`, error) : error;
    });
    await hooks(`post-${kind}`);
  } catch (error) {
    const title = kind === 'upgrade' ? 'Upgrade' : 'Rollback';
    await saveRevision(cluster, release, 'failed', `${title} "${release.name}" failed: ${textInside(error)}`);
    if (manner.cleansUp) await deleteItems(cluster, created).catch(afterFailure('cleaning up resources', error, kind));
    throw error;
  }
}

async function undo(cluster: Cluster, { name }: Release, manner: Manner, error: unknown): Promise<Error> {
  const good = (await historyOf(cluster, name)).findLast(({ info }) => /^(deployed|superseded)$/.test(info.status));
  if (good === undefined)
    return wrapped(
      'unable to find a previously successful release when attempting to rollback. original upgrade error',
      error,
    );
  await rollBack(cluster, name, good.version, { ...manner, revisionsMax: 0 }).catch(
    afterFailure('rolling back the release', error, 'upgrade'),
  );
  return wrapped(`release ${name} failed, and has been rolled back due to rollback-on-failure being set`, error);
}

const afterFailure = (doing: string, error: unknown, kind: string) =>
  failWith(`an error occurred while ${doing}. original ${kind} error: ${textInside(error)}`);
