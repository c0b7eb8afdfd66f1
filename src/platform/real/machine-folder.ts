import type { Stats } from 'node:fs';
import { lstat, mkdir, readdir, readFile, readlink, realpath, writeFile } from 'node:fs/promises';
import path from 'node:path';
import type { MachineFile, MachineFolder } from '../world.ts';
import { createDiskSpace } from './disk-space.ts';
import { system } from './systems/index.ts';
import { createSymlink, rm, rmdir, unlink } from './systems/retrying-fs.ts';

/** Every look at the folder asks for each of its files. */
const filesMax = 10_000;

/** Opens a folder or a single file of this machine. Creates a missing folder with its parents, as Docker does. */
export async function openMachineFolder(place: string): Promise<MachineFolder> {
  if (!path.isAbsolute(place)) throw new Error(`${place} is not an absolute path of this computer`);
  await createMissingFolders(place);
  const real = await realpath(place);
  const stats = await lstat(real);
  if (!isPlain(stats)) throw new Error(`${place} is neither a file nor a folder`);
  const onlyFile = stats.isFile() ? path.basename(real) : undefined;
  const root = onlyFile === undefined ? real : path.dirname(real);
  const look = (file: string) => lstat(file).catch(() => undefined);
  /** Rejects if the path may lead out of the folder: through a link, or by a name with a meaning on Windows. */
  const placeOf = async (relative: string, known: string | undefined) => {
    const file = path.join(root, relative);
    const [parent, there] = [path.dirname(file), await look(file)];
    const isOdd = path.sep === '\\' && /[\\:]|[. ](\/|$)/.test(relative);
    if (isOdd || (await realpath(parent)) !== parent || (there && !isPlain(there) && !there.isSymbolicLink()))
      throw new Error(`${file} has a name that this computer does not take, or is behind a link`);
    if ((there && factsOf(there).version) !== known) throw new Error(`${file} was changed outside of the container`);
    return { file, mode: there?.mode };
  };
  return {
    onlyFile,
    freeBytes: (system.diskSpace ?? createDiskSpace(root)).freeBytes,
    async list() {
      const found = new Map<string, MachineFile>();
      const visit = async (relative: string): Promise<void> => {
        const file = await look(path.join(root, relative));
        const target = file?.isSymbolicLink() ? await readlink(path.join(root, relative)).catch(() => '') : '';
        if (file === undefined || (!isPlain(file) && target === '')) return;
        const link = target === '' ? {} : { linkTarget: target.replaceAll(path.sep, '/') };
        if (relative !== '') found.set(relative, { ...factsOf(file), ...link });
        if (found.size > filesMax) throw new Error(`${place} has more than ${filesMax} files. Mount a smaller folder`);
        if (file.isDirectory())
          for (const name of await readdir(path.join(root, relative))) await visit(path.posix.join(relative, name));
      };
      await visit(onlyFile ?? '');
      return found;
    },
    read: (relative) => readFile(path.join(root, relative)),
    async write(relative, bytes, known, wanted) {
      const { file, mode = wanted } = await placeOf(relative, known);
      const unfinished = path.join(path.dirname(file), `${path.basename(file).slice(0, 50)}.${process.pid}.drydock`);
      if (bytes === undefined) await mkdir(file, { mode });
      else
        await writeFile(unfinished, bytes, { mode, flag: 'wx' })
          .then(() => system.replaceFile(unfinished, file))
          .finally(() => rm(unfinished, { force: true }));
      return factsOf(await lstat(file)).version;
    },
    async link(relative, target) {
      const { file } = await placeOf(relative, undefined);
      await createSymlink(target, file);
      return factsOf(await lstat(file)).version;
    },
    remove: (relative, known) =>
      placeOf(relative, known)
        .then(async ({ file }) => ((await lstat(file)).isDirectory() ? rmdir(file) : unlink(file)))
        .catch(() => undefined),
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

const isPlain = (stats: Stats) => stats.isFile() || stats.isDirectory();

const factsOf = (stats: Stats): MachineFile => ({
  isFolder: stats.isDirectory(),
  mode: stats.mode,
  sizeBytes: stats.size,
  modifiedAtMs: stats.mtimeMs,
  // Files from one archive often have the same time and size, and may take each other's names.
  version: stats.isDirectory() ? '' : `${stats.mtimeMs} ${stats.size} ${stats.ino}`,
});
