/** Finds what a run would take away although it has not left the sources: builds, and objects of others. */
import { type Message, message } from '../../base/index.ts';
import { dockerNameOf, hasBuildSuffix, withoutBuildSuffix } from '../../formats/index.ts';
import type { ObjectRef } from '../../kubernetes/api/index.ts';
import { releaseOwning } from '../release/ownership.ts';
import type { RunItem } from './run-items.ts';
import { type AppliedObject, isRecordOf, type ProjectSource } from '../../formats/messages/index.ts';
import { appliedStampOf, recordOf } from '../../tools/kubectl/index.ts';
import { mountedSource } from '../../tools/shared/index.ts';
import { type PlanConcern, titleOfRef } from '../apply/index.ts';
import { containerImagesOf } from '../apply/send/index.ts';
import { isInFolder, withoutLinks } from '../files/paths.ts';
import type { ProjectFiles } from '../files/project-files.ts';
import type { PreparedRelease } from '../release/prepare-release.ts';
import { listObjects } from '../release/release-concerns.ts';
import { concernOfOrigin, findReleaseOrigin } from '../release/release-origin.ts';
import { failRun, type Run } from '../run/run.ts';
import { appFolderOf } from '../find/project-folders.ts';
import { shownPath, typedName } from '../run/commands.ts';
import { holdsOthers } from './leftovers.ts';
import type { RunPlan } from './plan-run.ts';
import { placeOfItem } from './refusals.ts';

/** Ends the run if a build would give way to the bare image, which a registry hardly has. */
export async function checkLostBuilds({ apply }: RunPlan, isPulled: (image: string) => boolean): Promise<void> {
  for (const { item } of apply.steps) {
    const built = containerImagesOf(item.live).filter(hasBuildSuffix).map(withoutBuildSuffix);
    const lost = containerImagesOf(item.body).find((image) => built.includes(dockerNameOf(image)) && !isPulled(image));
    if (lost === undefined) continue;
    const reason = message(
      '{0} runs a build of {1}, but no Dockerfile builds that image now. Nothing was changed. Put the Dockerfile back, or to pull the image, add --pull {1} to drydock run.',
      titleOfRef(item.ref),
      lost,
    );
    failRun(reason, await placeOfItem(item));
  }
}

/** Ends the run if an upgrade would delete a Namespace or a definition that holds other objects. Helm does not look. */
export async function checkDroppedHolders(run: Run, { releases, items }: RunPlan): Promise<void> {
  for (const { deleted, draft } of releases.values()) {
    const leaving = deleted.map((ref) => recordOf(ref));
    for (const ref of deleted)
      if (await holdsOthers(run, ref, leaving, items))
        failRun(
          message(
            'The upgrade of {0} would delete {1}, and other objects would go too. Nothing was changed. Delete those first, or keep it with: {2}',
            draft.release.name,
            titleOfRef(ref),
            run.cluster.scope(['kubectl', 'annotate', typedName(ref), 'helm.sh/resource-policy=keep']).join(' '),
          ),
        );
  }
}

/** Ends the run if it would delete objects of a release that another folder has made. No flag allows that. */
export async function concernOfOtherRelease(
  run: Run,
  { leftovers }: RunPlan,
  prepared: PreparedRelease,
): Promise<PlanConcern | undefined> {
  const { files } = run.host.machine;
  const mounted = async (folder: string): Promise<string> => (await files.mountedPath?.(folder)) ?? folder;
  const found = await findReleaseOrigin(files, prepared, leftovers.records);
  const origin = found.type === 'other' ? { ...found, folder: await mounted(found.folder) } : found;

  const { name, namespace } = prepared.draft.release;
  if (origin.type === 'other' && prepared.deleted.length > 0)
    failRun(
      message(
        'The release {0} was made from {1}. An upgrade with this chart would delete {2}. Nothing was changed. Choose another release name or namespace, or first remove that release with: {3}',
        name,
        shownPath(run, origin.folder),
        listObjects(prepared.deleted),
        run.cluster.scope(['helm', 'uninstall', name, '-n', namespace]).join(' '),
      ),
    );
  const concern = concernOfOrigin(prepared, origin, (folder) => shownPath(run, folder));
  return concern && { ...concern, button: message('Replace') };
}

