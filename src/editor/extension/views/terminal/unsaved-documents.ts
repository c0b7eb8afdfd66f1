import path from 'node:path';
import * as vscode from 'vscode';
import { type Disposable, DisposableStore } from '../../../../base/index.ts';
import type { UnsavedFile } from '../../../../formats/messages/index.ts';
import { t } from '../../ui/l10n.ts';
import { showWarning } from '../../ui/notifications.ts';
import { saveUnlessMisread } from '../../ui/user-text.ts';
import { filesNamedBy } from './named-files.ts';
import { isLocalFile } from '../../ui/local-files.ts';

/** The files on disk that have unsaved changes in this window. */
export function listUnsavedFiles(): readonly UnsavedFile[] {
  return dirtyDocuments().map((document) => ({
    path: document.uri.fsPath,
    isAutoSaved: vscode.workspace.getConfiguration('files', document).get('autoSave', 'off') !== 'off',
  }));
}

/** Calls the listener when the result of listUnsavedFiles changes. */
export function onDidChangeUnsavedFiles(listener: () => void): Disposable {
  const { workspace } = vscode;
  const store = new DisposableStore();
  let known: string | undefined;
  const compare = () => {
    const before = known;
    known = JSON.stringify(listUnsavedFiles());
    if (known !== before) listener();
  };
  store.add(workspace.onDidOpenTextDocument(compare));
  store.add(workspace.onDidChangeTextDocument(compare));
  store.add(workspace.onDidSaveTextDocument(compare));
  store.add(workspace.onDidCloseTextDocument(compare));
  store.add(workspace.onDidChangeConfiguration(compare));
  return store;
}

/** Resolves with false if the file still has unsaved changes. */
export async function saveFile(file: string): Promise<boolean> {
  const document = dirtyDocuments().find(({ uri }) => uri.fsPath === file);
  return document === undefined || (await saveUnlessMisread(document)) || !document.isDirty;
}

/** For the system's shell, which reports a command only when it has started, and never what it reads. */
export async function warnOfUnsavedFiles({ commandLine, cwd }: vscode.TerminalShellExecution): Promise<void> {
  if (cwd === undefined) return;
  const unsaved = dirtyDocuments().map(({ uri }) => uri.fsPath);
  const files = filesNamedBy(commandLine.value, cwd.fsPath, unsaved);
  if (files.length === 0) return;
  const names = files.map((file) => path.basename(file)).join(', ');
  const message = t('Not saved: {0}. The command sees the old content. Save, and run it again.', names);
  if ((await showWarning(message, t('Save'))) !== undefined) await Promise.all(files.map(saveFile));
}

const dirtyDocuments = (): readonly vscode.TextDocument[] =>
  vscode.workspace.textDocuments.filter(({ isDirty, uri }) => isDirty && isLocalFile(uri));
