import { jsonEqual, message } from '../../base/index.ts';
import {
  type Cluster,
  fail,
  historyOf,
  install,
  installDefinitions,
  type Manner,
  type Release,
  rollBack,
  saveRevision,
  uninstall,
  upgrade,
} from '../../tools/helm/index.ts';
import { type Draft, usualManner } from './draft-release.ts';

/** As `helm upgrade --install --create-namespace` does, with hooks. A failure leaves a failed revision. */
export async function writeRelease(
  cluster: Cluster,
  draft: Draft,
  flags: Partial<Pick<Manner, 'forcesConflicts' | 'takesOwnership' | 'timeoutMs'>>,
): Promise<void> {
  const { release, base, last, definitions } = draft;
  await historyUnlessChanged(cluster, release.name, stampOf(last));
  const manner = { ...usualManner, ...flags };
  if (base !== undefined) return upgrade(cluster, base, release, manner);
  if (definitions.length > 0) await installDefinitions(cluster, definitions, true);
  await install(cluster, release, manner, { createsNamespace: true, replaced: last });
}

/** Makes no revision. The deployed one only learns which files give its values, so that their next edit counts. */
export async function keepRelease(cluster: Cluster, { release, base }: Draft): Promise<void> {
  if (base === undefined || jsonEqual(base.values_files, release.values_files)) return;
  await historyUnlessChanged(cluster, release.name, stampOf(base));
  await saveRevision(cluster, { ...base, values_files: release.values_files });
}

/** Uninstalls as Helm does. `last` is the revision that the user was asked about. */
export async function removeRelease(cluster: Cluster, last: Release): Promise<void> {
  const history = await historyUnlessChanged(cluster, last.name, stampOf(last));
  await uninstall(cluster, history, usualManner, { keepsHistory: false, propagation: 'Background' });
}

/** As `helm rollback` does. `stamp` is that of the last revision when the user saw the history. */
export async function rollBackRelease(
  cluster: Cluster,
  name: string,
  {
    version,
    stamp,
    forcesConflicts,
  }: { readonly version: number; readonly stamp: string; readonly forcesConflicts: boolean },
): Promise<void> {
  await historyUnlessChanged(cluster, name, stamp);
  await rollBack(cluster, name, version, { ...usualManner, forcesConflicts });
}

/** Changes whenever a release's last revision does. */
export const stampOf = (last: Release | undefined): string =>
  `${last?.version} ${last?.info.status} ${last?.info.last_deployed}`;

/** A question may stay open for long, and its answer counts only for what it has named. */
async function historyUnlessChanged(cluster: Cluster, name: string, stamp: string): Promise<readonly Release[]> {
  const history = await historyOf(cluster, name);
  if (stampOf(history.at(-1)) === stamp) return history;
  return fail(
    `release ${name} has changed`,
    message('Somebody has changed it meanwhile. Nothing was written. Try again.'),
  );
}
