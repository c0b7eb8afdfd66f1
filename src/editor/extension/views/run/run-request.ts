import * as vscode from 'vscode';
import type { RunRequest } from '../../../../formats/messages/index.ts';
import { isIn } from '../../../../project/clusters/computer/index.ts';
import { isOfLesson } from '../../editing/documents/file-namespace.ts';
import { t } from '../../ui/l10n.ts';
import { isLocalFile } from '../../ui/local-files.ts';
import { requireTrust } from '../../ui/require-trust.ts';
import { saveUnlessMisread } from '../../ui/user-text.ts';
import type { LabRunTools } from './run-tools.ts';

/**
 * Checks that the user may run a file or folder now, and saves the files of its project. Without one, it takes the
 * active editor's file, or else the window's folder. Rejects with the reason, or if the user cancels.
 */
export async function requestFor(
  { lessonMode }: Pick<LabRunTools, 'lessonMode'>,
  given: unknown,
  context?: string,
): Promise<RunRequest> {
  const start = given instanceof vscode.Uri ? given : activeFile();
  if ((lessonMode.isOn && context === undefined) || (start !== undefined && isOfLesson(start)))
    throw new Error(t('Lessons and exams teach these commands. Close them, and run a project of your own.'));
  requireTrust();
  const folder = start === undefined ? await pickFolder() : vscode.workspace.getWorkspaceFolder(start);
  if (folder === undefined || !isLocalFile(folder.uri)) throw new Error(t('Open the folder of your project first.'));

  const root = folder.uri.fsPath;
  const unsaved = vscode.workspace.textDocuments.filter(
    ({ isDirty, uri }) => isDirty && isLocalFile(uri) && isIn(root, uri.fsPath),
  );
  // A save that fails has shown its reason.
  if ((await Promise.all(unsaved.map(saveUnlessMisread))).includes(false)) throw new vscode.CancellationError();
  return { root, start: start?.fsPath, context };
}

function activeFile(): vscode.Uri | undefined {
  const uri = vscode.window.activeTextEditor?.document.uri;
  return uri && isLocalFile(uri) && vscode.workspace.getWorkspaceFolder(uri) ? uri : undefined;
}

/** Asks only if the window has several. */
async function pickFolder(): Promise<vscode.WorkspaceFolder | undefined> {
  const { workspaceFolders = [] } = vscode.workspace;
  if (workspaceFolders.length < 2) return workspaceFolders[0];
  const folder = await vscode.window.showWorkspaceFolderPick();
  if (folder === undefined) throw new vscode.CancellationError();
  return folder;
}
