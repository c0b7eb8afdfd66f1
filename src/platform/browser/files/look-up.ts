import { fail } from './file-error.ts';
import type { FileTree } from './file-tree.ts';
import { type Inode, type Place, pathOfPlace, rights } from './inode.ts';

/** Linux's limits. */
const limits = { links: 40, nameBytes: 255, pathLength: 4095 };

/** Where a path leads. The name is `.` or `..` if the path ends so, and `.` for the root. */
export interface Found extends Place {
  /** Undefined if the place is free. */
  readonly inode: Inode | undefined;
  /** True if the path ends with a slash. */
  readonly wantsFolder: boolean;
}

/** Whether a symbolic link at the end of a path is followed. */
export type LastLink = 'follow' | 'keep';

/** Resolves a path as Linux does. Only its last name may be missing. A relative path starts at `process.cwd()`. */
export function lookUp(tree: FileTree, path: string, lastLink: LastLink): Found {
  if (path === '') fail('ENOENT');
  if (path.length > limits.pathLength) fail('ENAMETOOLONG');
  const left = reversedNames(path.startsWith('/') ? path : `${process.cwd()}/${path}`);
  const wantsFolder = path.endsWith('/');
  let folder = tree.root;
  let linkCount = 0;

  for (;;) {
    const name = left.pop() ?? '.';
    const isLast = left.length === 0;
    const inode = childOf(folder, name);
    if (inode?.kind === 'link' && (!isLast || lastLink === 'follow')) {
      if (++linkCount > limits.links) fail('ELOOP');
      if (inode.target.startsWith('/')) folder = tree.root;
      left.push(...reversedNames(inode.target));
      continue;
    }
    if (isLast) return { folder, name, inode, wantsFolder };
    if (inode === undefined) fail('ENOENT');
    if (inode.kind !== 'folder') fail('ENOTDIR');
    folder = inode;
  }
}

/** The inode of a result of `lookUp`. Throws if there is none, or if a slash follows what is no folder. */
export function existing({ inode, wantsFolder }: Found): Inode {
  if (inode === undefined) fail('ENOENT');
  return wantsFolder && inode.kind !== 'folder' ? fail('ENOTDIR') : inode;
}

/** The inode at a path. A slash at the end always follows a link. */
export const inodeAt = (tree: FileTree, path: string, lastLink: LastLink = 'follow'): Inode =>
  existing(lookUp(tree, path, path.endsWith('/') ? 'follow' : lastLink));

/** The absolute path without links. */
export function realPathOf(tree: FileTree, path: string): string {
  const found = lookUp(tree, path, 'follow');
  const inode = existing(found);
  return pathOfPlace(inode.kind === 'folder' ? inode.places[0] : found);
}

function childOf(folder: Inode, name: string): Inode | undefined {
  folder.demand(rights.search);
  if (name === '.') return folder;
  if (name === '..') return folder.parent ?? folder;
  const mayBeTooLong = name.length * 3 > limits.nameBytes;
  if (mayBeTooLong && Buffer.byteLength(name) > limits.nameBytes) fail('ENAMETOOLONG');
  return folder.children.get(name);
}

const reversedNames = (path: string): string[] =>
  path
    .split('/')
    .filter((name) => name !== '')
    .reverse();