/** The objects that the run changes, and that were last applied from another app's folder that still exists. */
export async function concernOfOtherProjects(
  run: Run,
  project: ProjectFiles,
  plan: RunPlan,
): Promise<PlanConcern | undefined> {
  const lines: Message[] = [];
  for (const { source, objects } of plan.leftovers.records) {
    const taken = plan.apply.steps.filter(({ item }) => item.part.chart === undefined && isRecordedIn(objects, item));
    const folder = taken.length === 0 ? undefined : await otherFolderOf(run, project, plan, source);
    if (folder === undefined) continue;
    const names = listObjects(taken.map(({ item }) => item.ref));
    lines.push(message('Applied from {0}: {1}', shownPath(run, folder), names));
  }
  if (lines.length === 0) return undefined;
  return { headline: message('This run replaces objects of another project.'), lines, button: message('Replace') };
}

/** The objects of the run that exist, although its project has not written them. Ends the run at one of another release. */
export async function concernOfAdoption(
  run: Run,
  project: ProjectFiles,
  plan: RunPlan,
): Promise<PlanConcern | undefined> {
  const own: AppliedObject[] = [];
  for (const { source, objects } of plan.leftovers.records) {
    // A folder that is gone may have been this project, or any other.
    const exists = (await run.host.machine.files.stat(source.folder).catch(() => undefined)) !== undefined;
    if (exists && (await otherFolderOf(run, project, plan, source)) === undefined) own.push(...objects);
  }
  const stamped = own.filter(({ stamp }) => stamp !== undefined);

  const found: ObjectRef[] = [];
  for (const item of plan.items) {
    const owner = item.live && releaseOwning(item.live);
    const { release, last } = plan.releases.get(item.part)?.draft ?? {};
    // Hooks and definitions have neither a stamp nor Helm's marks, so their records hold only while their release lasts.
    const records = item.role !== 'manifest' && last !== undefined ? own : stamped;
    if (owner === undefined && item.live !== undefined && !isRecordedIn(records, item)) found.push(item.ref);
    if (owner === undefined || (owner.name === release?.name && owner.namespace === release.namespace)) continue;
    const reason = message(
      '{0} belongs to the release {1} in the namespace {2}. Nothing was changed.',
      titleOfRef(item.ref),
      owner.name,
      owner.namespace,
    );
    failRun(reason, await placeOfItem(item));
  }
  if (found.length === 0) return undefined;
  return {
    headline: message('The cluster has objects of these names already.'),
    lines: [
      message('{0}', listObjects(found)),
      message(
        'Run has no record that this project has written them. If it takes them over, it updates them from now on.',
      ),
    ],
    button: message('Take Them Over'),
  };
}

/** False if somebody has created the object again, or has applied another manifest to it. */
const isRecordedIn = (records: readonly AppliedObject[], { ref, live }: RunItem): boolean =>
  live !== undefined &&
  records.some((each) => isRecordOf(each, ref) && [undefined, appliedStampOf(live)].includes(each.stamp));

/** The folder of a recorded source, if it still exists and is of another app. */
async function otherFolderOf(
  { host: { machine } }: Run,
  project: ProjectFiles,
  { parts }: RunPlan,
  source: ProjectSource,
): Promise<string | undefined> {
  const { files } = machine;
  const { folder = source.folder } = (await mountedSource(files, source)) ?? {};
  if (parts.some((part) => part.source.folder === folder)) return undefined;
  const real = await withoutLinks(files, folder);
  for (const part of parts)
    if (isInFolder(files, await withoutLinks(files, appFolderOf(project, part.source.folder)), real)) return undefined;
  return (await files.stat(folder).catch(() => undefined)) && folder;
}
