/** Helm: pkg/action/uninstall.go. */
import type { Propagation } from '../../kubectl/index.ts';
import { sortByKind } from '../chart/manifests.ts';
import { fail, failWith, failWithAll } from '../errors.ts';
import { deleteItems } from './apply.ts';
import { runHooks } from './hooks.ts';
import { isKept, plainItems } from './objects.ts';
import type { Cluster, Manner, Release } from './release.ts';
import { deleteRevisions, saveRevision, supersedeOthers } from './secret-storage.ts';
import { waitUntilGone } from './wait.ts';

export interface Removal {
  readonly keepsHistory: boolean;
  readonly propagation: Propagation;
}

/** Deletes the objects of the last revision of a history. Resolves with those that stay, as `[Secret] name`. */
export async function uninstall(
  cluster: Cluster,
  history: readonly Release[],
  manner: Manner,
  { keepsHistory, propagation }: Removal,
): Promise<readonly string[]> {
  const release = history.at(-1) as Release;
  if (release.info.status === 'uninstalled') {
    if (keepsHistory) fail(`the release named "${release.name}" is already deleted`);
    await deleteRevisions(cluster, history);
    return [];
  }
  const all = await plainItems(cluster, release, 'release');
  const items = sortByKind(
    all.map((item) => ({ ...item, kind: item.mapping.kind })),
    'uninstall',
  );
  const deleted = items.filter(({ object }) => !isKept(object));
  await cluster.pause(0); // after Ctrl-C, nothing begins
  release.info.deleted = cluster.now();
  await saveRevision(cluster, release, 'uninstalling', 'Deletion in progress (or silently failed)');
  await runHooks(cluster, release, 'pre-delete', manner);
  await deleteItems(cluster, deleted, propagation).catch(failWith(`failed to delete release: ${release.name}`));
  const errors: unknown[] = [];
  if (manner.waits) await waitUntilGone(cluster, deleted, manner.timeoutMs).catch((error) => errors.push(error));
  await runHooks(cluster, release, 'post-delete', manner).catch((error) => errors.push(error));
  if (keepsHistory) {
    await saveRevision(cluster, release, 'uninstalled', manner.description || 'Uninstallation complete');
    await supersedeOthers(cluster, release);
  } else await deleteRevisions(cluster, history);
  failWithAll(errors, '; ', `uninstallation completed with ${errors.length} error(s): `);
  return items.filter(({ object }) => isKept(object)).map(({ mapping, name }) => `[${mapping.kind}] ${name}`);
}
