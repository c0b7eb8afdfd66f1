import { maySearch } from '../process/user.ts';
import { describeRefusal } from './file-refusal.ts';
import type { FileSystem } from './file-system.ts';
import { FileError, type FileSystemNode, limitError } from './inodes.ts';
import { joinPath } from './path.ts';
import type { Volume } from './volume.ts';

/** The longest path, in characters. Linux: PATH_MAX. */
export const pathLengthMax = 4096;
/** The most parts of a path; with links, twice as many. Linux has no such limit, but here each part costs more. */
const depthMax = 64;
const linksFollowedMax = 40; // Linux: MAXSYMLINKS

/** A tree that is mounted at a path of a container: a volume, one of its folders, or one file. */
export interface MountPoint {
  readonly node: FileSystemNode;
  readonly volume: Volume;
  readonly readOnly: boolean;
  /** The source that `mount` and `df` show, e.g. tmpfs. */
  readonly source: string;
}

/** One part of a path, and what is there. */
export interface Step {
  node: FileSystemNode;
  readonly name: string;
  readonly path: string;
  readonly volume: Volume;
  readonly readOnly: boolean;
  readonly isMountPoint: boolean;
  /** The mounts of the container that the node belongs to, by their paths as seen from here. */
  readonly mounts: ReadonlyMap<string, MountPoint>;
}

/** All steps from the root to a path, through mounts and links. Undefined if a part is missing. Throws FileError. */
export function walk(files: FileSystem, path: string, follow: boolean): Step[] | undefined {
  if (path === '') return undefined; // not the root: it may come from `rm -rf "$UNSET"`
  if (path.length > pathLengthMax) throw new FileError('ENAMETOOLONG');
  let steps = [rootStep(files, '', '/')];
  const todo = (files.mapPath?.(path) ?? path).split('/').reverse();
  if (todo.length > depthMax) throw limitError(`a path may have ${depthMax} parts`, 'ENAMETOOLONG');
  let partsLeft = 2 * depthMax;
  let linksFollowed = 0;
  // The way to a working folder is not checked, because Linux begins there.
  const checkedParts = todo.length - partsOfWorkingFolder(files, path);
  let isChecked = false;
  for (let name = todo.pop(); name !== undefined; name = todo.pop()) {
    if (partsLeft-- === 0) throw new FileError('ELOOP');
    const parent = lastStep(steps);
    if (parent.node.kind !== 'folder') throw new FileError('ENOTDIR');
    isChecked ||= todo.length < checkedParts;
    if (name === '') continue;
    if (isChecked && !maySearch(files.user, parent.node)) refuseLookup(files, path, parent);
    if (name === '.') continue;
    if (name === '..') {
      if (steps.length > 1) steps.pop();
      continue;
    }
    const childPath = joinPath(parent.path, name);
    const { mounts } = parent;
    const mounted = mounts.get(childPath);
    if (mounted !== undefined) {
      const { node, volume, readOnly } = mounted;
      steps.push({ node, name, path: childPath, volume, readOnly, isMountPoint: true, mounts });
      continue;
    }
    const child = parent.node.entries.get(name);
    if (child === undefined) return void files.onAccess?.('missing', path);
    if (child.kind === 'link' && (follow || todo.length > 0)) {
      linksFollowed++;
      if (linksFollowed > linksFollowedMax) throw new FileError('ELOOP');
      if (child.enter !== undefined) {
        steps.push(rootStep(child.enter(files.user), name, childPath));
        continue;
      }
      if (child.target.startsWith('/')) steps = steps.slice(0, 1);
      todo.push(...child.target.split('/').reverse());
      continue;
    }
    const { volume, readOnly } = parent;
    steps.push({ node: child, name, path: childPath, volume, readOnly, isMountPoint: false, mounts });
  }
  files.onAccess?.('found', path);
  return steps;
}

/** How many parts of a path from `FileSystem.startOf` lead to the working folder. For other paths, none. */
function partsOfWorkingFolder({ hiddenWorkingFolders }: FileSystem, path: string): number {
  for (const folder of hiddenWorkingFolders ?? [])
    if (`${path}/`.startsWith(`${folder}/./`)) return folder.split('/').length;
  return 0;
}

function refuseLookup(files: FileSystem, path: string, folder: Step): never {
  const refusal = describeRefusal({ operation: 'lookup', path }, files.user, folder);
  if (refusal !== undefined) files.onRefusal?.(refusal);
  throw new FileError('EACCES');
}

/** Like walk, but throws ENOENT if the path does not exist. */
export function walkTo(files: FileSystem, path: string, follow: boolean): Step[] {
  const steps = walk(files, path, follow);
  if (steps === undefined) throw new FileError('ENOENT');
  return steps;
}

/** Where a walk has ended. */
export function lastStep(steps: readonly Step[]): Step {
  return steps[steps.length - 1] as Step;
}

/** The step into the root, for somebody who finds it at `path`. */
function rootStep({ rootVolume: root, mounts: own }: FileSystem, name: string, path: string): Step {
  const mounts = path === '/' ? own : new Map([...own].map(([at, mount]) => [path + at, mount]));
  return {
    node: root.root,
    name,
    path,
    volume: root,
    readOnly: root.readOnly,
    isMountPoint: true,
    mounts,
  };
}
