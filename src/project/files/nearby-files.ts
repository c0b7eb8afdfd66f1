import { isInFolder, isSamePath } from './paths.ts';
import { foldersUpToRoot } from '../find/find-sources.ts';
import { type ListedDisk, listProjectFiles, type ProjectFile, type ProjectFiles } from './project-files.ts';

/** Neighbours are searched from so many folders above, and so many levels below each. */
const levelsMax = 3;
const foldersMax = 2000;

/**
 * Lists only what is around a folder, for a root that can't be listed whole. A kustomization or a chart that uses a
 * file lies in a folder above it, so these tell whether it is plain. Only otherwise are neighbours searched, for
 * overlays. Rejects if the nearest of them are too many, because a base would then seem to have no overlays.
 */
export async function listNearbyFiles(
  files: ListedDisk,
  root: string,
  folder: string,
  includesContent: boolean,
): Promise<ProjectFiles> {
  const upFrom = (start: string): readonly string[] => foldersUpToRoot({ paths: files, root, files: [] }, start);
  const found = new Map<string, ProjectFile>();
  const add = (listed: ProjectFiles): void => {
    for (const each of listed.files) found.set(each.file, each);
  };
  for (const above of upFrom(folder).toReversed())
    add(await listProjectFiles(files, above, { skipsManifests: true, depthMax: 0 }));
  const around = [...found.values()];
  if (includesContent) add(await listProjectFiles(files, folder));

  const ring = (top: string): Promise<ProjectFiles> =>
    listProjectFiles(files, top, { wanted: folder, skipsManifests: true, depthMax: levelsMax, foldersMax });
  const hasKustomization = [...found.values()].some(({ type }) => type === 'kustomize');
  const hasLoneValues = around.some(({ type }) => type === 'values') && !around.some(({ type }) => type === 'chart');
  const start = around.findLast(({ type }) => type === 'kustomize')?.folder ?? folder;
  const tops = upFrom(start).slice(hasKustomization ? 1 : 0);
  for (const [level, top] of hasKustomization || hasLoneValues ? tops.slice(0, levelsMax).entries() : []) {
    const listed = await (hasKustomization && level === 0 ? ring(top) : ring(top).catch(() => undefined));
    if (listed === undefined) break;
    add(listed);
  }
  return { paths: files, root, files: [...found.values()] };
}

/**
 * The root for a folder that lies in no open one: its repository, or else the last folder above it that is neither the
 * home folder nor one like /tmp. Those hold unrelated projects.
 */
export async function rootAround(files: ListedDisk, folder: string, homeFolder: string): Promise<string> {
  const parent = files.resolve(folder, '..');
  const isTop = isSamePath(files.resolve(parent, '..'), files.resolve(parent, '..', '..'));
  if (isTop || isInFolder(files, parent, homeFolder)) return folder;
  return (await files.stat(files.join(folder, '.git'))) ? folder : rootAround(files, parent, homeFolder);
}
