import * as vscode from 'vscode';
import { type KubernetesObject, type ObjectRef, resourceRefs } from '../../../../kubernetes/api/index.ts';
import { parseProjectFile, type ProjectFiles } from '../../../../project/index.ts';
import { labelsAt, valueAt } from '../../../graph/index.ts';
import type { ClusterSession, LabSession } from '../../cluster/connection/session.ts';
import { appliedFileOf } from '../../editing/manifests/applied-files.ts';
import { findPossibleManifests } from '../../editing/manifests/find-manifest.ts';
import type { ManifestInFile } from '../../editing/manifests/manifest-in-file.ts';
import { pickManifests } from '../../editing/manifests/pick-manifests.ts';
import { readManifests } from '../../editing/manifests/read-manifests.ts';
import { isIn } from '../../cluster/other-cluster/contexts.ts';
import { t } from '../../ui/l10n.ts';
import { findProject, type Project } from './find-project.ts';
import { readHeldFolders } from '../../cluster/lab/folder-trust.ts';
import { isInLesson, listOpenFolder } from './project-files.ts';
import { manifestOfLive } from '../../cluster/apply/portable-object.ts';
import { containerImagesOf, podTemplateOf } from '../../../../project/apply/send/index.ts';
import type { RealClusterTools } from './real-cluster-tools.ts';
import { isLocalFile } from '../../ui/local-files.ts';

/** What the user wants to run: an object of the lab, or the URI of a file or folder. A link can carry it as JSON. */
export type Subject = ObjectRef | string;

/** What a subject stands for. */
export interface Source {
  /** Undefined: only `manifests` are applied. */
  readonly project?: Project | undefined;
  /** The open folder around it. Undefined: nothing is built. */
  readonly workspace?: ProjectFiles | undefined;
  /** Those of the file that the user began with, or copies of the lab's objects. */
  readonly manifests: readonly ManifestInFile[];
  /** Undefined for copies. */
  readonly fileName: string | undefined;
  /** For manifests that name none. Undefined: that of the context. */
  readonly namespace?: string | undefined;
}

type Tools = Pick<RealClusterTools, 'language' | 'texts' | 'ready'>;

/** Finds the project of a file, a folder or an object, or else copies the object. Rejects if the user cancels. */
export async function findSource(tools: Tools, subject: Subject): Promise<Source> {
  if (typeof subject === 'string') return readSource(tools, vscode.Uri.parse(subject));
  const lab = await tools.ready();
  const live = await lab.get(subject);
  const file = await pickFile(tools, subject, live);
  if (file === undefined)
    return (
      (await findChartOf(live)) ?? {
        ...(await copyFromLab(tools, lab, live)),
        workspace: await readWorkspace(vscode.workspace.workspaceFolders?.[0]?.uri),
      }
    );
  // `kubectl apply -n` has put the whole file into that namespace.
  const isFromFlag = file.manifest.header.namespace === undefined && subject.namespace !== 'default';
  return { ...(await readSource(tools, file.uri)), namespace: isFromFlag ? subject.namespace : undefined };
}

async function readSource({ language }: Tools, uri: vscode.Uri): Promise<Source> {
  if (isInLesson(uri.fsPath))
    throw new Error(t('The files of a lesson stay in the lab. Copy this one to your own folder first.'));
  const fileName = vscode.workspace.asRelativePath(uri);
  const workspace = await readWorkspace(uri);
  const listed = workspace?.files.find(({ file }) => isIn(file, uri.fsPath));
  // Such as a link, a file that was never saved, or one of a teacher's lesson.
  const isUnlisted =
    listed === undefined && /\.ya?ml$/.test(uri.path) && (await readManifests(language, uri)).manifests.length > 0;
  const project = workspace && !isUnlisted ? await findProject(workspace, uri.fsPath) : undefined;
  const isPlainManifest =
    listed?.type === 'manifests' && project?.type !== 'chart' && project?.type !== 'kustomization';
  if (project !== undefined && !isPlainManifest) return { project, workspace, manifests: [], fileName };
  if (listed?.type === 'dockerfile')
    throw new Error(t('A Dockerfile only builds an image. Add a manifest or a Compose file that runs it.'));

  const manifests = (await pickManifests(language, [uri])).filter((file) => !isInLesson(file.uri.fsPath));
  if (manifests.length === 0 && workspace === undefined && isLocalFile(uri))
    throw new Error(t('Open the folder of your project first.'));
  const broken = manifests.find(({ manifest }) => manifest.body === undefined);
  if (broken !== undefined) throw new Error(`${fileName}: ${broken.manifest.problem ?? t('The YAML does not parse.')}`);
  return { project, workspace, manifests, fileName };
}

