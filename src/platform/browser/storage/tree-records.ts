import { chunkBytes } from '../files/file-content.ts';
import type { TreeEvent } from '../files/file-tree.ts';
import type { Inode, Place } from '../files/inode.ts';
import { type InodeRecord, keys, type RecordValue } from './records.ts';

interface Stored {
  readonly id: number;
  /** How many stored names it has. A root counts as one. */
  nameCount: number;
  /** The stored names in a folder. */
  readonly entries: Set<string>;
}

/** Knows which inodes are below the stored roots, and turns their changes into changes of records. */
export class TreeRecords {
  private readonly stored = new Map<Inode, Stored>();
  private readonly set: (key: string, value: RecordValue | undefined) => void;
  private lastId: number;

  /** `set` gets a chunk without a copy, and gets it again after each change. New ids are above `lastId`. */
  constructor(lastId: number, set: (key: string, value: RecordValue | undefined) => void) {
    this.lastId = lastId;
    this.set = set;
  }

  has(inode: Inode): boolean {
    return this.stored.has(inode);
  }

  /** Registers a name that is in the store already. A root has no place. */
  adopt(inode: Inode, id: number, place?: Place): void {
    const stored = this.stored.get(inode) ?? { id, nameCount: 0, entries: new Set() };
    this.stored.set(inode, stored);
    stored.nameCount++;
    if (place !== undefined) this.stored.get(place.folder)?.entries.add(place.name);
  }

  apply(event: TreeEvent): void {
    if (event.type === 'changed') this.putInode(event.inode, event.start, event.end);
    else if (event.type === 'linked') this.addEntry(event.place, event.inode);
    else this.removeEntry(event.place, event.inode);
  }

  /** Counts one more name of an inode, and returns its id. The first name stores it with all that is below it. */
  retain(inode: Inode): number {
    const known = this.stored.get(inode);
    const id = known?.id ?? ++this.lastId;
    this.adopt(inode, id);
    if (known !== undefined) return id;

    this.putInode(inode, 0, inode.content.sizeBytes);
    for (const [name, child] of inode.children) this.addEntry({ folder: inode, name }, child);
    return id;
  }

  /** Stores a name, if its folder is stored and does not have it yet. */
  addEntry({ folder, name }: Place, inode: Inode): void {
    const stored = this.stored.get(folder);
    if (stored === undefined || name === folder.unstoredName || stored.entries.has(name)) return;
    stored.entries.add(name);
    this.set(keys.entry(stored.id, name), this.retain(inode));
  }

  private removeEntry({ folder, name }: Place, inode: Inode): void {
    const parent = this.stored.get(folder);
    if (parent === undefined || !parent.entries.delete(name)) return;
    this.set(keys.entry(parent.id, name), undefined);

    const stored = this.stored.get(inode);
    if (stored === undefined || --stored.nameCount > 0) return;
    for (const [childName, child] of inode.children) this.removeEntry({ folder: inode, name: childName }, child);
    for (const index of inode.content.chunks.keys()) this.set(keys.chunk(stored.id, index), undefined);
    this.set(keys.inode(stored.id), undefined);
    this.stored.delete(inode);
  }

  private putInode(inode: Inode, start: number, end: number): void {
    const id = this.stored.get(inode)?.id;
    if (id === undefined) return;
    this.set(keys.inode(id), recordOf(inode));
    if (start === end) return;
    for (let index = Math.floor(start / chunkBytes); index * chunkBytes < end; index++)
      this.set(keys.chunk(id, index), inode.content.chunks[index]);
  }
}

function recordOf({ kind, mode, content, target, accessedAtMs, modifiedAtMs, createdAtMs }: Inode): InodeRecord {
  return { kind, mode, sizeBytes: content.sizeBytes, target, accessedAtMs, modifiedAtMs, createdAtMs };
}
