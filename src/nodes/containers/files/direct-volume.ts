import { codeOf } from '../../../base/index.ts';
import type { DirectEntry, DirectFolder } from '../../../platform/index.ts';
import {
  FileError,
  type FileNode,
  type FileSystemNode,
  type FolderEntries,
  type FolderNode,
  isFileErrorCode,
  unlessFileError,
} from './inodes.ts';
import { baseName, folderName } from './path.ts';
import type { FileSystem } from './file-system.ts';
import { Volume } from './volume.ts';

/** By how many bytes the folder may grow through one volume, so that `yes > file` does not fill the computer's disk. */
const growthBytesMax = 1024 ** 3;
/** The largest file that a program may read in one piece, as cp and tar do. */
const wholeFileBytesMax = 256 * 1024 ** 2;

/**
 * A folder of the computer as a volume. It keeps nothing: it reads on demand and writes through. A link is followed by
 * the FileSystem and never by the computer, so it can lead only to what is mounted.
 */
export class DirectVolume extends Volume {
  readonly folder: DirectFolder;
  /** The user and the group that own all files. */
  readonly ownerId: number;

  constructor(folder: DirectFolder, ownerId: number) {
    super(undefined, { bytesMax: growthBytesMax });
    this.folder = folder;
    this.ownerId = ownerId;
    this.root = new DirectFolderNode(this, '', {
      kind: 'folder',
      sizeBytes: 0,
      modifiedAtMs: 0,
      mode: 0,
      identity: '',
    });
  }

  override readonly move = (from: FolderNode, oldName: string, to: FolderNode, newName: string): void => {
    const replaced = this.call((folder) => folder.stat(pathIn(to, newName)));
    this.call((folder) => folder.rename(pathIn(from, oldName), pathIn(to, newName)));
    if (replaced?.kind !== 'file') return;
    this.give(replaced.sizeBytes);
    this.forgetNode();
  };

  override writeAt(node: FileNode, position: number, chunk: Uint8Array): void {
    this.take(Math.max(0, position + chunk.length - node.lengthBytes));
    this.call((folder) => folder.write(pathOf(node), position, chunk));
  }

  override append(node: FileNode, chunk: Uint8Array): void {
    this.take(chunk.length);
    this.call((folder) => folder.append(pathOf(node), chunk));
  }

  override truncate(node: FileNode, lengthBytes: number): void {
    const growth = lengthBytes - node.lengthBytes;
    if (growth > 0) this.take(growth);
    else this.give(-growth);
    this.call((folder) => folder.truncate(pathOf(node), lengthBytes));
  }

  /** Uses the folder. Throws FileError. */
  call<T>(work: (folder: DirectFolder) => T): T {
    try {
      return work(this.folder);
    } catch (error) {
      const code = codeOf(error);
      if (code === '') throw error;
      throw new FileError(isFileErrorCode(code) ? code : 'EIO');
    }
  }
}

/** A file or a folder. Each property asks the disk, and each change goes there. */
class DirectNode {
  readonly owner: DirectVolume;
  readonly path: string;
  readonly identity: string;
  private last: DirectEntry;

  constructor(owner: DirectVolume, path: string, entry: DirectEntry) {
    this.owner = owner;
    this.path = path;
    this.identity = entry.identity;
    this.last = entry;
  }

  get uid(): number {
    return this.owner.ownerId;
  }

  get gid(): number {
    return this.owner.ownerId;
  }

  get mode(): number {
    return this.entry().mode;
  }

  set mode(mode: number) {
    this.owner.call((folder) => folder.setMode(this.path, mode));
  }

  get modifiedAtMs(): number {
    return this.entry().modifiedAtMs;
  }

  set modifiedAtMs(modifiedAtMs: number) {
    this.owner.call((folder) => folder.setModified(this.path, modifiedAtMs));
  }

