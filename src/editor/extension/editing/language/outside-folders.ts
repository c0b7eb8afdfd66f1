import * as vscode from 'vscode';
import type { Disposable } from '../../../../base/index.ts';
import { isLocalFile } from '../../ui/local-files.ts';

/** The files that manifests can refer to, or that list them. */
export const neighbourNames = '{*.yaml,*.yml,Kustomization}';

/**
 * Calls `listener` when YAML changes beside an open file that is outside the workspace, as a lesson's files are. The
 * workspace's watchers don't report that.
 */
export function watchOutsideFolders(listener: () => void): Disposable {
  const watchers = new Map<vscode.TextDocument, vscode.Disposable>();
  const watch = (document: vscode.TextDocument): void => {
    const { uri, languageId } = document;
    if (languageId !== 'yaml' || !isLocalFile(uri) || vscode.workspace.getWorkspaceFolder(uri) !== undefined) return;
    const beside = new vscode.RelativePattern(vscode.Uri.joinPath(uri, '..'), neighbourNames);
    const watcher = vscode.workspace.createFileSystemWatcher(beside);
    for (const on of [watcher.onDidCreate, watcher.onDidChange, watcher.onDidDelete]) on(listener);
    watchers.set(document, watcher);
  };
  const forget = (document: vscode.TextDocument): void => {
    watchers.get(document)?.dispose();
    watchers.delete(document);
  };
  for (const document of vscode.workspace.textDocuments) watch(document);
  return vscode.Disposable.from(
    vscode.workspace.onDidOpenTextDocument(watch),
    vscode.workspace.onDidCloseTextDocument(forget),
    { dispose: () => [...watchers.keys()].forEach(forget) },
  );
}
