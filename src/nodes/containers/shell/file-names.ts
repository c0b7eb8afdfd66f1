import { FileError, type FileSystemNode } from '../files/inodes.ts';
import { joinPath } from '../files/path.ts';
import type { Process } from '../process/process.ts';
import { doWork, giveWay } from '../programs/cpu-and-memory.ts';
import { hasPattern, matchesPattern, unescapePattern } from './glob-pattern.ts';

/** The sorted paths of the files that match a pattern. The pattern may contain slashes. */
export async function expandFileNames(
  process: Process,
  pattern: string,
  findsHidden = false,
): Promise<readonly string[]> {
  const { files } = process.system;
  let found = [pattern.startsWith('/') ? '/' : ''];
  for (const part of pattern.split('/')) {
    if (part === '') continue;
    const next: string[] = [];
    for (const folder of found) {
      if (!hasPattern(part)) {
        const path = folder === '' ? unescapePattern(part) : joinPath(folder, unescapePattern(part));
        if (kindAt(process, path, false) !== undefined) next.push(path);
        continue;
      }
      let names: readonly string[];
      try {
        names = files.list(process.path(folder === '' ? '.' : folder));
      } catch (error) {
        if (!(error instanceof FileError)) throw error;
        continue;
      }
      for (const name of names) {
        if (!findsHidden && name.startsWith('.') && !part.startsWith('.')) continue;
        if (await doWork(process, matchesPattern(part, name))) next.push(folder === '' ? name : joinPath(folder, name));
        const pause = giveWay(process);
        if (pause !== undefined) await pause;
      }
    }
    found = next;
  }
  return pattern.endsWith('/')
    ? found.map((path) => `${path}/`).filter((path) => kindAt(process, path) === 'folder')
    : found;
}

/** What is at a path. Undefined if there is nothing, or if the path can't be followed. */
export function kindAt(process: Process, path: string, followsLink = true): FileSystemNode['kind'] | undefined {
  try {
    return process.system.files.find(process.path(path), followsLink)?.node.kind;
  } catch {
    return undefined;
  }
}
