import { mayWrite } from '../../kernel/files/file-rights.ts';
import type { FileSystem } from '../../kernel/files/file-system.ts';
import { FileError, type FileSystemNode, unlessFileError } from '../../kernel/files/inodes.ts';
import { folderName, joinPath } from '../../kernel/files/path.ts';
import type { Process } from '../../kernel/process/process.ts';
import { cannot } from '../../lib/error-messages.ts';
import { forEachOperand, modifiedAt, OperandError, sizeOf } from '../../lib/file-operands.ts';
import { replaceFile } from '../../lib/replace-file.ts';
import { Copier } from './copier.ts';

/**
 * Moves a tree to another disk. The copy gets its name only when it is complete, and only what was copied is then
 * removed. Resolves with the exit code. Throws FileError or OperandError.
 */
export async function moveByCopy(process: Process, from: string, to: string, onArrival: () => void): Promise<number> {
  const { files } = process.system;
  const destination = process.path(to);
  const folder = files.get(folderName(destination));
  files.checkAccess(folder.path, mayWrite);
  const old = files.find(destination, false)?.node;
  if (old?.kind === 'folder' && old.entries.size > 0) throw new FileError('ENOTEMPTY');
  const stamps = new Map<string, string>();
  const copier = new Copier(process, {
    isRecursive: true,
    follows: 'none',
    preserves: true,
    keepsHardLinks: true,
    overwrites: 'fail', // two names may be one on a disk that ignores case
    onSource: (path, node) => stamps.set(path, stampOf(node)),
  });
  const temporary = files.temporaryPath(folder.path);
  const cleanUp = (): void => unlessFileError(() => removeCopy(files, temporary));
  process.onExit(cleanUp);
  try {
    if (!(await copier.copy(from, temporary))) throw new OperandError(`'${from}' was not moved`);
    await giveName(process, temporary, destination);
  } finally {
    cleanUp();
  }
  onArrival();
  const removeSource = (path: string): void => {
    if (stampOf(files.get(process.path(path), false).node) !== stamps.get(path))
      throw new OperandError(`'${path}' has changed since it was copied, and was kept`);
    files.remove(process.path(path));
  };
  return forEachOperand(
    process,
    [...stamps.keys()].reverse(),
    removeSource,
    (path) => `${cannot(process)} remove '${path}'`,
  );
}

async function giveName(process: Process, temporary: string, destination: string): Promise<void> {
  const { files } = process.system;
  try {
    files.rename(temporary, destination);
  } catch (error) {
    // ~/.kube/config can be changed, but not replaced.
    if (!(error instanceof FileError) || error.code !== 'EBUSY') throw error;
    await replaceFile(process, destination, files.readFile(temporary));
  }
}

const stampOf = (node: FileSystemNode): string => (node.kind === 'folder' ? '' : `${sizeOf(node)} ${modifiedAt(node)}`);

/** It does not pause, because it also cleans up after the process was killed. */
function removeCopy(files: FileSystem, path: string): void {
  if (files.get(path, false).node.kind === 'folder') {
    files.changeMode(path, 0o700);
    for (const name of files.list(path)) removeCopy(files, joinPath(path, name));
  }
  files.remove(path);
}
