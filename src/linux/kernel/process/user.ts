import { decodeText } from '../../../base/index.ts';
import { capabilitiesOf, type Capability, defaultCapabilities, type Privileges, type User } from './capabilities.ts';
import { fileBytes, type FileNode, type FolderNode, nodeBelow } from '../files/inodes.ts';

/** The numbers that a pod asks for. */
export interface RunAs {
  readonly uid?: number;
  readonly gid?: number;
  readonly groups: readonly number[];
}

/** The user of most images. */
export const rootUser: User = { uid: 0, gid: 0, groups: [0], home: '/root', capabilities: defaultCapabilities };

/** True if the user has a capability. As in Kubernetes, a user other than root has none, whatever the pod adds. */
export function may(user: User, capability: Capability): boolean {
  return user.uid === 0 && user.capabilities.includes(capability);
}

/** The three bits of a mode that apply to a user: the owner's, the group's, or those of all others. */
export function rightsOf(user: User, node: FileNode | FolderNode): number {
  const isOwner = user.uid === (node.uid ?? 0) || node.isOwnedByAll === true;
  const shift = isOwner ? 6 : user.groups.includes(node.gid ?? 0) ? 3 : 0;
  return (node.mode >> shift) & 7;
}

/** True if a user may look up names in a folder, which its `x` allows. */
export function maySearch(user: User, folder: FolderNode): boolean {
  return readsAll(user) || (rightsOf(user, folder) & 1) !== 0;
}

/** True if a user may read a file that is within reach. */
export function mayReadFile(user: User, file: FileNode): boolean {
  return readsAll(user) || (rightsOf(user, file) & 4) !== 0;
}

const readsAll = (user: User): boolean => may(user, 'DAC_OVERRIDE') || may(user, 'DAC_READ_SEARCH');

/** True if a user may send signals to the processes of another one. */
export function maySignal(user: User, other: User): boolean {
  return user.uid === other.uid || may(user, 'KILL');
}

/**
 * Finds the user of a container: the pod's numbers first, then the image's user. Names and home folders come from the
 * image's /etc/passwd and /etc/group. containerd: oci.WithUser, oci.WithAdditionalGIDs.
 */
export function containerUser(
  root: FolderNode,
  imageUser: string,
  runAs: RunAs | undefined,
  privileges?: Privileges,
): User {
  if (runAs !== undefined || privileges !== undefined || imageUser !== 'root')
    return findUser(accountsIn(root), imageUser, runAs, privileges);
  const user = rootUsers.get(root) ?? { ...findUser(accountsIn(root), 'root'), home: rootUser.home };
  rootUsers.set(root, user);
  return user;
}

/** Most containers run as their image's root, so each image's accounts are read once. */
const rootUsers = new WeakMap<FolderNode, User>();

const accountsIn = (root: FolderNode) => readAccounts((path) => textIn(root, path));

/** The user for NAME or NAME:GROUP, with all its groups. Names may be numbers. An unknown name is root. */
export function findUser(accounts: Accounts, imageUser: string, runAs?: RunAs, privileges?: Privileges): User {
  const [name = '', group] = runAs?.uid === undefined ? imageUser.split(':') : [String(runAs.uid)];
  const account = accounts.users.find((user) => user.name === name || String(user.id) === name);
  const gid =
    runAs?.gid ?? accounts.groups.find((other) => other.name === group)?.id ?? Number(group ?? account?.gid ?? 0);
  const own = accounts.groups.filter(({ members }) => account !== undefined && members.includes(account.name));
  const groups = new Set([gid, ...own.map(({ id }) => id), ...(runAs?.groups ?? [])]);
  return {
    uid: account?.id ?? (Number(name) || 0),
    gid,
    groups: [...groups].sort((a, b) => a - b),
    home: account?.home ?? '/',
    capabilities: privileges === undefined ? defaultCapabilities : capabilitiesOf(privileges),
  };
}

/** Like containerUser, but throws if the name is unknown. */
export function namedUser(root: FolderNode, text: string): User {
  const user = findUser(accountsIn(root), text);
  const [name = ''] = text.split(':');
  if (user.uid === 0 && name !== 'root' && name !== '0')
    throw new Error(`unable to find user ${name}: no matching entries in passwd file`);
  return user;
}

/** The users and groups of /etc/passwd and /etc/group. */
export interface Accounts {
  readonly users: readonly {
    readonly name: string;
    readonly id: number;
    readonly gid: number;
    readonly home: string;
    readonly shell: string;
  }[];
  readonly groups: readonly { readonly name: string; readonly id: number; readonly members: readonly string[] }[];
}

/** Reads the accounts. `read` returns the text of a file, or nothing if it does not exist. */
export function readAccounts(read: (path: string) => string): Accounts {
  const rows = (path: string) =>
    read(path)
      .split('\n')
      .map((line) => line.split(':'))
      .filter((fields) => fields.length > 3);
  return {
    users: rows('/etc/passwd').map(([name = '', , id, gid, , home = '/', shell]) => ({
      name,
      id: Number(id),
      gid: Number(gid),
      home,
      shell: shell || '/bin/sh',
    })),
    groups: rows('/etc/group').map(([name = '', , id, members = '']) => ({
      name,
      id: Number(id),
      members: members.split(','),
    })),
  };
}

function textIn(root: FolderNode, path: string): string {
  const node = nodeBelow(root, path);
  return node?.kind === 'file' ? decodeText(fileBytes(node)) : '';
}
