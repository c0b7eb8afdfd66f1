import { constants } from './constants.ts';
import type { Inode, InodeKind } from './inode.ts';
import { ownerId } from './owner.ts';

const kindBits = {
  file: constants.S_IFREG,
  folder: constants.S_IFDIR,
  link: constants.S_IFLNK,
  device: constants.S_IFCHR,
};

/** The size of a block in `stat` and `statfs`. */
export const blockBytes = 4096;

class KindTests {
  readonly #kind: InodeKind;

  constructor(kind: InodeKind) {
    this.#kind = kind;
  }

  isFile(): boolean {
    return this.#kind === 'file';
  }

  isDirectory(): boolean {
    return this.#kind === 'folder';
  }

  isSymbolicLink(): boolean {
    return this.#kind === 'link';
  }

  isCharacterDevice(): boolean {
    return this.#kind === 'device';
  }

  isBlockDevice(): boolean {
    return false;
  }

  isFIFO(): boolean {
    return false;
  }

  isSocket(): boolean {
    return false;
  }
}

/** An entry of `readdir` with `withFileTypes`. */
export class Dirent extends KindTests {
  readonly name: string | Buffer;
  readonly parentPath: string;

  constructor(kind: InodeKind, name: string | Buffer, parentPath: string) {
    super(kind);
    this.name = name;
    this.parentPath = parentPath;
  }
}

/** The result of `stat`, with the fields of Node.js' Stats or BigIntStats. A folder's link count is always 2. */
export class Stats extends KindTests {
  constructor(inode: Inode, isBig: boolean) {
    super(inode.kind);
    const fields = this as Record<string, unknown>;
    const isFolder = inode.kind === 'folder';
    const size = isFolder
      ? blockBytes
      : inode.kind === 'link'
        ? Buffer.byteLength(inode.target)
        : inode.content.sizeBytes;
    const numbers = {
      dev: 1,
      mode: kindBits[inode.kind] | inode.mode,
      nlink: isFolder ? 2 : inode.places.length,
      uid: ownerId,
      gid: ownerId,
      rdev: 0,
      blksize: blockBytes,
      ino: inode.number,
      size,
      blocks: Math.ceil(size / blockBytes) * (blockBytes / 512),
    };
    for (const [name, value] of Object.entries(numbers)) fields[name] = isBig ? BigInt(value) : value;

    const times = {
      atime: inode.accessedAtMs,
      mtime: inode.modifiedAtMs,
      ctime: inode.changedAtMs,
      birthtime: inode.createdAtMs,
    };
    for (const [name, timeMs] of Object.entries(times)) {
      const wholeMs = Math.floor(timeMs);
      fields[name] = new Date(isBig ? wholeMs : Math.round(timeMs));
      fields[`${name}Ms`] = isBig ? BigInt(wholeMs) : timeMs;
      if (isBig) fields[`${name}Ns`] = BigInt(wholeMs) * 1_000_000n + BigInt(Math.round((timeMs - wholeMs) * 1e6));
    }
  }
}
