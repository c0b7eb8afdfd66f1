import { constants } from 'node:fs';
import { tryLockFile } from './locked-file.ts';
import { posixFiles } from './posix-files.ts';
import { posixProcesses } from './posix-processes.ts';
import type { System } from './operating-system.ts';

/** From <fcntl.h>: opens a file and locks it, like flock(LOCK_EX | LOCK_NB). Node.js has no names for these flags. */
const oExlock = 0x20;
const oNonblock = 0x4;

/** The driver for macOS and the BSDs. */
export const macos: System = {
  ...posixFiles,
  ...posixProcesses,
  watchesTrees: true,
  async tryLock(folder) {
    return tryLockFile(folder, constants.O_RDWR | constants.O_CREAT | oExlock | oNonblock, 'EAGAIN');
  },
  /** Only the program ps can tell this, and it would have to run all the time. */
  memoryBytes: () => undefined,
};