/** Undefined outside the open folders, since the user has trusted only those. */
async function readWorkspace(uri: vscode.Uri | undefined): Promise<Source['workspace']> {
  if (uri === undefined || !isLocalFile(uri)) return undefined;
  const root = vscode.workspace.workspaceFolders?.find((folder) => isIn(folder.uri.fsPath, uri.fsPath))?.uri.fsPath;
  return root === undefined ? undefined : listOpenFolder(root, uri.fsPath);
}

/** The chart in an open folder that an object's label names. */
async function findChartOf({ metadata }: KubernetesObject): Promise<Source | undefined> {
  const release = metadata.annotations?.['meta.helm.sh/release-name'];
  if (release === undefined) return undefined;
  const labelOf = (chart: unknown) => `${valueAt(chart, 'name')}-${valueAt(chart, 'version')}`;
  for (const { uri } of vscode.workspace.workspaceFolders ?? []) {
    const workspace = await readWorkspace(uri);
    const chart = workspace?.files.find(
      (each) => each.type === 'chart' && labelOf(parseProjectFile(each)) === metadata.labels?.['helm.sh/chart'],
    );
    const project = workspace && chart && (await findProject(workspace, chart.file));
    if (project?.type !== 'chart') continue;
    const { namespace } = metadata;
    return { project: { ...project, release }, workspace, manifests: [], fileName: undefined, namespace };
  }
  return undefined;
}

async function pickFile(
  { language }: Tools,
  ref: ObjectRef,
  live: KubernetesObject,
): Promise<ManifestInFile | undefined> {
  // After `kubectl set image`, the file no longer describes what the user wants to run.
  const images = containerImagesOf(live).join();
  const files = (await findPossibleManifests(language, ref)).filter(
    ({ uri, manifest }) => uri.scheme !== 'drydock-text' && containerImagesOf(manifest.body).join() === images,
  );
  const applied = files.find(({ uri }) => uri.toString() === appliedFileOf(ref)?.toString());
  if (applied !== undefined || files.length < 2) return applied ?? files[0];
  const picked = await vscode.window.showQuickPick(
    files.map((file) => ({ label: vscode.workspace.asRelativePath(file.uri), file })),
    { title: t('Several files describe {0}. Which one do you want to run?', `${ref.kind} ${ref.name}`) },
  );
  if (picked === undefined) throw new vscode.CancellationError();
  return picked.file;
}

/** Copies a workload and the Services that select its pods into a read-only document, where errors can be shown. */
async function copyFromLab({ language, texts }: Tools, lab: LabSession, live: KubernetesObject): Promise<Source> {
  if ((await readHeldFolders(lab)).length > 0)
    throw new Error(t('This lab has objects from an untrusted folder. Trust them before you copy from it.'));
  const objects = [live, ...(await servicesOf(lab, live))];
  const documents = await Promise.all(objects.map((object) => language.stringify(manifestOfLive(object))));
  const text = documents.join('---\n');
  const uri = texts.show(`${live.metadata.name}.yaml`, text);
  const { manifests } = await language.manifests(text, uri);
  return { manifests: manifests.map((manifest) => ({ uri, text, manifest })), fileName: undefined };
}

async function servicesOf(
  { client }: ClusterSession,
  workload: KubernetesObject,
): Promise<readonly KubernetesObject[]> {
  const labels = labelsAt(podTemplateOf(workload), 'metadata.labels');
  const { items } = await client.resource(resourceRefs.Service).list({ namespace: workload.metadata.namespace ?? '' });
  return items
    .filter(({ spec }) => {
      const selector = Object.entries(spec.selector ?? {});
      return selector.length > 0 && selector.every(([key, value]) => labels[key] === value);
    })
    .map((service) => ({ ...service, apiVersion: 'v1', kind: 'Service' }));
}
