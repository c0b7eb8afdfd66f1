/** Helm: pkg/action/install.go. */
import { message } from '../../../base/index.ts';
import { textInside } from '../../kubectl/index.ts';
import { fail, failWith, wrapped } from '../errors.ts';
import { createItems, updateItems } from './apply.ts';
import { runHooks } from './hooks.ts';
import { adoptable, type Item, itemsOf, liveObject, newItems } from './objects.ts';
import { readiness } from './readiness.ts';
import { type Cluster, type Manner, nameProblem, type Release } from './release.ts';
import { addRevision, historyOf, saveRevision } from './secret-storage.ts';
import { uninstall } from './uninstall.ts';
import { waitAsAsked, waitUntil } from './wait.ts';

const definitionMsMax = 60_000;

/** Rejects if the name is taken. With `replaces`, resolves with the dead release that had it before. */
export async function checkName(cluster: Cluster, name: string, replaces: boolean): Promise<Release | undefined> {
  const last = (await historyOf(cluster, name)).at(-1);
  const status = last?.info.status;
  if (last === undefined || (replaces && (status === 'uninstalled' || status === 'failed'))) return last;
  const target = `${name} -n ${cluster.namespace}`;
  return fail(
    'release name check failed: cannot reuse a name that is still in use',
    status === 'deployed' || status === 'failed'
      ? message('To change the release, use helm upgrade. To begin again: helm uninstall {0}', target)
      : message('The release is {0}. To begin again: helm uninstall {1}', String(status), target),
  );
}

/** Throws if no release can have this name. */
export function checkNameForm(name: string): void {
  const problem = nameProblem(name);
  if (problem !== undefined) fail(`release name check failed: release name ${JSON.stringify(name)}: ${problem}`);
}

/** Creates the objects of a chart's crds/ that are missing, and waits until their kinds are served. */
export async function installDefinitions(
  cluster: Cluster,
  files: readonly { readonly source: string; readonly text: string }[],
  isServerSide: boolean,
): Promise<void> {
  const created: Item[] = [];
  for (const { source, text } of files) {
    const problem = failWith(`failed to install CRD ${source}`);
    for (const item of await itemsOf(cluster, text).catch(problem)) {
      if ((await liveObject(cluster, item)) !== undefined) continue;
      await createItems(cluster, [item], isServerSide).catch(problem);
      created.push(item);
    }
  }
  await waitUntil(cluster, created, definitionMsMax, readiness);
  cluster.mapper.forget();
}

/** Installs a rendered release, and leaves its outcome in it. */
export async function install(
  cluster: Cluster,
  release: Release,
  manner: Manner,
  { createsNamespace, replaced }: { readonly createsNamespace: boolean; readonly replaced: Release | undefined },
): Promise<void> {
  const items = await newItems(cluster, release, 'release');
  const existing = await adoptable(cluster, release, items, manner.takesOwnership).catch(
    failWith('unable to continue with install'),
  );
  if (manner.isDryRun) return;
  if (createsNamespace) await createNamespace(cluster);
  if (replaced?.info.status === 'uninstalled')
    await saveRevision(cluster, replaced, 'superseded', 'superseded by new release');
  await addRevision(cluster, release).catch((error: unknown) => {
    if (!textInside(error).endsWith(`namespaces "${release.namespace}" not found`)) throw error;
    fail(textInside(error), message('Add --create-namespace.'));
  });
  const isServerSide = release.apply_method === 'ssa';
  try {
    await runHooks(cluster, release, 'pre-install', manner).catch(failWith('failed pre-install'));
    if (existing.length === 0) await createItems(cluster, items, isServerSide);
    else await updateItems(cluster, { before: [], after: items }, { ...manner, isServerSide });
    await waitAsAsked(cluster, items, manner);
    await runHooks(cluster, release, 'post-install', manner).catch(failWith('failed post-install'));
  } catch (error) {
    await saveRevision(cluster, release, 'failed', `Release "${release.name}" failed: ${textInside(error)}`);
    throw manner.undoesFailure ? await undo(cluster, release, manner, error) : error;
  }
  await saveRevision(cluster, release, 'deployed', manner.description || 'Install complete');
}

async function createNamespace(cluster: Cluster): Promise<void> {
  const name = cluster.namespace;
  const manifest = JSON.stringify({ apiVersion: 'v1', kind: 'Namespace', metadata: { name, labels: { name } } });
  for (const item of await itemsOf(cluster, manifest))
    if ((await liveObject(cluster, item)) === undefined) await createItems(cluster, [item], true);
}

async function undo(cluster: Cluster, { name }: Release, manner: Manner, error: unknown): Promise<Error> {
  await uninstall(cluster, await historyOf(cluster, name), manner, {
    keepsHistory: false,
    propagation: 'Background',
  }).catch(failWith(`an error occurred while uninstalling the release. original install error: ${textInside(error)}`));
  return wrapped(`release ${name} failed, and has been uninstalled due to rollback-on-failure being set`, error);
}
