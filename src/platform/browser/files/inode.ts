import { FileContent } from './file-content.ts';
import { fail } from './file-error.ts';

/** The only device is /dev/null. */
export type InodeKind = 'file' | 'folder' | 'link' | 'device';

/** A name in a folder. */
export interface Place {
  readonly folder: Inode;
  readonly name: string;
}

/** The bits of a mode that `demand` checks. */
export const rights = { read: 4, write: 2, search: 1 } as const;

let inodeCount = 0;

/** A file, folder or symbolic link, apart from its names. Change it only through its FileTree. */
export class Inode {
  readonly number = ++inodeCount;
  readonly kind: InodeKind;
  readonly content = new FileContent();
  readonly children = new Map<string, Inode>();
  /** Where a symbolic link points. */
  readonly target: string;
  /** A file has one place for each hard link, and none if it was deleted while open. */
  places: readonly Place[] = [];
  openCount = 0;
  /** The rights, without the bits of the kind. */
  mode: number;
  accessedAtMs: number;
  modifiedAtMs: number;
  changedAtMs: number;
  createdAtMs: number;
  /** True if the folder can't be removed or renamed, like a mount point. */
  isPinned = false;
  /** A name in this folder that is never stored, so that it is gone after a reload. */
  unstoredName: string | undefined;

  constructor(kind: InodeKind, mode: number, nowMs: number, target = '') {
    this.kind = kind;
    this.mode = mode;
    this.target = target;
    this.accessedAtMs = nowMs;
    this.modifiedAtMs = nowMs;
    this.changedAtMs = nowMs;
    this.createdAtMs = nowMs;
  }

  /** The folder of its first name. The root has none. */
  get parent(): Inode | undefined {
    return this.places[0]?.folder;
  }

  /** Throws EACCES unless the mode gives all these rights. The tab has one user, who owns everything and is not root. */
  demand(wanted: number): void {
    if (((this.mode >> 6) & wanted) !== wanted) fail('EACCES');
  }
}

/** The absolute path of a place, without links. Returns / for none. */
export function pathOfPlace(place: Place | undefined): string {
  let path = '';
  for (let at = place; at !== undefined; at = at.folder.places[0]) path = `/${at.name}${path}`;
  return path || '/';
}
