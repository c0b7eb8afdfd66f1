import path from 'node:path';
import * as vscode from 'vscode';
import { composeRoleOf } from '../../../../formats/index.ts';
import { isInFolder, isSamePath, listProjectFiles, type ProjectFile, sourcesIn } from '../../../../project/index.ts';
import { t } from '../../ui/l10n.ts';
import { listedDisk } from '../../ui/listed-disk.ts';
import { fileUri } from '../../ui/local-files.ts';

/** A Compose file, with its override. */
export interface ComposeProject {
  readonly folder: string;
  readonly files: readonly [ProjectFile, ...ProjectFile[]];
}

/**
 * The Compose project that a file is, or that a folder or a Dockerfile has. Undefined if the user means Kubernetes. It asks
 * if both could be meant, and rejects if the user cancels.
 */
export async function findComposeProject(root: string, start: string): Promise<ComposeProject | undefined> {
  const listed = await listProjectFiles(listedDisk, root, { wanted: start });
  const all = listed.files.filter(({ type }) => type === 'compose');
  const own = listed.files.find(({ file }) => isSamePath(file, start));
  if (own?.type === 'compose') return withOverride(all, own);
  if (own !== undefined && own.type !== 'dockerfile') return undefined;

  const folder = own?.folder ?? start;
  const projects = all
    .filter((each) => isInFolder(listedDisk, folder, each.file) && withOverride(all, each).files[0] === each)
    .map((each) => withOverride(all, each));
  const hasSources = sourcesIn(listed, folder).length > 0;
  if (projects.length === 0 || (projects.length === 1 && !hasSources)) return projects[0];

  const items = projects.map((project) => ({
    label: vscode.workspace.asRelativePath(fileUri(project.files[0].file)),
    description: 'Docker Compose',
    project,
  }));
  const picked = await vscode.window.showQuickPick(
    [
      ...(hasSources ? [{ label: `${path.basename(folder)}/`, description: 'Kubernetes', project: undefined }] : []),
      ...items,
    ],
    { title: t('This project can run in several ways. Which one do you want?'), ignoreFocusOut: true },
  );
  if (picked === undefined) throw new vscode.CancellationError();
  return picked.project;
}

/** With --file, Compose no longer adds the override file by itself. */
function withOverride(all: readonly ProjectFile[], own: ProjectFile): ComposeProject {
  const beside = [own, ...all.filter(({ folder }) => folder === own.folder)];
  const [main, override] = ['main', 'override'].map((role) => beside.find(({ file }) => composeRoleOf(file) === role));
  const isPair = main !== undefined && override !== undefined && [main, override].includes(own);
  return { folder: own.folder, files: isPair ? [main, override] : [own] };
}
