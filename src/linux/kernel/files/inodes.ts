import type { User } from '../process/capabilities.ts';
import type { FileSystem } from './file-system.ts';
import { encodeText, serverText } from '../../../base/index.ts';

/** An entry of a folder. If a node belongs to an image or another volume, a writer must copy it first. */
export type FileSystemNode = FileNode | FolderNode | LinkNode | DeviceNode;

/** The file's content is data[0, lengthBytes). `data` may be longer, so that appending is fast. */
export interface FileNode {
  readonly kind: 'file';
  /** The permission bits, e.g. 0o644. */
  mode: number;
  modifiedAtMs: number;
  data: Uint8Array;
  lengthBytes: number;
  /** Its number of hard links. Undefined: one. Each counts the bytes, because it is a copy in an archive. */
  names?: number;
  /** The user and the group that own the file. Undefined: root. */
  uid?: number;
  gid?: number;
  /** The volume that may change this node. Undefined: the node belongs to an image. */
  readonly owner: object | undefined;
  /** Makes the content when the file is read (/proc, configMap). */
  readonly generate?: () => Uint8Array;
  /** Called when a program loads the file. */
  onRead?: () => void;
  /** Only a file of the computer has this. It reads a part, whereas `data` reads all of it each time. */
  readAt?(position: number, bytesMax: number): Uint8Array;
  /** Set if two nodes may stand for one file. It is then the same in both. */
  readonly identity?: string;
  /** Only for a file of the computer. It changes when the file does. */
  readonly version?: string;
  /** True for a file of a bind mount that no container has created or given away. Each user counts as its owner. */
  readonly isOwnedByAll?: boolean;
  /** Only for a file of the computer: opens it. The result stays this file after a rename or a removal. */
  hold?(mode: OpenMode): FileNode;
  /** Closes a result of `hold`. */
  close?(): void;
  /** Only for a file of the computer: false if a rename over it would cut off a hard link, a descriptor or its owner. */
  isReplaceableBy?(other: FileNode): boolean;
}

/** What a file is opened for. All but `read` create it, `write` empties it, and `update` only writes. */
export type OpenMode = 'read' | 'write' | 'update' | 'append' | 'read-write' | 'read-append';

export interface FolderNode {
  readonly kind: 'folder';
  mode: number;
  modifiedAtMs: number;
  uid?: number;
  gid?: number;
  /** As for a file. */
  readonly isOwnedByAll?: boolean;
  readonly entries: FolderEntries;
  readonly owner: object | undefined;
}

/** The entries of a folder. A Map fits. Folders of /proc and configMaps compute their entries each time. */
export interface FolderEntries {
  get(name: string): FileSystemNode | undefined;
  set(name: string, node: FileSystemNode): unknown;
  delete(name: string): boolean;
  keys(): Iterable<string>;
  readonly size: number;
}

export interface LinkNode {
  readonly kind: 'link';
  readonly target: string;
  /** Set if the link leads to the root of another container, and not to `target`. Throws FileError. */
  readonly enter?: (user: User) => FileSystem;
  modifiedAtMs: number;
  readonly identity?: string;
  uid?: number;
  gid?: number;
}

export interface DeviceNode {
  readonly kind: 'device';
  readonly uid?: undefined;
  readonly gid?: undefined;
  readonly device: DeviceName;
  /** For a `special` device: a pipe, a socket, a block or a character device. */
  readonly type?: 'p' | 's' | 'b' | 'c' | undefined;
}

/** `special` is a named pipe, a socket or a device of the computer. `descriptor` is an entry of /proc/PID/fd. */
export type DeviceName =
  'special' | 'descriptor' | 'null' | 'zero' | 'full' | 'urandom' | 'stdin' | 'stdout' | 'stderr' | 'tty';

const errorTexts = {
  ENOENT: 'No such file or directory',
  ENOTDIR: 'Not a directory',
  EISDIR: 'Is a directory',
  EEXIST: 'File exists',
  ENOTEMPTY: 'Directory not empty',
  EROFS: 'Read-only file system',
  ENOSPC: 'No space left on device',
  ELOOP: 'Too many levels of symbolic links',
  EACCES: 'Permission denied',
  ENXIO: 'No such device or address',
  EINVAL: 'Invalid argument',
  EXDEV: 'Invalid cross-device link',
  EBUSY: 'Resource busy',
  EBADF: 'Bad file descriptor',
  EMFILE: 'Too many open files',
  EIO: 'Input/output error',
  EPERM: 'Operation not permitted',
  EAGAIN: 'Resource temporarily unavailable',
  ESRCH: 'No such process',
  ENAMETOOLONG: 'File name too long',
  EFBIG: 'File too large',
  EDQUOT: 'Disk quota exceeded',
  EILSEQ: 'Illegal byte sequence',
  EMLINK: 'Too many links',
  ENOTSUP: 'Operation not supported',
};

