import path from 'node:path';
import * as vscode from 'vscode';
import { withoutBuildSuffix } from '../../../../formats/index.ts';
import { appliedSourceOf, type ProjectSource } from '../../../../formats/messages/index.ts';
import {
  type KubernetesObject,
  type ObjectRef,
  resourceRefs,
  selectorOfMap,
} from '../../../../kubernetes/api/index.ts';
import { containerImagesOf, manifestOfLive, podTemplateOf } from '../../../../project/apply/send/index.ts';
import { labelsAt } from '../../../graph/index.ts';
import type { LabSession } from '../../cluster/connection/session.ts';
import { readHeldFolders } from '../../cluster/lab/folder-trust.ts';
import { isOfLesson } from '../../editing/documents/file-namespace.ts';
import { findPossibleManifests } from '../../editing/manifests/find-manifest.ts';
import type { ManifestInFile } from '../../editing/manifests/manifest-in-file.ts';
import { pickManifests } from '../../editing/manifests/pick-manifests.ts';
import { readAppliedSources } from '../../editing/manifests/record-applied-files.ts';
import { t } from '../../ui/l10n.ts';
import { fileUri, isLocalFile } from '../../ui/local-files.ts';
import type { RealClusterTools } from './real-cluster-tools.ts';

/** What the user wants to run: an object of the lab, or the URI of a file or folder. A link can carry it as JSON. */
export type Subject = ObjectRef | string;

/** A place in an open folder at which Run starts, or else manifests that belong to no project, and are only applied. */
export type Start =
  | {
      readonly type: 'project';
      readonly uri: vscode.Uri;
      readonly root: string;
      readonly target?: ProjectSource | undefined;
    }
  | { readonly type: 'manifests'; readonly manifests: readonly ManifestInFile[] };

type Tools = Pick<RealClusterTools, 'language' | 'texts' | 'ready'>;

/** An object without a source is copied from the lab. Rejects if the user cancels. */
export async function findStart(tools: Tools, subject: Subject): Promise<Start> {
  if (typeof subject === 'string') return startAt(tools, vscode.Uri.parse(subject));
  const lab = await tools.ready();
  const live = await lab.get(subject);
  const source = appliedSourceOf(await readAppliedSources(lab), subject);
  // A kustomization or a chart is known only by the lab's record. A plain manifest has to fit the object as it is now.
  if (source !== undefined && source.type !== 'manifests') return startAt(tools, fileUri(source.folder), source);
  const file = await pickFile(tools, subject, live, source?.files ?? []);
  if (file === undefined) return { type: 'manifests', manifests: await copyFromLab(tools, lab, live) };
  return startAt(tools, file.uri, source);
}

async function startAt({ language }: Tools, uri: vscode.Uri, target?: ProjectSource): Promise<Start> {
  if (isOfLesson(fileUri(path.join(uri.fsPath, 'any'))))
    throw new Error(t('The files of a lesson stay in the lab. Copy this one to your own folder first.'));
  const root = isLocalFile(uri) ? vscode.workspace.getWorkspaceFolder(uri)?.uri.fsPath : undefined;
  if (root !== undefined) return { type: 'project', uri, root, target };

  const manifests = (await pickManifests(language, [uri])).filter((file) => !isOfLesson(file.uri));
  if (manifests.length === 0 && isLocalFile(uri)) throw new Error(t('Open the folder of your project first.'));
  const broken = manifests.find(({ manifest }) => manifest.body === undefined)?.manifest;
  if (broken !== undefined)
    throw new Error(`${path.basename(uri.path)}: ${broken.problem ?? t('The YAML does not parse.')}`);
  return { type: 'manifests', manifests };
}

async function pickFile(
  { language }: Tools,
  ref: ObjectRef,
  live: KubernetesObject,
  applied: readonly string[],
): Promise<ManifestInFile | undefined> {
  // After `kubectl set image`, the file no longer describes what the user wants to run.
  const imagesOf = (object: unknown): string => containerImagesOf(object).map(withoutBuildSuffix).join();
  const files = (await findPossibleManifests(language, ref)).filter(
    ({ uri, manifest }) => uri.scheme !== 'drydock-text' && imagesOf(manifest.body) === imagesOf(live),
  );
  const known = files.find(({ uri }) => applied.includes(uri.fsPath));
  if (known !== undefined || files.length < 2) return known ?? files[0];
  const picked = await vscode.window.showQuickPick(
    files.map((file) => ({ label: vscode.workspace.asRelativePath(file.uri), file })),
    { title: t('Several files describe {0}. Which one do you want to run?', `${ref.kind} ${ref.name}`) },
  );
  if (picked === undefined) throw new vscode.CancellationError();
  return picked.file;
}

/** Copies a workload and the Services that select its pods into a read-only document, where errors can be shown. */
async function copyFromLab(
  { language, texts }: Tools,
  lab: LabSession,
  live: KubernetesObject,
): Promise<readonly ManifestInFile[]> {
  if ((await readHeldFolders(lab)).length > 0)
    throw new Error(t('This lab has objects from an untrusted folder. Trust them before you copy from it.'));
  const labels = labelsAt(podTemplateOf(live), 'metadata.labels');
  const { items } = await lab.client.resource(resourceRefs.Service).list({ namespace: live.metadata.namespace ?? '' });
  const services = items
    .filter(
      ({ spec: { selector = {} } }) => Object.keys(selector).length > 0 && selectorOfMap(selector).matches(labels),
    )
    .map((service) => ({ ...service, apiVersion: 'v1', kind: 'Service' }));

  const documents = await Promise.all([live, ...services].map((object) => language.stringify(manifestOfLive(object))));
  const text = documents.join('---\n');
  const uri = texts.show(`${live.metadata.name}.yaml`, text);
  const { manifests } = await language.manifests(text, uri);
  return manifests.map((manifest) => ({ uri, text, manifest }));
}
