import { FileError } from '../kernel/files/inodes.ts';
import { joinPath } from '../kernel/files/path.ts';
import type { Process } from '../kernel/process/process.ts';
import { doWork, giveWay } from '../lib/cpu-and-memory.ts';
import { hasBusybox } from '../lib/error-messages.ts';
import type { Exclusion } from './grep-flags.ts';

/** The path of a file to read, or a path that could not be followed or listed. */
type Found = string | { readonly path: string; readonly error: FileError };

interface Traversal {
  readonly followsLinks: boolean;
  readonly hidesErrors: boolean;
  readonly isExcluded: Exclusion;
}

/**
 * The files that -r and -R read. Below the operands, -r skips links (busybox: only those to folders) and -R follows
 * them. Links to / are always skipped, because /proc has one for each process.
 */
export async function* filesBelow(
  process: Process,
  paths: readonly string[],
  { followsLinks, hidesErrors, isExcluded }: Traversal,
): AsyncGenerator<Found> {
  const { files } = process.system;
  const readsLinks = followsLinks || hasBusybox(process);
  const ancestors = new Set<string>();

  async function* visit(path: string, isLink: boolean): AsyncGenerator<Found> {
    try {
      const found = files.find(process.path(path));
      const folder = found?.node.kind === 'folder' ? found.path : undefined;
      if (path !== '.' && (await doWork(process, isExcluded(path, folder !== undefined)))) return;
      if (folder === undefined) yield path;
      else if (!isLink || followsLinks) yield* enter(path, folder);
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      yield { path, error };
    }
  }

  async function* enter(path: string, realPath: string): AsyncGenerator<Found> {
    if (ancestors.has(realPath)) {
      if (!hidesErrors) await process.complain(`grep: ${path}: warning: recursive directory loop`);
      return;
    }
    const children = [...files.children(process.path(path))];
    ancestors.add(realPath);
    for (const [name, child] of children) {
      await giveWay(process);
      const below = path === '.' && paths.length === 0 && !hasBusybox(process) ? name : joinPath(path, name);
      if (child.kind !== 'link' || (readsLinks && child.target !== '/')) yield* visit(below, child.kind === 'link');
    }
    ancestors.delete(realPath);
  }

  for (const path of paths.length === 0 ? ['.'] : paths) {
    await giveWay(process);
    yield* visit(path, false);
  }
}
