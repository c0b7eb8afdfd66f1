/** The guard that keeps one wrong command in the lab's terminal from emptying all of the learner's folders. */
import { serverText } from '../../base/index.ts';
import { FileError, unlessFileError } from '../kernel/files/inodes.ts';
import { folderName, joinPath } from '../kernel/files/path.ts';
import type { Process } from '../kernel/process/process.ts';

/** True for `/`, `/workspaces` and the other folders from which a recursive command would enter the learner's own. */
export function isAboveLearnerFolders(process: Process, path: string): boolean {
  const { files, spec } = process.system;
  const found = spec.profile.protectsFolders ? unlessFileError(() => files.find(process.path(path), false)) : undefined;
  if (found === undefined || (found.volume.move !== undefined && found.volume !== files.rootVolume)) return false;
  const below = joinPath(found.path, '');
  return [...files.mounts].some(([at, { volume }]) => volume.move !== undefined && at.startsWith(below));
}

/** True for a whole workspace, lesson or home folder, for all above them, and for the terminal's own system. */
export function isProtected(process: Process, path: string): boolean {
  const { files, spec } = process.system;
  const found = spec.profile.protectsFolders ? unlessFileError(() => files.find(process.path(path), false)) : undefined;
  if (found === undefined) return false;
  const isSystemFolder =
    folderName(found.path) === '/' && spec.imageRoot.entries.get(found.path.slice(1)) !== undefined;
  return found.path === '/' || files.mounts.has(found.path) || isSystemFolder || found.path.startsWith('/usr/');
}

/** The error that refuses a whole command because of one such path. */
export const protectionError = (path: string): FileError =>
  new FileError(
    'EBUSY',
    serverText(
      "'{0}' is protected in this terminal, so nothing was changed. Name something inside one of your folders",
      path,
    ),
  );
