import { lstat, mkdir, realpath } from 'node:fs/promises';
import path from 'node:path';
import type { MachineFolder } from '../direct-folder.ts';
import { createDiskSpace } from './disk-space.ts';
import { openDirectFolder, platform, system } from './systems/index.ts';

/** Opens a folder or a single file of this machine. Creates a missing folder with its parents, as Docker does. */
export async function openMachineFolder(place: string): Promise<MachineFolder> {
  if (!path.isAbsolute(place)) throw new Error(`${place} is not an absolute path of this computer`);
  await createMissingFolders(place);
  const real = await realpath(place);
  const stats = await lstat(real);
  if (!stats.isFile() && !stats.isDirectory()) throw new Error(`${place} is neither a file nor a folder`);
  const onlyFile = stats.isFile() ? path.basename(real) : undefined;
  const root = onlyFile === undefined ? real : path.dirname(real);
  return {
    // A container that has mounted a folder above this one can put a link in its place.
    folder: openDirectFolder(root, new Map(), platform, true),
    onlyFile,
    isPosix: platform !== 'win32',
    freeBytes: (system.diskSpace ?? createDiskSpace(root)).freeBytes,
  };
}

/** Node's recursive mkdir refuses a path that is a file, which may be mounted too. */
async function createMissingFolders(folder: string): Promise<void> {
  const parent = path.dirname(folder);
  if (parent === folder || (await lstat(folder).catch(() => undefined))) return;
  await createMissingFolders(parent);
  await mkdir(folder).catch((error: NodeJS.ErrnoException) => {
    if (error.code !== 'EEXIST') throw error; // another mount may have the same parent
  });
}
