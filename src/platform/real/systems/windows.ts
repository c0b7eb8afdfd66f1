import { constants } from 'node:fs';
import { copyFile, symlink } from 'node:fs/promises';
import { realClock } from '../clock.ts';
import { windowsBusyCodes } from './busy-files.ts';
import type { System } from './operating-system.ts';
import { tryLockFile } from './locked-file.ts';
import { cp, rename } from './retrying-fs.ts';

/** UV_FS_O_EXLOCK of libuv: no other process can open the file. */
const exclusive = 0x10000000;
/** Retries, because an antivirus program or an indexer may have opened the file for a moment. */
const triesMax = 5;
const tryAgainMs = 100;

/** The driver for Windows. */
export const windows: System = {
  watchesTrees: true,
  socketPath: (name) => `\\\\.\\pipe\\${name}`,
  async tryLock(folder) {
    for (let tries = 1; ; tries++) {
      const lock = tryLockFile(folder, constants.O_RDWR | constants.O_CREAT | exclusive, 'EBUSY');
      if (lock !== undefined || tries === triesMax) return lock;
      await realClock.sleep(tryAgainMs);
    }
  },
  replaceFile: (from, to) => rename(from, to, windowsBusyCodes),
  /** Windows can't open folders, and does not need this call. */
  async syncFolder() {},
  hasSignals: false,
  socketPrefix: '\\\\.\\pipe\\',
  /**
   * A symbolic link needs Developer Mode or an administrator. A junction needs a disk that supports it. Otherwise makes
   * a copy.
   */
  async link(target, path, isFolder) {
    if (isFolder) await symlink(target, path, 'junction').catch(() => cp(target, path, { recursive: true }));
    else await copyFile(target, path);
  },
  /** Node.js puts its child processes into a job object, which ends them together with this process. */
  killWithThis: () => undefined,
  memoryBytes: () => undefined,
};
