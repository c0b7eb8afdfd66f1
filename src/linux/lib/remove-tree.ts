import { FileError } from '../kernel/files/inodes.ts';
import { baseName, folderName, joinPath } from '../kernel/files/path.ts';
import type { Process } from '../kernel/process/process.ts';
import { takeStep } from './cpu-and-memory.ts';
import { isProtected, protectionError } from './learner-folders.ts';

/** What a caller of removeTree wants to decide or know. */
export interface RemovalHooks {
  readonly ask?: ((question: string) => Promise<boolean>) | undefined;
  onRemoved?(path: string, isFolder: boolean): Promise<void>;
  /** With it, the removal goes on after an error. */
  onError?(path: string, error: FileError): Promise<void>;
}

/** Removes a file, a link, or a folder with its content. Throws FileError. */
export async function removeTree(process: Process, path: string, hooks: RemovalHooks = {}): Promise<void> {
  if (path === '') throw new FileError('ENOENT');
  if (isProtected(process, path)) throw protectionError(path);
  // The real path stays valid when the working folder or a link on the way is removed.
  const folder = process.system.files.get(folderName(process.path(path))).path;
  await remove(process, path, joinPath(folder, baseName(process.path(path))) + (path.endsWith('/') ? '/' : ''), hooks);
}

/** Resolves with false if the folders above need not be tried. */
async function remove(process: Process, path: string, absolute: string, hooks: RemovalHooks): Promise<boolean> {
  const { files } = process.system;
  const { ask } = hooks;
  const pause = takeStep(process);
  if (pause !== undefined) await pause;
  try {
    const { node, path: real } = files.get(absolute, false);
    const isFolder = node.kind === 'folder';
    const names = isFolder ? namesIn(process, absolute) : [];
    if (names.length > 0 && ask !== undefined && !(await ask(`descend into directory '${path}'`))) return false;
    let isEmptied = true;
    for (const name of names)
      isEmptied =
        (await remove(process, joinPath(path, name), joinPath(files.isHidden(real) ? absolute : real, name), hooks)) &&
        isEmptied;
    if (!isEmptied) return false;
    if (ask !== undefined && !(await ask(`remove ${isFolder ? 'directory ' : ''}'${path}'`))) return true;
    files.remove(absolute);
    await hooks.onRemoved?.(path, isFolder);
    return true;
  } catch (error) {
    if (!(error instanceof FileError) || hooks.onError === undefined) throw error;
    await hooks.onError(path, error);
    return error.code === 'ENOENT';
  }
}

/** An unreadable folder can still be removed if it is empty. */
function namesIn(process: Process, folder: string): readonly string[] {
  try {
    return process.system.files.list(folder);
  } catch (error) {
    if (error instanceof FileError && error.code === 'EACCES') return [];
    throw error;
  }
}