  /** For a node that has been removed: what it was. */
  protected entry(): DirectEntry {
    this.last = this.owner.call((folder) => folder.stat(this.path)) ?? this.last;
    return this.last;
  }
}

class DirectFileNode extends DirectNode implements FileNode {
  readonly kind = 'file';

  get lengthBytes(): number {
    return this.entry().sizeBytes;
  }

  get data(): Uint8Array {
    if (this.lengthBytes > wholeFileBytesMax) throw new FileError('EFBIG');
    return this.readAt(0, wholeFileBytesMax);
  }

  readAt(position: number, bytesMax: number): Uint8Array {
    const { buffer, byteOffset, length } = this.owner.call((folder) => folder.read(this.path, position, bytesMax));
    return new Uint8Array(buffer, byteOffset, length); // a Buffer's slice() would not copy
  }
}

class DirectFolderNode extends DirectNode implements FolderNode, FolderEntries {
  readonly kind = 'folder';

  get entries(): FolderEntries {
    return this;
  }

  get size(): number {
    return this.keys().length;
  }

  keys(): readonly string[] {
    return this.owner.call((folder) => folder.list(this.path));
  }

  get(name: string): FileSystemNode | undefined {
    const { owner } = this;
    const path = pathIn(this, name);
    const entry = owner.call((folder) => folder.stat(path));
    if (entry === undefined) return undefined;
    if (entry.kind === 'file') return new DirectFileNode(owner, path, entry);
    if (entry.kind === 'folder') return new DirectFolderNode(owner, path, entry);
    if (entry.kind === 'other') return { kind: 'device', device: 'null' }; // reading a pipe would block the process
    const target = owner.call((folder) => folder.linkTarget(path));
    return { kind: 'link', target, modifiedAtMs: entry.modifiedAtMs, uid: owner.ownerId, gid: owner.ownerId };
  }

  /** Creates an empty file or folder like this one, or a link. There are no hard links. */
  set(name: string, node: FileSystemNode): void {
    const path = pathIn(this, name);
    this.owner.call((folder) => {
      if (node instanceof DirectNode || node.kind === 'device') throw new FileError('EPERM');
      if (node.kind === 'file') folder.createFile(path, node.mode);
      else if (node.kind === 'folder') folder.createFolder(path, node.mode);
      else if (staysInside(this.path, node.target)) folder.createLink(path, node.target);
      else throw new FileError('EPERM');
    });
  }

  delete(name: string): boolean {
    this.owner.call((folder) => folder.remove(pathIn(this, name)));
    return true;
  }
}

/**
 * The computer's own path for an absolute path, whose last parts need not exist. Undefined if it is only in memory, or
 * leads through a link to nothing: the computer might follow that link to a place that is not mounted.
 */
export function computerPathAt(files: FileSystem, path: string): string | undefined {
  return unlessFileError(() => {
    const missing: string[] = [];
    let existing = path;
    for (; files.find(existing, false) === undefined; existing = folderName(existing))
      missing.unshift(baseName(existing));
    const { node } = files.get(existing);
    if (!(node instanceof DirectNode)) return undefined;
    return node.owner.call((folder) => folder.computerPath([node.path, ...missing].filter(Boolean).join('/')));
  });
}

const pathOf = (node: FileNode | FolderNode): string => (node as FileNode & DirectNode).path;

const pathIn = (folder: FolderNode, name: string): string =>
  pathOf(folder) === '' ? name : `${pathOf(folder)}/${name}`;

/** Other programs of the computer would follow a link that leaves the folder. `..` after a name could, through a link. */
function staysInside(folder: string, target: string): boolean {
  const names = target.split('/').filter((name) => name !== '.');
  const upCount = names.lastIndexOf('..') + 1;
  const depth = folder === '' ? 0 : folder.split('/').length;
  return !/^\/|[\\:]/.test(target) && upCount <= depth && names.slice(0, upCount).every((name) => name === '..');
}
