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
  const watchers = new Map<string, vscode.Disposable>();
  const watch = (folder: vscode.Uri): vscode.Disposable => {
    const watcher = vscode.workspace.createFileSystemWatcher(new vscode.RelativePattern(folder, neighbourNames));
    for (const on of [watcher.onDidCreate, watcher.onDidChange, watcher.onDidDelete]) on(listener);
    return watcher;
  };
  const watchOnly = (documents: readonly vscode.TextDocument[]): void => {
    const folders = documents.filter(isOutsideYaml).map(({ uri }) => vscode.Uri.joinPath(uri, '..'));
    const wanted = new Map(folders.map((folder) => [folder.toString(), folder]));
    for (const [key, watcher] of watchers) if (!wanted.has(key) && watchers.delete(key)) watcher.dispose();
    for (const [key, folder] of wanted) if (!watchers.has(key)) watchers.set(key, watch(folder));
  };
  const update = (): void => watchOnly(vscode.workspace.textDocuments);
  update();
  return vscode.Disposable.from(
    vscode.workspace.onDidOpenTextDocument(update),
    vscode.workspace.onDidCloseTextDocument(update),
    { dispose: () => watchOnly([]) },
  );
}

const isOutsideYaml = ({ uri, languageId }: vscode.TextDocument): boolean =>
  languageId === 'yaml' && isLocalFile(uri) && vscode.workspace.getWorkspaceFolder(uri) === undefined;