export type FileErrorCode = keyof typeof errorTexts;

/** True for the name of an error that programs know. */
export const isFileErrorCode = (code: string): code is FileErrorCode => Object.hasOwn(errorTexts, code);

/** A file operation failed. The message is strerror's text, because programs print it as on Linux. */
export class FileError extends Error {
  readonly code: FileErrorCode;
  constructor(code: FileErrorCode, message = errorTexts[code]) {
    super(message);
    this.name = 'FileError';
    this.code = code;
  }
}

/** The error for a limit that only the lab has. `limit` says what is allowed. */
export const limitError = (limit: string, code: FileErrorCode = 'ENOSPC'): FileError =>
  new FileError(code, serverText("Drydock's limit is reached: {0}", limit));

/** The error for a use of a `special` device. Opening one could block the whole terminal. */
export const specialFileError = (): FileError =>
  new FileError('ENXIO', serverText("The lab can't use a named pipe, socket or device of the computer"));

const noBytes = new Uint8Array(0);

/** Creates a file that belongs to `owner`. */
export function createFileNode(
  owner: object | undefined,
  data: Uint8Array = noBytes,
  mode = 0o644,
  modifiedAtMs = 0,
): FileNode {
  return { kind: 'file', mode, modifiedAtMs, data, lengthBytes: data.length, owner };
}

/** Creates an empty folder that belongs to `owner`. */
export function createFolderNode(owner: object | undefined, mode = 0o755, modifiedAtMs = 0): FolderNode {
  return { kind: 'folder', mode, modifiedAtMs, entries: new Map(), owner };
}

/** Creates a folder that nobody can change. It asks for its names and entries at each look. */
export function createGeneratedFolder(
  keys: () => readonly string[],
  get: FolderEntries['get'],
  mode = 0o555,
  modifiedAtMs = 0,
): FolderNode {
  const refuse = () => {
    throw new FileError('EROFS');
  };
  const entries: FolderEntries = {
    get,
    keys,
    set: refuse,
    delete: refuse,
    get size() {
      return keys().length;
    },
  };
  return { kind: 'folder', mode, modifiedAtMs, entries, owner: undefined };
}

/** Creates a read-only file whose content is made at each read. */
export function createGeneratedFile(generate: () => Uint8Array, mode = 0o444): FileNode {
  return { kind: 'file', mode, modifiedAtMs: 0, data: noBytes, lengthBytes: 0, owner: undefined, generate };
}

/** The node at a path below a folder. It follows no link, and `..` is a name like any other. */
export function nodeBelow(root: FolderNode, path: string): FileSystemNode | undefined {
  let node: FileSystemNode | undefined = root;
  for (const name of path.split('/'))
    if (name !== '') node = node?.kind === 'folder' ? node.entries.get(name) : undefined;
  return node;
}

/** What a node counts in its volume for being a link: the bytes of its target. */
export const linkBytes = (node: FileSystemNode): number => (node.kind === 'link' ? encodeText(node.target).length : 0);

/** Says who owns a node. For root, nothing is stored. */
export function setOwner(node: FileSystemNode, uid: number, gid: number): void {
  if (node.kind === 'device') return;
  if (uid !== (node.uid ?? 0)) node.uid = uid;
  if (gid !== (node.gid ?? 0)) node.gid = gid;
}

const contentNumbers = new WeakMap<Uint8Array, number>();
let lastContentNumber = 0;

/** A short text that changes when a file's content changes. It does not read the content. */
export function contentStamp(node: FileNode): string {
  const { version } = node;
  if (version !== undefined) return version;
  const data = node.generate?.() ?? node.data;
  if (!contentNumbers.has(data)) contentNumbers.set(data, ++lastContentNumber);
  // Only a volume changes bytes in their place.
  return `${contentNumbers.get(data)} ${node.lengthBytes} ${node.owner === undefined ? '' : node.modifiedAtMs}`;
}

/** The current bytes of a file. Do not change them. */
export function fileBytes(node: FileNode): Uint8Array {
  if (node.generate !== undefined) return node.generate();
  if (node.readAt !== undefined) return node.data;
  return node.lengthBytes === node.data.length ? node.data : node.data.subarray(0, node.lengthBytes);
}

/** True if both are one file or folder. */
export function isSameNode(a: FileSystemNode | undefined, b: FileSystemNode | undefined): boolean {
  const identityOf = (node: FileSystemNode | undefined) => (node as Partial<FileNode> | undefined)?.identity;
  return a === b || (identityOf(a) !== undefined && identityOf(a) === identityOf(b));
}

/** Returns undefined if the work throws FileError. */
export function unlessFileError<T>(work: () => T): T | undefined {
  try {
    return work();
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    return undefined;
  }
}

/** False if the work throws FileError. */
export function succeeds(work: () => void): boolean {
  return unlessFileError(() => [work()]) !== undefined;
}
