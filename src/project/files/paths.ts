import type { Files } from '../../tools/shared/index.ts';

/** What joins paths, which are all absolute here. */
export type Paths = Pick<Files, 'join' | 'resolve'>;

/** The form in which paths are compared. macOS may decompose Korean letters, and a drive letter has either case. */
export const comparablePath = (path: string): string =>
  path.normalize().replace(/^[a-z]:/, (drive) => drive.toUpperCase());

/** True for two spellings of one path. */
export const isSamePath = (one: string, other: string): boolean => comparablePath(one) === comparablePath(other);

/** The names that lead from a folder down to a path. Empty for the folder itself, and undefined outside it. */
export function namesBelow(paths: Paths, folder: string, path: string): readonly string[] | undefined {
  if (isSamePath(folder, path)) return [];
  const start = comparablePath(paths.join(folder, '_').slice(0, -1));
  const whole = comparablePath(path);
  return whole.startsWith(start) ? whole.slice(start.length).split(/[\\/]/) : undefined;
}

/** True for the folder itself, and for all that is below it. */
export const isInFolder = (paths: Paths, folder: string, path: string): boolean =>
  namesBelow(paths, folder, path) !== undefined;

/** The last name of a path. */
export const nameOfPath = (path: string): string => path.split(/[\\/]/).at(-1) ?? '';

/** The nearest folder that holds all these folders. */
export function commonFolder(paths: Paths, first: string, ...others: readonly string[]): string {
  const parent = paths.resolve(first, '..');
  const holdsAll = others.every((each) => isInFolder(paths, first, each));
  return holdsAll || parent === first ? first : commonFolder(paths, parent, ...others);
}

/** The way from a folder to a path, with `/` on every system. A path on another drive stays as it is. */
export function relativePath(paths: Paths, folder: string, path: string): string {
  const top = commonFolder(paths, folder, path);
  const down = namesBelow(paths, top, path);
  if (down === undefined) return path;
  return [...(namesBelow(paths, top, folder) ?? []).map(() => '..'), ...down].join('/') || '.';
}

/** The form in which files are compared: a path without links, as far as it exists. */
export async function canonicalPath(files: Paths & Pick<Files, 'realPath'>, path: string): Promise<string> {
  return comparablePath(await withoutLinks(files, path));
}

/** A path as the system reports it. Its last names need not exist. */
export function withoutLinks(files: Paths & Pick<Files, 'realPath'>, path: string): Promise<string> {
  const parent = files.resolve(path, '..');
  return files
    .realPath(path)
    .catch(async () => (parent === path ? path : files.join(await withoutLinks(files, parent), nameOfPath(path))));
}

/** True if two paths lead to one file or folder. */
export async function isSameFile(files: Paths & Pick<Files, 'realPath'>, one: string, other: string): Promise<boolean> {
  return (await canonicalPath(files, one)) === (await canonicalPath(files, other));
}

/** True if a recorded folder of the computer still exists, and is not this one. One that is gone counts as moved. */
export async function isOtherFolder(
  files: Paths & Pick<Files, 'realPath' | 'stat' | 'mountedPath'>,
  recorded: string,
  folder: string,
): Promise<boolean> {
  const mounted = files.mountedPath ? await files.mountedPath(recorded) : recorded;
  // The lab's terminal sees only the open folders, so one that it lacks may still exist.
  if (mounted === undefined) return true;
  const exists = (await files.stat(mounted).catch(() => undefined)) !== undefined;
  return exists && !(await isSameFile(files, mounted, folder));
}
