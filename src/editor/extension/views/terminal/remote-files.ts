import { randomUUID } from 'node:crypto';
import path from 'node:path';
import * as vscode from 'vscode';
import { t } from '../../ui/l10n.ts';
import { editUntilClosed, tabsOf } from './edit-file.ts';

/** A node's file as its tab sees it. */
interface RemoteFile {
  readonly path: string;
  content: Uint8Array;
  mtime: number;
  save(content: Uint8Array): Promise<void>;
}

const scheme = 'drydock-node';
/** By the query of the URI. Its path is only a title. */
const files = new Map<string, RemoteFile>();

/** The tab of a node's file. */
export interface RemoteTab {
  /** Rejects if VS Code can't show the file. */
  readonly closed: Promise<void>;
  /** Closes the tab, unless it has unsaved changes. */
  closeIfSaved(): void;
}

/** Shows content in a tab. Saving calls `save`, and fails if that rejects. */
export function openRemoteTab(title: string, content: Uint8Array, save: RemoteFile['save']): RemoteTab {
  const query = randomUUID();
  const uri = vscode.Uri.from({
    scheme,
    query,
    path: `/ssh${path.posix.join('/', title.slice(0, 1000).replace(/[^\p{L}\p{N} ./@-]/gu, '_'))}`,
  });
  files.set(query, { path: uri.path, content, mtime: Date.now(), save });
  return {
    closed: editUntilClosed(uri, path.posix.basename(uri.path)).finally(() => files.delete(query)),
    closeIfSaved: () => void vscode.window.tabGroups.close(tabsOf(uri).filter(({ isDirty }) => !isDirty)),
  };
}

/**
 * The provider of these tabs. After a restart it knows no file. VS Code then shows an unsaved text from its own backup,
 * and saving says what to do with it.
 */
export const remoteFiles: Omit<vscode.FileSystemProvider, 'onDidChangeFile'> = {
  watch: () => new vscode.Disposable(() => undefined),
  stat(uri) {
    const { content, mtime } = fileAt(uri);
    return { type: vscode.FileType.File, ctime: 0, mtime, size: content.length };
  },
  readFile: (uri) => fileAt(uri).content,
  async writeFile(uri, content) {
    checkIsOpen(uri);
    const file = fileAt(uri);
    await file.save(content);
    [file.content, file.mtime] = [content, Date.now()];
  },
  readDirectory: () => [],
  createDirectory(uri) {
    checkIsOpen(uri); // VS Code creates the folders of a missing file before it writes
    refuse(uri);
  },
  delete: refuse,
  rename: refuse,
};

function fileAt(uri: vscode.Uri): RemoteFile {
  const file = files.get(uri.query);
  if (file?.path !== uri.path) throw vscode.FileSystemError.FileNotFound(uri);
  return file;
}

function checkIsOpen({ query }: vscode.Uri): void {
  if (!files.has(query))
    throw new Error(t('The command that opened this file has ended. Copy your changes, and open the file again.'));
}

function refuse(uri: vscode.Uri): never {
  throw vscode.FileSystemError.NoPermissions(uri);
}
