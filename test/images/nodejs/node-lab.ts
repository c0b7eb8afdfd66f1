import { join } from 'node:path';
import { buildParts } from '../../support/program.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

/** The preload as the build makes it, and a folder for the files of Node.js programs. */
export async function buildPreload(): Promise<{ readonly preloadPath: string; readonly rootFolder: string }> {
  const folder = temporaryFolder();
  const preloadPath = join(folder, 'pod-preload.js');
  await buildParts(['pod-preload'], folder);
  return { preloadPath, rootFolder: join(folder, 'pods') };
}
