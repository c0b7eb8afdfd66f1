import type { User } from '../process/capabilities.ts';
import { may, rightsOf } from '../process/user.ts';
import { FileError, type FileSystemNode, type FolderNode, setOwner } from './inodes.ts';
import { lastStep, type Step } from './walk-path.ts';

export const mayRead = 4;
export const mayWrite = 2;

/** True if the user may do what only the owner of a node may. */
export function owns(user: User, node: FileSystemNode): boolean {
  return isOwner(user, node) || may(user, 'FOWNER');
}

const isOwner = (user: User, node: FileSystemNode): boolean =>
  user.uid === (node.uid ?? 0) || ('isOwnedByAll' in node && node.isOwnedByAll === true);

/** Throws EACCES if the user may not read or write a node. Linux: inode_permission. */
export function checkRights(user: User, { node, readOnly }: Pick<Step, 'node' | 'readOnly'>, access: number): void {
  if (may(user, 'DAC_OVERRIDE') || (node.kind !== 'file' && node.kind !== 'folder')) return;
  const onlyReads = node.kind === 'folder' ? (access & mayWrite) === 0 : access === mayRead;
  if (onlyReads && may(user, 'DAC_READ_SEARCH')) return;
  if (readOnly && access === mayWrite) throw new FileError('EROFS');
  if ((rightsOf(user, node) & access) !== access) throw new FileError('EACCES');
}

/** Checks the folder that contains a node. In a folder like /tmp, everybody removes only their own files. */
export function checkRemoval(user: User, steps: readonly Step[]): void {
  const parent = steps[steps.length - 2] as Step;
  const folder = parent.node as FolderNode;
  checkRights(user, parent, mayWrite);
  if ((folder.mode & 0o1000) !== 0 && !owns(user, lastStep(steps).node) && !owns(user, folder))
    throw new FileError('EPERM');
}

/** Gives a new node to the user. Below a folder with the setgid bit, it gets the folder's group. */
export function giveTo<T extends FileSystemNode>(user: User, node: T, folder: FolderNode): T {
  const inherits = (folder.mode & 0o2000) !== 0;
  setOwner(node, user.uid, inherits ? (folder.gid ?? 0) : user.gid);
  if (inherits && node.kind === 'folder') node.mode |= 0o2000;
  return node;
}

/** Without CHOWN, an owner may only choose one of its own groups. */
export function mayChangeOwner(
  user: User,
  node: FileSystemNode,
  uid: number | undefined,
  gid: number | undefined,
): boolean {
  const { uid: oldUid = 0, gid: oldGid = 0 } = node;
  const staysOwn =
    isOwner(user, node) &&
    [oldUid, user.uid].includes(uid ?? oldUid) &&
    [oldGid, ...user.groups].includes(gid ?? oldGid);
  return staysOwn || may(user, 'CHOWN');
}
