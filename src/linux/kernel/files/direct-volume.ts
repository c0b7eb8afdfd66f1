import { codeOf } from '../../../base/index.ts';
import type { DirectEntry, DirectFile, DirectFolder } from '../../../platform/index.ts';
import {
  createFileNode,
  FileError,
  type FileNode,
  type FileSystemNode,
  type FolderEntries,
  type FolderNode,
  fileBytes,
  isFileErrorCode,
  limitError,
  type LinkNode,
  type OpenMode,
  unlessFileError,
} from './inodes.ts';
import { baseName, folderName } from './path.ts';
import type { FileSystem } from './file-system.ts';
import { Volume } from './volume.ts';

/** By how many bytes the folder may grow through one volume, so that `yes > file` does not fill the computer's disk. */
const growthBytesMax = 1024 ** 3;
/** The largest file that a program may read in one piece. */
const wholeFileBytesMax = 256 * 1024 ** 2;
const copyBytesMax = 1024 ** 2;

/** How the lab's terminal shows a folder of the computer. */
interface TerminalView {
  /** The user and the group that own all files. */
  readonly ownerId: number;
  /** An absolute link below this path is stored as the computer's path, and shown as this one. */
  readonly mountPath: string;
}

/**
 * A folder of the computer as a volume. It keeps nothing: it reads on demand and writes through. A link is followed by
 * the FileSystem and never by the computer, so it can lead only to what is mounted.
 */
export class DirectVolume extends Volume {
  readonly folder: DirectFolder;
  /** Undefined for a container's bind mount. Its folder tells the owners. */
  readonly terminal: TerminalView | undefined;

  constructor(folder: DirectFolder, terminal?: TerminalView) {
    super(undefined, { bytesMax: growthBytesMax, namesLimits: terminal !== undefined });
    this.folder = folder;
    this.terminal = terminal;
    const identity = terminal?.mountPath ?? '';
    const names = { identity, lastingIdentity: identity, version: '', owner: '' };
    const missing = { sizeBytes: 0, modifiedAtMs: 0, mode: 0, linkCount: 1, ...names };
    const entry = unlessFileError(() => this.call(() => folder.stat('')));
    this.root = new DirectFolderNode(this, '', entry ?? { kind: 'folder', ...missing });
  }

  override readonly uniqueName = (): string => this.folder.uniqueName();

  override readonly move = (from: FolderNode, oldName: string, to: FolderNode, newName: string): void => {
    const other = to.owner as DirectVolume;
    const replaced = other.call((folder) => folder.stat(pathIn(to, newName)));
    this.call((folder) => folder.rename(pathIn(from, oldName), pathIn(to, newName), other.folder));
    if (replaced === undefined) return;
    if (replaced.kind === 'file' && replaced.linkCount === 1) other.give(replaced.sizeBytes);
    other.forgetNode();
  };

  override writeAt(node: FileNode, position: number, chunk: Uint8Array): void {
    const growth = Math.max(0, position + chunk.length - node.lengthBytes);
    this.change(node, 'write', growth, (file) => file.write(position, chunk));
  }

  override append(node: FileNode, chunk: Uint8Array): void {
    this.change(node, 'append', chunk.length, (file) => file.write(undefined, chunk));
  }

  override truncate(node: FileNode, lengthBytes: number): void {
    this.change(node, 'write', lengthBytes - node.lengthBytes, (file) => file.truncate(lengthBytes));
  }

  override replace(node: FileNode, data: Uint8Array): void {
    this.overwrite(node, createFileNode(undefined, data));
  }

  /** Writes the part past the old end first. So a full disk shows before an old byte has changed. */
  override overwrite(node: FileNode, content: FileNode): void {
    const [oldBytes, newBytes] = [node.lengthBytes, content.lengthBytes];
    this.change(node, 'write', newBytes - oldBytes, (file) => {
      const copy = (from: number, to: number): void => {
        for (let at = from; at < to; at += copyBytesMax) {
          const count = Math.min(copyBytesMax, to - at);
          file.write(at, content.readAt?.(at, count) ?? fileBytes(content).subarray(at, at + count));
        }
      };
      try {
        copy(oldBytes, newBytes);
      } catch (error) {
        file.truncate(oldBytes);
        throw error;
      }
      copy(0, Math.min(oldBytes, newBytes));
      file.truncate(newBytes);
    });
  }

  private change(node: FileNode, mode: OpenMode, growthBytes: number, work: (file: DirectFile) => void): void {
    if (growthBytes > 0) {
      this.demandRoom(growthBytes);
      this.take(growthBytes);
    }
    try {
      (node as DirectFileNode).use(mode, work);
    } catch (error) {
      if (growthBytes > 0) this.give(growthBytes);
      throw error;
    }
    if (growthBytes < 0) this.give(-growthBytes);
  }

  /** Uses the folder. Throws FileError. */
  call<T>(work: (folder: DirectFolder) => T): T {
    try {
      return work(this.folder);
    } catch (error) {
      const code = codeOf(error);
      if (code === '' || error instanceof FileError) throw error;
      throw new FileError(isFileErrorCode(code) ? code : 'EIO');
    }
  }
}

