import type { Machine } from '../../tools/shared/index.ts';
import { foldersUpToRoot } from './find-sources.ts';
import { rootAround } from '../files/nearby-files.ts';
import { isSamePath } from '../files/paths.ts';
import { listProjectFiles } from '../files/project-files.ts';
import { isDeploymentFolder } from './project-folders.ts';

/** Where a command is typed. */
export type Place = Pick<Machine, 'files' | 'workingFolder' | 'homeFolder'>;

/** The repository, since a build's context may lie anywhere in it. Of one that is too large, a part around the start. */
export async function findRoot(place: Place, start: string): Promise<string> {
  const { files, homeFolder } = place;
  const limit = await rootAround(files, start, homeFolder);
  const upFromStart = (root: string): readonly string[] => foldersUpToRoot({ paths: files, root, files: [] }, start);
  const isRepository = (await files.stat(files.join(limit, '.git'))) !== undefined;
  const top = isRepository ? limit : await guessTop(place, upFromStart(limit));
  for (const folder of upFromStart(top).slice(1).toReversed()) {
    const listed = await listProjectFiles(files, folder, { skipsManifests: true }).catch(() => undefined);
    if (listed !== undefined) return folder;
  }
  return start;
}

/** The nearest folder that has one like `k8s`, or else the working folder, or else the nearest with a Dockerfile. */
async function guessTop({ files, workingFolder }: Place, folders: readonly string[]): Promise<string> {
  const names = await Promise.all(folders.map((folder) => files.list(folder).catch((): readonly string[] => [])));
  const [start = '', ...above] = folders;
  return (
    folders.find((folder, at) => !isDeploymentFolder(folder) && names[at]?.some(isDeploymentName)) ??
    above.find((folder) => isSamePath(folder, files.resolve(workingFolder))) ??
    folders.find((_, at) => names[at]?.includes('Dockerfile')) ??
    start
  );
}

/** A file such as deploy.sh says nothing about its folder. */
const isDeploymentName = (name: string): boolean => isDeploymentFolder(name) && name.lastIndexOf('.') <= 0;
