import path from 'node:path';
import { withoutControls } from '../../../../base/index.ts';
import type { ObjectRef } from '../../../../kubernetes/api/index.ts';
import { commandText } from '../../../../formats/index.ts';
import { platform } from '../../../../platform/real/systems/index.ts';
import type { ApplyPlan } from '../../../../project/apply/index.ts';
import type { ManifestInFile } from '../../editing/manifests/manifest-in-file.ts';
import { isIn } from '../../cluster/other-cluster/contexts.ts';
import { listUnsavedFiles } from '../terminal/unsaved-documents.ts';
import type { Action } from '../../ui/ask.ts';
import { t } from '../../ui/l10n.ts';
import type { RunPlan } from './apply-plan.ts';
import type { Source } from './find-source.ts';
import type { ImageBuild } from './image-builds.ts';
import type { LocalCluster } from './local-clusters.ts';
import { pathArgument } from './project-files.ts';
import { dockerEngineChoices, loadCommand, realEnvironment } from './real-programs.ts';

/** A dialog does not scroll on every system. It has room for so many names of one kind, and so many left-out files. */
const namesMax = 12;
const leftOutMax = 4;

/** The one preview, and its question. The apply adds its problems, and the connection the cluster's name and server. */
export function planQuestion(source: Source, plan: RunPlan, { steps }: ApplyPlan, cluster: LocalCluster): Action {
  const existing = steps.flatMap((step) => (step.type === 'accepted' && step.sent.before ? step.ref : []));
  const { repeatedJobs, missing, labObjects, labImages, leftOut } = plan;
  const { fileName, project, workspace } = source;
  const notes = [
    existing.length > 0 && t('Already in that cluster, and will be updated: {0}', namesOf(existing)),
    repeatedJobs.length > 0 && t('Will be deleted, and run again with the new image: {0}', namesOf(repeatedJobs)),
    missing.length > 0 && t('Pods will wait until you also apply these there: {0}', namesOf(missing)),
    labObjects.length > 0 && t('Left out, because only the lab has these kinds: {0}', namesOf(labObjects)),
    ...shortened(leftOut, leftOutMax).map((line) => t('Left out: {0}', line)),
    labImages.length > 0 && labImagesNote(labImages, cluster),
    project?.type === 'chart' &&
      t(
        'The chart is rendered with {0}. It does not become a Helm release.',
        ['values.yaml', ...project.valuesFiles.map((file) => path.basename(file))].join(', '),
      ),
    workspace && unsavedNote(workspace.root, plan.manifests),
  ];
  const paragraphs = [
    buildLines(plan, cluster),
    objectLines(steps.map(({ ref }) => ref)),
    notes,
    [t('The graph will show that cluster. Lessons and the Drydock terminal keep using the lab.')],
  ].map((lines) => lines.flatMap((line) => (line ? withoutControls(line) : [])).join('\n'));
  const isOneFile = project === undefined || (source.manifests.length > 0 && !goesBeyondFile(source, plan));
  const name = isOneFile ? fileName : `${path.basename(project.folder)}/`;
  return {
    message: name === undefined ? t('No file matches. Apply a copy from the lab?') : t('Apply {0}?', name),
    detail: paragraphs.filter(Boolean).join('\n\n'),
    yes: plan.builds.length > 0 ? t('Build and Apply') : t('Apply'),
  };
}

/** True if a plan does more than apply the manifests that the user began with. */
export function goesBeyondFile({ manifests: [first] }: Source, { builds, manifests }: RunPlan): boolean {
  return builds.length > 0 || manifests.some(({ uri }) => uri.toString() !== first?.uri.toString());
}

/** Programs read the disk. Only plain manifests are read from the editor. */
export function unsavedNote(folder: string, fromEditor: readonly ManifestInFile[]): string | undefined {
  const names = listUnsavedFiles()
    .filter((file) => isIn(folder, file.path) && !fromEditor.some(({ uri }) => uri.fsPath === file.path))
    .map((file) => path.basename(file.path));
  return names.length === 0 ? undefined : t('Unsaved changes are not used: {0}', names.join(', '));
}

/** The user's Docker may be on another computer. */
export function dockerHostNote(): string | undefined {
  return dockerEngineChoices(realEnvironment(process.env, platform)).join(', ') || undefined;
}

function buildLines({ builds, buildNotes }: RunPlan, cluster: LocalCluster): readonly (string | undefined)[] {
  if (builds.length === 0) return buildNotes;
  const load = loadCommand(cluster, 'IMAGE');
  return [
    t('Your real Docker builds:'),
    ...builds.map(buildLine),
    ...buildNotes,
    dockerHostNote(),
    ...(load === undefined
      ? [t('{0} uses the images of its own Docker, so nothing is loaded.', cluster.tool)]
      : [t('They reach the cluster with:'), `• ${commandText(load, platform)}`]),
    t('The pods get a new tag and {0}. Your files stay as they are.', 'imagePullPolicy: IfNotPresent'),
  ];
}

function buildLine({ image, root, recipe }: ImageBuild): string {
  const dockerfile = pathArgument(root, recipe.dockerfile);
  const context = pathArgument(root, recipe.context);
  return path.posix.dirname(dockerfile) === context
    ? `• ${image} ← ${dockerfile}`
    : `• ${image} ← ${t('{0}, with the build context {1}', dockerfile, `${context}/`)}`;
}

function objectLines(refs: readonly ObjectRef[]): readonly string[] {
  return [...new Set(refs.map(({ namespace }) => namespace))].map((namespace) => {
    const names = namesOf(refs.filter((ref) => ref.namespace === namespace));
    return namespace === undefined ? names : `${t('Namespace {0}', namespace)}: ${names}`;
  });
}

/** Such as: Secret db · Deployment api, web */
function namesOf(refs: readonly ObjectRef[]): string {
  const ofKind = (kind: string) => refs.filter((ref) => ref.kind === kind).map(({ name }) => name || '…');
  const kinds = [...new Set(refs.map(({ kind }) => kind))];
  return kinds.map((kind) => `${kind} ${shortened(ofKind(kind), namesMax).join(', ')}`).join(' · ');
}

const shortened = (items: readonly string[], max: number): readonly string[] =>
  items.length > max ? [...items.slice(0, max), `… +${items.length - max}`] : items;

function labImagesNote(images: readonly string[], cluster: LocalCluster): string {
  const note = t(
    'That cluster cannot pull images from the lab’s Docker: {0}. Build them again with a real Docker, in an ordinary terminal.',
    images.join(', '),
  );
  const command = loadCommand(cluster, 'IMAGE');
  return command === undefined ? note : `${note} ${t('Then load them: {0}', commandText(command, platform))}`;
}
