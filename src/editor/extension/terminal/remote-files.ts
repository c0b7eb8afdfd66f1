import { randomUUID } from 'node:crypto';
import path from 'node:path';
import * as vscode from 'vscode';
import { editUntilClosed, tabsOf } from './edit-file.ts';

/** A node's file as its tab sees it. It is only in memory. */
interface RemoteFile {
  readonly path: string;
  content: Uint8Array;
  mtime: number;
  save(content: Uint8Array): Promise<void>;
}

const scheme = 'drydock-node';
/** By the query of the URI. Its path is only a title. */
const files = new Map<string, RemoteFile>();
let isRegistered = false;

/** The tab of a node's file. */
export interface RemoteTab {
  /** Rejects if VS Code can't show the file. */
  readonly closed: Promise<void>;
  /** Closes the tab, unless it has unsaved changes. */
  closeIfSaved(): void;
}

/** Shows content in a tab. Saving calls `save`, and fails if that rejects. */
export function openRemoteTab(title: string, content: Uint8Array, save: RemoteFile['save']): RemoteTab {
  if (!isRegistered) vscode.workspace.registerFileSystemProvider(scheme, createProvider(), { isCaseSensitive: true });
  isRegistered = true;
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

function createProvider(): vscode.FileSystemProvider {
  const fileAt = (uri: vscode.Uri): RemoteFile => {
    const file = files.get(uri.query);
    if (file?.path !== uri.path) throw vscode.FileSystemError.FileNotFound(uri);
    return file;
  };
  const refuse = (uri: vscode.Uri): never => {
    throw vscode.FileSystemError.NoPermissions(uri);
  };
  return {
    onDidChangeFile: new vscode.EventEmitter<vscode.FileChangeEvent[]>().event,
    watch: () => new vscode.Disposable(() => undefined),
    stat(uri) {
      const { content, mtime } = fileAt(uri);
      return { type: vscode.FileType.File, ctime: 0, mtime, size: content.length };
    },
    readFile: (uri) => fileAt(uri).content,
    async writeFile(uri, content) {
      const file = fileAt(uri);
      await file.save(content);
      [file.content, file.mtime] = [content, Date.now()];
    },
    readDirectory: () => [],
    createDirectory: refuse,
    delete: refuse,
    rename: refuse,
  };
}
