import { tmpdir } from 'node:os';
import path from 'node:path';
import type { System } from './operating-system.ts';
import { open, rename } from './retrying-fs.ts';

/** How Linux and macOS both handle files. */
export const posixFiles: Pick<System, 'replaceFile' | 'syncFolder' | 'socketPath'> = {
  replaceFile: rename,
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
