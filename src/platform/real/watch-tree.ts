import { lstatSync, readdirSync, watch } from 'node:fs';
import path from 'node:path';
import { type Disposable, toDisposable } from '../../base/index.ts';
import type { TreeListener } from '../tree-listener.ts';
import { system } from './systems/index.ts';

/**
 * Watches what is below a folder, also what is created or replaced there later. It follows no link. Only folders are
 * watched, because an editor that saves by renaming gives its file another inode.
 */
export function watchTree(root: string, listener: TreeListener, watchesTrees = system.watchesTrees): Disposable {
  /** By the folder's path. */
  const watches = new Map<string, { close(): void }>();

  const enter = (folder: string): void => {
    try {
      const watcher = watch(folder, { recursive: watchesTrees }, (type, name) => notice(folder, type, name));
      watches.set(folder, watcher.on('error', fail));
      if (watchesTrees) return;
      for (const entry of readdirSync(folder, { withFileTypes: true })) {
        const child = path.join(folder, entry.name);
        if (entry.isDirectory() && listener.matters(child)) enter(child);
      }
    } catch (error) {
      fail(error);
    }
  };
  const leave = (folder: string): void => {
    for (const [each, watcher] of watches) {
      if (each !== folder && !each.startsWith(path.join(folder, path.sep))) continue;
      watcher.close();
      watches.delete(each);
    }
  };
  const notice = (folder: string, type: string, name: string | null): void => {
    if (name === null) return listener.onChange(folder); // Windows has lost events
    const changed = path.join(folder, name);
    if (!listener.matters(changed)) return;
    const isFolder = isFolderNow(changed);
    if (isFolder && type === 'change') return; // Windows tells so of each change in the folder
    if (watches.has(changed)) leave(changed);
    if (isFolder && !watchesTrees) enter(changed);
    listener.onChange(changed);
  };
  /** The watch above a folder tells that it has gone. */
  const fail = (error: unknown): void => {
    if (!['ENOENT', 'ENOTDIR'].includes((error as NodeJS.ErrnoException).code ?? '')) listener.onError(error);
  };

  enter(root);
  return toDisposable(() => leave(root));
}

function isFolderNow(place: string): boolean {
  try {
    return lstatSync(place).isDirectory();
  } catch {
    return false;
  }
}
