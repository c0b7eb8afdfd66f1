import { constants } from 'node:fs';
import path from 'node:path';
import type { ProgramFile, ProgramFolder } from '../world.ts';
import type { System } from './systems/operating-system.ts';
import { mkdir, mkdtemp, realpath, rm, writeFile } from './systems/retrying-fs.ts';

/** How many files are written at the same time. */
const filesAtOnce = 16;
/** On Windows, these characters and names are errors, devices, or ways out of the folder. */
const unsafeName = /[\\:*?"<>|]|\/(?:con|prn|aux|nul|com\d|lpt\d)(?:\/|$)/i;

/** Makes a private folder for one program inside `parent`, which is created if needed. */
export async function makeProgramFolder(system: System, parent: string): Promise<ProgramFolder> {
  await mkdir(parent, { recursive: true, mode: 0o700 });
  const root = await realpath(parent); // Node.js checks permissions against real paths
  // Node.js looks for a package.json in all parent folders. One of the user's could make all programs ES modules.
  await writeFile(path.join(root, 'package.json'), '{}', { flag: constants.O_WRONLY | constants.O_CREAT }); // never empty again
  const folder = await mkdtemp(path.join(root, 'pod-'));
  return {
    path: folder,
    socketPrefix: system.socketPrefix === undefined ? undefined : `${system.socketPrefix}${path.basename(folder)}-`,
    fill: (files) => fill(system, folder, files),
    async delete(paths) {
      const safePaths = paths.filter((file) => !unsafeName.test(file));
      await Promise.all(safePaths.map((file) => rm(pathIn(folder, file), { recursive: true, force: true })));
    },
    remove: () => rm(folder, { recursive: true, force: true }).catch(() => undefined), // if this fails, the next start deletes it
  };
}

const pathIn = (folder: string, file: string): string => path.join(folder, path.posix.normalize(`/${file}`));

async function fill(system: System, folder: string, files: Iterable<ProgramFile>): Promise<void> {
  const links: (() => Promise<void>)[] = [];
  const folders = new Map<string, Promise<unknown>>();
  const waiting = [...files].values();
  const work = async () => {
    for (const file of waiting) {
      if (unsafeName.test(file.path) || (file.kind === 'link' && unsafeName.test(file.target))) continue;
      const target = pathIn(folder, file.path);
      if (file.kind === 'link') links.push(() => system.link(pathIn(folder, file.target), target, file.isFolder));
      else if (file.kind === 'folder') await folders.set(target, mkdir(target, { recursive: true })).get(target);
      else {
        await folders.get(path.dirname(target));
        await writeFile(target, file.bytes);
      }
    }
  };
  await Promise.all(Array.from({ length: filesAtOnce }, work));
  for (const link of links) await link(); // now the targets of all links exist
}
