import path from 'node:path';
import * as vscode from 'vscode';
import type { ProjectSource } from '../../../../formats/messages/index.ts';
import {
  foldersUpToRoot,
  isInFolder,
  isSamePath,
  manifestsAround,
  type ProjectFile,
  type ProjectFiles,
  sourcesIn,
  sourcesOfFile,
} from '../../../../project/index.ts';
import { t } from '../../ui/l10n.ts';
import { pathArgument } from './project-files.ts';

/** A Compose file, with its override. */
export interface ComposeProject {
  readonly type: 'compose';
  readonly folder: string;
  readonly files: readonly [ProjectFile, ...ProjectFile[]];
}

/** One way to run an app. */
export type Project = ProjectSource | ComposeProject;

/** Finds the project around a file or in a folder. The user picks one of several. Rejects if the user cancels. */
export async function findProject(listed: ProjectFiles, start: string): Promise<Project | undefined> {
  const projects = projectsAround(listed, start);
  if (projects.length < 2) return projects[0];
  const tools = { manifests: t('Manifests'), kustomization: 'Kustomize', chart: 'Helm', compose: 'Docker Compose' };
  const picked = await vscode.window.showQuickPick(
    projects.map((project) => ({ label: labelOf(listed, project), description: tools[project.type], project })),
    { title: t('This project can run in several ways. Which one do you want?'), ignoreFocusOut: true },
  );
  if (picked === undefined) throw new vscode.CancellationError();
  return picked.project;
}

/** The Chart.yaml, kustomization or first Compose file of a project. */
export function mainFileOf(listed: ProjectFiles | undefined, project: Project): string {
  if (project.type === 'compose') return project.files[0].file;
  const wanted = project.type === 'chart' ? 'chart' : 'kustomize';
  return listed?.files.find(({ type, folder }) => type === wanted && folder === project.folder)?.file ?? project.folder;
}

function labelOf(listed: ProjectFiles, project: Project): string {
  if (project.type === 'manifests') return `${path.basename(project.folder)}/`;
  const valuesFiles = project.type === 'chart' ? project.valuesFiles.map((file) => path.basename(file)) : [];
  return [pathArgument(listed.root, mainFileOf(listed, project)), ...valuesFiles].join(' + ');
}

function projectsAround(listed: ProjectFiles, start: string): readonly Project[] {
  const own = listed.files.find(({ file }) => isSamePath(file, start));
  if (own?.type === 'compose') return [composeProject(listed.files, own)];
  const users = own?.type === 'dockerfile' ? [] : sourcesOfFile(listed, start);
  if (users.length > 0) return users;
  if (own?.type === 'manifests') return [manifestsAround(listed, own)];
  for (const folder of foldersUpToRoot(listed, start)) {
    const projects = [...sourcesIn(listed, folder), ...composeProjectsIn(listed, folder)];
    if (projects.length > 0) return projects;
  }
  return [];
}

function composeProjectsIn({ paths, files }: ProjectFiles, folder: string): readonly ComposeProject[] {
  return files
    .filter(({ type, file }) => type === 'compose' && isInFolder(paths, folder, file))
    .filter((each) => composeProject(files, each).files[0] === each)
    .map((each) => composeProject(files, each));
}

/** With --file, Compose no longer adds the override file by itself. */
function composeProject(files: readonly ProjectFile[], own: ProjectFile): ComposeProject {
  const beside = [own, ...files.filter(({ folder }) => folder === own.folder)];
  const named = (pattern: RegExp) => beside.find(({ file }) => pattern.test(path.basename(file)));
  const main = named(/^(docker-)?compose\.ya?ml$/);
  const override = named(/^(docker-)?compose\.override\.ya?ml$/);
  const isPair = main !== undefined && override !== undefined && [main, override].includes(own);
  return { type: 'compose', folder: own.folder, files: isPair ? [main, override] : [own] };
}
