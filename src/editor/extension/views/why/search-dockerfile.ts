import { homedir } from 'node:os';
import * as vscode from 'vscode';
import { appliedSourceOf } from '../../../../formats/messages/index.ts';
import { findDockerfile } from '../../../../project/images/index.ts';
import { listProjectFiles } from '../../../../project/index.ts';
import { createNodeFiles } from '../../../../tools/shared/index.ts';
import type { ImageDockerfile, Reason } from '../../../../why/index.ts';
import type { ClusterSession } from '../../cluster/connection/session.ts';
import { isIn } from '../../../../project/clusters/computer/index.ts';
import { isOfLesson, lessonFolderOf } from '../../editing/documents/file-namespace.ts';
import type { LanguageService } from '../../editing/language/language-service.ts';
import { readAppliedSources } from '../../editing/manifests/record-applied-files.ts';
import { listedDisk } from '../../ui/listed-disk.ts';
import { fileUri, isLocalFile } from '../../ui/local-files.ts';

/** The Dockerfile of a reason's missing image: in the folder of the workload's source, or else in any open one. */
export async function searchDockerfile(
  language: Pick<LanguageService, 'renderSource'>,
  lab: ClusterSession,
  { missingImage, object, writtenAs = object }: Reason,
): Promise<ImageDockerfile | undefined> {
  if (missingImage === undefined) return undefined;
  const source = appliedSourceOf(await readAppliedSources(lab), writtenAs);
  const rendering = source && (await language.renderSource(source));
  const manifests = rendering === undefined || 'failure' in rendering ? undefined : rendering.manifests;
  const applied = source && manifests && { source, objects: manifests.map(({ body }) => body) };

  const open = (vscode.workspace.workspaceFolders ?? [])
    .filter(({ uri }) => isLocalFile(uri))
    .map(({ uri }) => uri.fsPath);
  const lesson = source && lessonFolderOf(fileUri(source.folder))?.fsPath;
  const roots =
    lesson === undefined ? open.filter((root) => source === undefined || isIn(root, source.folder)) : [lesson];
  const isLeftOut = (folder: string): boolean =>
    lesson === undefined && isOfLesson(fileUri(listedDisk.join(folder, 'any')));
  for (const root of roots) {
    const project = await listProjectFiles(listedDisk, root, { isLeftOut });
    const machine = { files: createNodeFiles(root), environment: process.env, homeFolder: homedir() };
    const found = await findDockerfile(machine, { project, workingFolder: root, applied }, missingImage);
    if (found !== undefined) return found;
  }
  return undefined;
}
