import { posix } from 'node:path';
import type { WebWorker } from '../../../platform/browser/bundles.ts';
import { getHeapStatistics } from '../../../platform/browser/node/v8.ts';
import { DesktopOnlyError } from '../../../platform/browser/refusals.ts';
import type { Processes, ProgramFile } from '../../../platform/index.ts';
import { startToolChild } from './tool-child.ts';
import { startWorkerChild } from './worker-child.ts';

/** The programs of containers that need the computer's npm, or files that the site does not ship. */
const desktopOnlyPrograms = new Set(['python', 'postgres', 'pg_dump', 'npm', 'npx', 'yarn', 'pnpm', 'corepack']);

/** The processes of a lab in a tab. `node` gets a Worker, and the built-in tools run in this thread. */
export function createTabProcesses(startWorker: () => WebWorker): Processes {
  // These are only copies of containers' modules, so they stay out of the file system, which the browser stores.
  const folders = new Map<string, Map<string, ProgramFile>>();
  let folderCount = 0;
  return {
    desktopOnlyPrograms,
    confinement: async () => 'full',
    async makeFolder(parent) {
      const path = posix.join(parent, `pod-${++folderCount}`);
      const content = new Map<string, ProgramFile>();
      folders.set(path, content);
      return {
        path,
        socketPrefix: undefined,
        async fill(files) {
          for (const file of files) content.set(file.path, file);
        },
        async delete(paths) {
          for (const file of content.keys())
            if (paths.some((gone) => `${file}/`.startsWith(`${gone}/`))) content.delete(file);
        },
        async remove() {
          folders.delete(path);
        },
      };
    },
    fork({ entryPath, codeFolder = '', onMessage }) {
      const name = posix.basename(entryPath);
      if (name === 'container-tools.js') return startToolChild(entryPath);
      if (name !== 'pod-preload.js') throw new DesktopOnlyError(name);
      const listCode = () => [...(folders.get(codeFolder)?.values() ?? [])];
      return startWorkerChild(startWorker(), { entryPath, listCode, onMessage });
    },
    ownMemory() {
      const { used_heap_size: usedBytes, heap_size_limit: bytesMax } = getHeapStatistics();
      return { usedBytes, bytesMax };
    },
  };
}
