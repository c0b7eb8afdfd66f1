import { rename } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { retryWhileBusy } from './busy-files.ts';
import type { System } from './operating-system.ts';
import { open } from './retrying-fs.ts';

/** How Linux and macOS both handle files. */
export const posixFiles: Pick<System, 'replaceFile' | 'syncFolder' | 'socketPath'> = {
  replaceFile: (from, to) => retryWhileBusy(() => rename(from, to)),
  socketPath: (name) => path.posix.join(tmpdir(), `${name}.sock`),
  async syncFolder(folder) {
    const handle = await open(folder, 'r');
    try {
      await handle.sync();
    } finally {
      await handle.close();
    }
  },
};
