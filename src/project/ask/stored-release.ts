/** Decides whether a run may build on the release that the cluster has under a chart's name. */
import { fieldsOf, listOf, message, textOf } from '../../base/index.ts';
import type { ChartSource } from '../../formats/messages/index.ts';
import type { KubernetesObject } from '../../kubernetes/api/index.ts';
import { historyOf, type Release, saveRevision } from '../../tools/helm/index.ts';
import { isOtherFolder, isSameFile } from '../files/paths.ts';
import type { Draft } from '../release/draft-release.ts';
import { lastRevisionsIn } from '../release/ownership.ts';
import { askChoice, failRun, type Run } from '../run/run.ts';

type Chart = ChartSource & { readonly namespace: string };

/**
 * Ends the run at another's release in a shared cluster, and offers to close a revision that a killed run has left pending.
 * `secrets` are those of the release. Resolves with true if it has changed one.
 */
export async function askAboutStoredRelease(
  run: Run,
  source: Chart,
  secrets: readonly KubernetesObject[],
): Promise<boolean> {
  const { cluster } = run;
  const { release: name, namespace } = source;
  const isPending = lastRevisionsIn(secrets)[0]?.status.startsWith('pending-') === true;
  if (secrets.length === 0 || !(isPending || cluster.isShared)) return false;

  const helm = cluster.helm(namespace);
  const last = (await historyOf(helm, name)).at(-1);
  if (last === undefined) return false;
  if (cluster.isShared && !(await claimRelease(run, source, last)))
    failRun(
      message(
        'This cluster has a release {0} in the namespace {1}, which Run has not made from this chart. Nothing was changed. Choose another release name or namespace.',
        name,
        namespace,
      ),
    );
  if (!isPending) return false;

  await askChoice(
    run,
    message('Revision {0} of {1} is still {2}.', last.version, name, last.info.status),
    [message('If no other run or helm is at work on it, it was cut off.')],
    [{ title: message('Mark It as Failed'), flag: '--force' }],
  );
  // The question may have been open for long.
  const now = (await historyOf(helm, name)).at(-1);
  if (now?.version === last.version && now.info.status === last.info.status)
    await saveRevision(helm, now, 'failed', 'The operation was cut off');
  return true;
}

/** Call it before a revision is written, so that the release is known as the chart's also after a kill. */
export async function recordRelease(run: Run, source: Chart, { release, last }: Draft): Promise<void> {
  if (!run.cluster.isShared) return;
  const starts = [release, last ?? release].map(startOf);
  await run.cluster.memory.write(...keyOf(run, source), { folder: source.folder, starts });
}

/** False for a release that Run has not made from this chart. If its folder is gone, only the user knows. */
async function claimRelease(run: Run, source: Chart, last: Release): Promise<boolean> {
  const { folder, starts } = fieldsOf(await run.cluster.memory.read(...keyOf(run, source)));
  const { files } = run.host.machine;
  // It may have been uninstalled, and installed by somebody else.
  if (!listOf(starts).includes(startOf(last)) || (await isOtherFolder(files, textOf(folder), source.folder)))
    return false;
  if (await isSameFile(files, textOf(folder), source.folder)) return true;

  await askChoice(
    run,
    message('The release {0} was made from {1}, which is gone.', source.release, textOf(folder)),
    [message('If this chart takes it over, it upgrades the release from now on.')],
    [{ title: message('Take It Over'), flag: '--take-ownership' }],
  );
  await run.cluster.memory.write(...keyOf(run, source), { folder: source.folder, starts });
  return true;
}

/** All revisions of a release have the time of its first. */
const startOf = ({ info }: Release): number => Date.parse(info.first_deployed) || 0;

/** The record is not under the chart's folder, so that a project can be moved. */
const keyOf = ({ host }: Run, { release, namespace }: Chart): [folder: string, topic: string] => [
  host.machine.homeFolder,
  `release ${namespace}/${release}`,
];
