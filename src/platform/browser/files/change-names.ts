import { FileError, fail } from './file-error.ts';
import { type FileTree, nameBytes } from './file-tree.ts';
import { type Inode, type Place, rights } from './inode.ts';
import { existing, type Found, inodeAt, lookUp } from './look-up.ts';

/* The system calls that add and remove names, with Linux's rules. */

/** mkdir(2). */
export function makeFolder(tree: FileTree, path: string, mode: number): Inode {
  return tree.create(freePlace(lookUp(tree, path, 'keep')), 'folder', mode);
}

/** Creates a folder and its missing parents. Returns the path of the first one that it created. */
export function makeFolders(tree: FileTree, path: string, mode: number): string | undefined {
  try {
    makeFolder(tree, path, mode);
    return path;
  } catch (error) {
    const code = error instanceof FileError ? error.code : undefined;
    if (code === 'EEXIST' && inodeAt(tree, path).kind === 'folder') return undefined;
    const parent = path.replace(/\/*[^/]+\/*$/, '');
    if (code !== 'ENOENT' || parent === '') throw error;
    const first = makeFolders(tree, parent, mode);
    if (lookUp(tree, path, 'keep').inode === undefined) makeFolder(tree, path, mode);
    return first;
  }
}

/** symlink(2). */
export function makeSymbolicLink(tree: FileTree, target: string, path: string): void {
  if (target === '') fail('ENOENT');
  const found = lookUp(tree, path, 'keep');
  const place = freePlace(found);
  if (found.wantsFolder) fail('ENOENT');
  tree.create(place, 'link', 0o777, target);
}

/** link(2). */
export function makeHardLink(tree: FileTree, from: string, to: string): void {
  const inode = inodeAt(tree, from, 'keep');
  const place = freePlace(lookUp(tree, to, 'keep'));
  if (inode.kind === 'folder' || inode.kind === 'device') fail('EPERM');
  place.folder.demand(rights.write);
  tree.demandRoom(nameBytes);
  tree.link(place, inode);
}

/** unlink(2). */
export function removeFile(tree: FileTree, path: string): void {
  const found = lookUp(tree, path, 'keep');
  if (existing(found).kind === 'folder') fail('EISDIR');
  found.folder.demand(rights.write);
  tree.unlink(found);
}

/** rmdir(2). */
export function removeFolder(tree: FileTree, path: string): void {
  const found = lookUp(tree, path, 'keep');
  const inode = existing(found);
  if (inode.kind !== 'folder') fail('ENOTDIR');
  if (inode.isPinned || inode === tree.root) fail('EBUSY');
  if (found.name === '.') fail('EINVAL');
  if (inode.children.size > 0) fail('ENOTEMPTY');
  found.folder.demand(rights.write);
  tree.unlink(found);
}

/** Removes a name with all that is below it. A pinned folder is emptied, and then fails with EBUSY. */
export function removeAll(tree: FileTree, place: Place): void {
  const inode = place.folder.children.get(place.name) ?? fail('EINVAL');
  for (const name of [...inode.children.keys()]) removeAll(tree, { folder: inode, name });
  if (inode.isPinned) fail('EBUSY');
  place.folder.demand(rights.write);
  tree.unlink(place);
}

/** rename(2). */
export function move(tree: FileTree, fromPath: string, toPath: string): void {
  const from = lookUp(tree, fromPath, 'keep');
  const to = lookUp(tree, toPath, 'keep');
  const inode = existing(from);
  const isFolder = inode.kind === 'folder';
  if ([from, to].some(({ name }) => name === '.' || name === '..')) fail('EBUSY');
  if (to.wantsFolder && !isFolder) fail('ENOTDIR');
  if (isWithin(to.folder, inode)) fail('EINVAL');
  if (to.inode === inode) return;
  if (to.inode !== undefined) {
    if (isWithin(from.folder, to.inode)) fail('ENOTEMPTY');
    if (isFolder !== (to.inode.kind === 'folder')) fail(isFolder ? 'ENOTDIR' : 'EISDIR');
    if (to.inode.children.size > 0) fail('ENOTEMPTY');
  }
  if (inode.isPinned || to.inode?.isPinned) fail('EBUSY');
  from.folder.demand(rights.write);
  to.folder.demand(rights.write);

  tree.unlink(to);
  tree.link({ folder: to.folder, name: to.name }, inode);
  tree.unlink(from);
}

function freePlace({ folder, name, inode }: Found): Place {
  return inode === undefined ? { folder, name } : fail('EEXIST');
}

function isWithin(inode: Inode, folder: Inode): boolean {
  for (let at: Inode | undefined = inode; at !== undefined; at = at.parent) if (at === folder) return true;
  return false;
}