/** A file, a folder or a link. Each property asks the disk, and each change goes there. */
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
    return this.owner.terminal?.ownerId ?? this.entry().uid ?? 0;
  }

  set uid(uid: number) {
    this.owner.call((folder) => folder.setOwner?.(this.path, { uid }));
  }

  get gid(): number {
    return this.owner.terminal?.ownerId ?? this.entry().gid ?? 0;
  }

  set gid(gid: number) {
    this.owner.call((folder) => folder.setOwner?.(this.path, { gid }));
  }

  get isOwnedByAll(): boolean {
    return this.owner.terminal === undefined && this.entry().uid === undefined;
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
  /** Without it, each call opens the path again. */
  private held: DirectFile | undefined;

  get lengthBytes(): number {
    return this.entry().sizeBytes;
  }

  get version(): string {
    return this.entry().version;
  }

  get names(): number {
    return this.entry().linkCount;
  }

  get data(): Uint8Array {
    if (this.lengthBytes > wholeFileBytesMax)
      throw limitError(`this command may read a file of ${wholeFileBytesMax / 1024 ** 2} MiB`, 'EFBIG');
    return this.readAt(0, wholeFileBytesMax);
  }

  readAt(position: number, bytesMax: number): Uint8Array {
    const { buffer, byteOffset, length } = this.use('read', (file) => file.read(position, bytesMax));
    return new Uint8Array(buffer, byteOffset, length); // a Buffer's slice() would not copy
  }

  hold(mode: OpenMode): FileNode {
    return this.owner.call((folder) => {
      const file = folder.open(this.path, mode);
      const node = new DirectFileNode(this.owner, this.path, file.stat());
      node.held = file;
      return node;
    });
  }

  close(): void {
    unlessFileError(() => this.owner.call(() => this.held?.close())); // a process that ends can't be told
  }

  isReplaceableBy(other: FileNode): boolean {
    // The user may have the file open, and another container may have mounted it.
    if (this.owner.terminal === undefined) return false;
    const { linkCount, owner, identity } = this.entry();
    return linkCount <= 1 && owner === (other as DirectFileNode).entry().owner && !this.owner.folder.isOpen(identity);
  }

  use<T>(mode: OpenMode, work: (file: DirectFile) => T): T {
    return this.owner.call((folder) => {
      const file = this.held ?? folder.open(this.path, mode);
      try {
        return work(file);
      } finally {
        if (file !== this.held) file.close();
      }
    });
  }

  protected override entry(): DirectEntry {
    return this.owner.call(() => this.held?.stat()) ?? super.entry();
  }
}

class DirectLinkNode extends DirectNode implements LinkNode {
  readonly kind = 'link';
  readonly target = this.owner.call((folder) => folder.linkTarget(this.path, this.owner.terminal?.mountPath));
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
    return entry.kind === 'link'
      ? new DirectLinkNode(owner, path, entry)
      : { kind: 'device', device: 'special', type: entry.otherType };
  }

  /** Creates an empty file or folder like this one, a symbolic link, or a hard link to a file of the volume. */
  set(name: string, node: FileSystemNode): void {
    const path = pathIn(this, name);
    this.owner.call((folder) => {
      if (node.kind === 'device') throw new FileError('EPERM');
      if (node instanceof DirectFileNode) return folder.createHardLink(path, node.path);
      if (node.kind === 'file') folder.createFile(path, node.mode);
      else if (node.kind === 'folder') folder.createFolder(path, node.mode);
      else folder.createLink(path, node.target, this.owner.terminal?.mountPath);
      folder.setOwner?.(path, { uid: node.uid ?? 0, gid: node.gid ?? 0 });
    });
  }

  delete(name: string): boolean {
    this.owner.call((folder) => folder.remove(pathIn(this, name)));
    return true;
  }
}

/**
 * The computer's own path for an absolute path, whose last parts need not exist. Undefined if it is in no mounted folder, or
 * leads through a link to nothing: the computer might follow that link to a place that is not mounted.
 */
export function computerPathAt(files: FileSystem, path: string): string | undefined {
  return unlessFileError(() => {
    if (path === '') return undefined;
    const missing: string[] = [];
    let existing = path;
    for (; files.find(existing, false) === undefined; existing = folderName(existing))
      missing.unshift(baseName(existing));
    const { node, volume } = files.get(existing);
    // Any word with a slash, such as /api/v1, would lead into the root.
    if (!(node instanceof DirectNode) || volume === files.rootVolume) return undefined;
    if (node.owner.terminal === undefined) return undefined; // a container's tools must not learn a way out
    return node.owner.call((folder) => folder.computerPath([node.path, ...missing].filter(Boolean).join('/')));
  });
}

/** The reverse of `computerPathAt`. Undefined if no mounted folder has the path. */
export function mountedPathOf(files: FileSystem, computerPath: string): string | undefined {
  // On Windows, programs differ in their slashes and in the case of a drive's letter.
  const partsOf = (path: string): readonly string[] =>
    (path.startsWith('/') ? path : path.replaceAll('\\', '/').replace(/^./, (drive) => drive.toUpperCase()))
      .split('/')
      .filter(Boolean);
  const wanted = partsOf(computerPath);
  for (const [at, { volume, source }] of files.mounts) {
    if (!(volume instanceof DirectVolume) || volume.terminal === undefined) continue;
    // The two differ if a link leads to the folder.
    const folders = [source, computerPathAt(files, at) ?? source].map(partsOf);
    const folder = folders.find((parts) => parts.every((part, index) => part === wanted[index]));
    if (folder !== undefined) return [at, ...wanted.slice(folder.length)].join('/');
  }
  return undefined;
}

const pathOf = (node: FileNode | FolderNode): string => (node as FileNode & DirectNode).path;

const pathIn = (folder: FolderNode, name: string): string =>
  pathOf(folder) === '' ? name : `${pathOf(folder)}/${name}`;
