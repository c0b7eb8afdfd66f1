import { readdir, readFile, readlink, realpath, stat } from 'node:fs/promises';
import path from 'node:path';
import type { ListedDisk } from '../../../project/index.ts';

/** The disk for `listProjectFiles`. The tools' own files block, which the extension host must not. */
export const listedDisk: ListedDisk = {
  join: path.join,
  resolve: path.resolve,
  list: async (folder) => (await readdir(folder)).sort(),
  read: (file) => readFile(file),
  realPath: (file) => realpath(file),
  linkTarget: (file) => readlink(file).catch(() => undefined),
  stat: (file) =>
    stat(file).then(
      (facts) => ({
        isFolder: facts.isDirectory(),
        sizeBytes: facts.size,
        mode: facts.mode,
        modifiedMs: facts.mtimeMs,
      }),
      () => undefined,
    ),
};
