import { listedFilesOf, type ProjectSource, withPaths } from '../../formats/messages/index.ts';
import type { Files, Machine } from './machine.ts';

/** The path that the user's computer has for a tool's path. Undefined if it has none, as in a container. */
export async function computerPathOf({ files, isContainer }: Machine, path: string): Promise<string | undefined> {
  if (isContainer === true) return undefined;
  return files.computerPath === undefined ? files.resolve(path) : files.computerPath(path).catch(() => undefined);
}

/** A source of the computer with the paths of these files. Undefined if they lack one of its places. */
export async function mountedSource(files: Files, source: ProjectSource): Promise<ProjectSource | undefined> {
  const { mountedPath } = files;
  if (mountedPath === undefined) return source;
  const paths = [source.folder, ...listedFilesOf(source)];
  const mounted = await Promise.all(paths.map(mountedPath));
  if (mounted.includes(undefined)) return undefined;
  const byPath = new Map(paths.map((path, at) => [path, mounted[at]]));
  return withPaths(source, (path) => byPath.get(path) ?? path);
}
