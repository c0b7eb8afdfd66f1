import { Emitter } from '../../../base/index.ts';
import { fail } from './file-error.ts';
import { Inode, type InodeKind, type Place, rights } from './inode.ts';

/** What a name counts against the size limit, so that empty files can't fill the tab either. */
export const nameBytes = 1024;

/** `freeBytes` takes all smaller files to be this long. */
const largeFileBytes = 1024 * 1024;

/** The rights that a new file or folder does not get. */
export const umask = 0o022;

/** One step of a change. A rename is `linked` at the new place, and then `unlinked` at the old one. */
export type TreeEvent =
  | { readonly type: 'linked' | 'unlinked'; readonly inode: Inode; readonly place: Place }
  /** The bytes from `start` to before `end` have changed or are gone. The range is empty for a new mode or time. */
  | { readonly type: 'changed'; readonly inode: Inode; readonly start: number; readonly end: number };

/** What is set by `FileTree.update`. */
export type InodeFacts = Partial<Pick<Inode, 'mode' | 'accessedAtMs' | 'modifiedAtMs' | 'createdAtMs'>>;

/** Owns the inodes of a file system. It counts their bytes and reports each change. Its callers check paths and rights. */
export class FileTree {
  private readonly events = new Emitter<TreeEvent>();
  private lastTimeMs = 0;
  private readonly largeFiles = new Set<Inode>();
  /** Fires in the middle of a call, so a listener must not use the file system. */
  readonly onEvent = this.events.event;
  readonly root = new Inode('folder', 0o755, this.nowMs());
  bytesMax: number;
  usedBytes = 0;
  /** Resolves when the changes so far to an inode are durable. The storage replaces it. */
  sync: (inode: Inode) => Promise<void> = () => Promise.resolve();
  /** True while the browser's quota refuses the changes. The storage sets it. */
  isQuotaFull = false;

  constructor(bytesMax: number) {
    this.bytesMax = bytesMax;
  }

  /** Creates an inode at a free place. */
  create(place: Place, kind: InodeKind, mode: number, target = ''): Inode {
    place.folder.demand(rights.write);
    this.demandRoom(nameBytes + target.length);
    const inode = new Inode(kind, kind === 'link' ? 0o777 : mode & 0o7777 & ~umask, this.nowMs(), target);
    this.link(place, inode);
    return inode;
  }

  /** Gives an inode one more name, at a free place. */
  link(place: Place, inode: Inode): void {
    this.usedBytes += nameBytes + (isUsed(inode) ? 0 : bytesOf(inode));
    place.folder.children.set(place.name, inode);
    inode.places = [...inode.places, place];
    this.events.fire({ type: 'linked', inode, place });
    this.touch(place.folder, 0, 0);
  }

  /** Removes a name, if it exists. A folder must be empty, or have got another name. */
  unlink(place: Place): void {
    const inode = place.folder.children.get(place.name);
    if (inode === undefined) return;
    place.folder.children.delete(place.name);
    inode.places = inode.places.filter(({ folder, name }) => folder !== place.folder || name !== place.name);
    this.usedBytes -= nameBytes + (isUsed(inode) ? 0 : bytesOf(inode));
    if (inode.places.length === 0) this.largeFiles.delete(inode);
    this.events.fire({ type: 'unlinked', inode, place });
    this.touch(place.folder, 0, 0);
  }

  /** Ends one use that was counted in `openCount`. A deleted file counts against the limit until then. */
  release(inode: Inode): void {
    inode.openCount--;
    if (!isUsed(inode)) this.usedBytes -= bytesOf(inode);
  }

  /** Writes all bytes, or none. */
  write(inode: Inode, bytes: Uint8Array, position: number): void {
    if (bytes.length === 0) return;
    const growthBytes = Math.max(0, position + bytes.length - inode.content.sizeBytes);
    this.demandGrowth(inode, growthBytes);
    inode.content.write(bytes, position);
    this.usedBytes += growthBytes;
    this.touch(inode, position, position + bytes.length);
  }

  truncate(inode: Inode, sizeBytes: number): void {
    const oldBytes = inode.content.sizeBytes;
    this.demandGrowth(inode, sizeBytes - oldBytes);
    inode.content.truncate(sizeBytes);
    this.usedBytes += sizeBytes - oldBytes;
    this.touch(inode, sizeBytes, Math.max(sizeBytes, oldBytes));
  }

  update(inode: Inode, facts: InodeFacts): void {
    Object.assign(inode, facts, { changedAtMs: this.nowMs() });
    this.events.fire({ type: 'changed', inode, start: 0, end: 0 });
  }

  /** Throws ENOSPC if so many more bytes would pass the limit. */
  demandRoom(bytes: number): void {
    if (bytes > 0 && this.usedBytes + bytes > this.bytesMax) fail('ENOSPC');
  }

  /** By how much any one file can still grow and be stored. */
  freeBytes(): number {
    if (this.isQuotaFull) return 0;
    const largestBytes = Math.max(largeFileBytes, ...Array.from(this.largeFiles, ({ content }) => content.sizeBytes));
    return Math.max(0, Math.floor((this.bytesMax - this.usedBytes - largestBytes) / 2));
  }

  /** Runs a function without the limit, and raises the limit by what it has added. So it takes nobody's room. */
  addBeyondLimit(add: () => void): void {
    const roomBytes = this.bytesMax - this.usedBytes;
    this.bytesMax = Number.POSITIVE_INFINITY;
    try {
      add();
    } finally {
      this.bytesMax = this.usedBytes + roomBytes;
    }
  }

  /** A file must leave as much room as it takes. So after `yes > file`, the labs and the editor can still write. */
  private demandGrowth(inode: Inode, growthBytes: number): void {
    const newBytes = inode.content.sizeBytes + growthBytes;
    if (growthBytes > 0) this.demandRoom(growthBytes + newBytes);
  }

  private touch(inode: Inode, start: number, end: number): void {
    inode.modifiedAtMs = this.nowMs();
    inode.changedAtMs = inode.modifiedAtMs;
    if (inode.content.sizeBytes > largeFileBytes && inode.places.length > 0) this.largeFiles.add(inode);
    this.events.fire({ type: 'changed', inode, start, end });
  }

  /** No two changes get the same time, because callers detect a change by it. A browser's clock is coarse. */
  private nowMs(): number {
    const nowMs = Date.now();
    const wasSetBack = this.lastTimeMs - nowMs > 1000;
    this.lastTimeMs = nowMs > this.lastTimeMs || wasSetBack ? nowMs : this.lastTimeMs + 1 / 512;
    return this.lastTimeMs;
  }
}

const isUsed = (inode: Inode): boolean => inode.places.length > 0 || inode.openCount > 0;

const bytesOf = (inode: Inode): number => inode.content.sizeBytes + inode.target.length;
