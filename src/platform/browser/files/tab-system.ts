import path from 'node:path';
import { toDisposable } from '../../../base/index.ts';
import type { System } from '../../real/systems/operating-system.ts';
import { open, realpath, rename, symlink } from '../node/fs-promises.ts';
import type { Inode } from './inode.ts';
import { inodeAt } from './look-up.ts';
import { tabFiles } from './tab-files.ts';

/** The file in which real/lock.ts names a folder's holder. */
const holderName = 'lock';

/** As on Linux, both the path and the folder itself are locked. */
const locked = new Set<string | Inode>();

/**
 * The driver for a tab. The web build puts it in the place of real/systems/linux.ts, so it has that name. All its
 * processes share one thread, and the Web Lock keeps other tabs out.
 */
export const linux: System = {
  watchesTrees: false,
  async tryLock(folder) {
    const realPath = String(await realpath(folder));
    const inode = inodeAt(tabFiles, realPath);
    if (locked.has(realPath) || locked.has(inode)) return undefined;
    locked.add(realPath).add(inode);
    inode.unstoredName = holderName; // the process id is the same after a reload, so the old holder would seem alive
    return toDisposable(() => {
      locked.delete(realPath);
      locked.delete(inode);
    });
  },
  replaceFile: rename,
  async syncFolder(folder) {
    const handle = await open(folder, 'r');
    await handle.sync().finally(handle.close);
  },
  // A file that only holds room would be stored like any other, and would use up the browser's quota.
  diskSpace: { freeBytes: () => tabFiles.freeBytes(), occupy: () => 'unsupported' },
  hasSignals: true,
  link: (target, link) => symlink(path.posix.relative(path.posix.dirname(link), target), link),
  socketPrefix: undefined,
  killWithThis: () => undefined, // a Worker ends with its tab
  memoryBytes: () => undefined,
  socketPath: (name) => `/tmp/${name}.sock`,
};
