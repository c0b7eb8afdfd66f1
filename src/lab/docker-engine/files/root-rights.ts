import { codeOf } from '../../../base/index.ts';
import type { DirectFolder } from '../../../platform/index.ts';

const ownerMayWrite = 0o200;

/**
 * Lets a folder be changed where only a missing `w` of the owner forbids it, as root in a container may. The lab itself
 * is not root on the computer. The caller must have checked the rights of the container's user.
 */
export function withRootRights(folder: DirectFolder): DirectFolder {
  /** If the computer refuses, tries again while the paths are writable. */
  const force = <T>(paths: readonly string[], work: () => T): T => {
    try {
      return work();
    } catch (error) {
      if (!['EACCES', 'EPERM'].includes(codeOf(error))) throw error;
      const locked = [...new Set(paths)].flatMap((path) => {
        const mode = folder.stat(path)?.mode ?? ownerMayWrite;
        return (mode & ownerMayWrite) === 0 ? { path, mode } : [];
      });
      if (locked.length === 0) throw error;
      return whileWritable(folder, locked, work, error);
    }
  };
  const inParent =
    <Rest extends readonly unknown[]>(call: (path: string, ...rest: Rest) => void) =>
    (path: string, ...rest: Rest): void =>
      force([parentOf(path)], () => call(path, ...rest));

  return {
    ...folder,
    open: (path, mode) => force(mode === 'read' ? [] : [path], () => folder.open(path, mode)),
    createFile: inParent(folder.createFile),
    createFolder: inParent(folder.createFolder),
    createHardLink: inParent(folder.createHardLink),
    createLink: inParent(folder.createLink),
    remove: inParent(folder.remove),
    rename: (from, to) => force([parentOf(from), parentOf(to)], () => folder.rename(from, to, folder)),
  };
}

/** Throws `refusal` if a path belongs to another user of the computer. */
function whileWritable<T>(
  folder: DirectFolder,
  [first, ...others]: readonly { readonly path: string; readonly mode: number }[],
  work: () => T,
  refusal: unknown,
): T {
  if (first === undefined) return work();
  try {
    folder.setMode(first.path, first.mode | ownerMayWrite);
  } catch {
    throw refusal;
  }
  try {
    return whileWritable(folder, others, work, refusal);
  } finally {
    folder.setMode(first.path, first.mode);
  }
}

const parentOf = (path: string): string => path.slice(0, Math.max(0, path.lastIndexOf('/')));
