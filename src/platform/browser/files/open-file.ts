import { constants } from './constants.ts';
import { fail } from './file-error.ts';
import type { FileTree } from './file-tree.ts';
import { type Inode, rights } from './inode.ts';
import { existing, lookUp } from './look-up.ts';

const { O_WRONLY, O_RDWR, O_CREAT, O_EXCL, O_TRUNC, O_APPEND, O_NONBLOCK, O_DIRECTORY, O_NOFOLLOW } = constants;
const knownFlags = O_WRONLY | O_RDWR | O_CREAT | O_EXCL | O_TRUNC | O_APPEND | O_NONBLOCK | O_DIRECTORY | O_NOFOLLOW;

/** What a file descriptor stands for: an inode, the flags of open(2), and a position. */
export class OpenFile {
  readonly inode: Inode;
  private readonly tree: FileTree;
  private readonly flags: number;
  private position = 0;

  /** open(2). `mode` is for a new file. */
  constructor(tree: FileTree, path: string, flags: number, mode = 0o666) {
    if ((flags & ~knownFlags) !== 0) fail('EINVAL');
    this.tree = tree;
    this.flags = flags;
    this.inode = this.findOrCreate(path, mode);
    this.inode.openCount++;
  }

  /** The bytes between the position and the end. */
  get leftBytes(): number {
    return Math.max(0, this.inode.content.sizeBytes - this.position);
  }

  /** Without a position, it reads at the file's own, and moves that. */
  read(target: Uint8Array, position?: number): number {
    if (this.has(O_WRONLY)) fail('EBADF');
    if (this.inode.kind === 'folder') fail('EISDIR');
    const count = this.inode.content.read(target, position ?? this.position);
    if (position === undefined) this.position += count;
    return count;
  }

  /** As on Linux, O_APPEND wins over a position. */
  write(bytes: Uint8Array, position?: number): void {
    if (!this.has(O_WRONLY | O_RDWR)) fail('EBADF');
    if (this.inode.kind === 'device') return;
    const start = this.has(O_APPEND) ? this.inode.content.sizeBytes : (position ?? this.position);
    this.tree.write(this.inode, bytes, start);
    if (position === undefined) this.position = start + bytes.length;
  }

  truncate(sizeBytes: number): void {
    if (!this.has(O_WRONLY | O_RDWR) || this.inode.kind !== 'file') fail('EINVAL');
    this.tree.truncate(this.inode, sizeBytes);
  }

  /** Call it exactly once. */
  close(): void {
    this.tree.release(this.inode);
  }

  private has(flags: number): boolean {
    return (this.flags & flags) !== 0;
  }

  private findOrCreate(path: string, mode: number): Inode {
    const mustBeNew = this.has(O_CREAT) && this.has(O_EXCL);
    const found = lookUp(this.tree, path, mustBeNew || this.has(O_NOFOLLOW) ? 'keep' : 'follow');
    if (this.has(O_CREAT) && found.wantsFolder) fail('EISDIR');
    if (this.has(O_CREAT) && found.inode === undefined)
      return this.tree.create({ folder: found.folder, name: found.name }, 'file', mode);

    const inode = existing(found);
    const writes = this.has(O_WRONLY | O_RDWR | O_TRUNC);
    if (mustBeNew) fail('EEXIST');
    if (this.has(O_DIRECTORY) && inode.kind !== 'folder') fail('ENOTDIR');
    if (inode.kind === 'link') fail('ELOOP');
    if (inode.kind === 'folder' && (writes || this.has(O_CREAT))) fail('EISDIR');
    inode.demand((writes ? rights.write : 0) | (this.has(O_WRONLY) ? 0 : rights.read));
    if (this.has(O_TRUNC) && inode.kind === 'file') this.tree.truncate(inode, 0);
    return inode;
  }
}
