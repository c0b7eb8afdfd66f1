/**
 * A folder of the computer. Each call goes to the disk at once and blocks, so other programs see its effect. Paths are
 * relative, with `/` and without `..`; '' is the folder itself. No call follows a link, and none reaches outside.
 * A byte of a name that is not UTF-8 is a single surrogate, as in `decodeEscaped`. Errors have a `code` such as ENOENT.
 */
export interface DirectFolder {
  /** Undefined if nothing exists at the path. Only this call leaves it to the caller that no link is on the way. */
  stat(path: string): DirectEntry | undefined;
  list(path: string): readonly string[];
  /** The file must exist, and is not emptied. */
  open(path: string, mode: 'read' | 'write' | 'update' | 'append' | 'read-write' | 'read-append'): DirectFile;
  /** True if this process has the file with that identity open. */
  isOpen(identity: string): boolean;
  /** The computer's umask does not apply to the mode. */
  createFile(path: string, mode: number): void;
  createFolder(path: string, mode: number): void;
  createHardLink(path: string, existing: string): void;
  /** In the target, `mountPath` stands for the computer's path of this folder. Without it, the target stays as it is. */
  createLink(path: string, target: string, mountPath?: string): void;
  /** With `/`, and with `mountPath` as in createLink. */
  linkTarget(path: string, mountPath?: string): string;
  /** A part for the name of a temporary file, which no other process uses. */
  uniqueName(): string;
  /** Removes a file, a link or an empty folder. */
  remove(path: string): void;
  /** Replaces what is at the new path in one step. Fails with EXDEV if `toFolder` is on another disk. */
  rename(from: string, to: string, toFolder: DirectFolder): void;
  /** The computer's path for a rename from another DirectFolder. */
  renameTarget(path: string): string;
  setMode(path: string, mode: number): void;
  setModified(path: string, modifiedAtMs: number): void;
  /** Only a folder whose owners the lab keeps has this. An id that is left out stays. */
  setOwner?(path: string, owner: Pick<DirectEntry, 'uid' | 'gid'>): void;
  /** The computer's own path. */
  computerPath(path: string): string;
}

/** A folder or a single file that the user has given to a container. */
export interface MachineFolder {
  /** For a single file, the folder that contains it. */
  readonly folder: DirectFolder;
  /** The name of the single file. */
  readonly onlyFile: string | undefined;
  /** False on Windows, which has neither permission bits nor links to a path such as /app. */
  readonly isPosix: boolean;
  /** What is free on its disk. Infinity if the system does not tell. */
  freeBytes(): number;
}

/** An open file. It stays the same file after a rename or a removal. */
export interface DirectFile {
  stat(): DirectEntry;
  /** Gives fewer bytes only at the end of the file. */
  read(position: number, bytesMax: number): Uint8Array;
  /** A file that is open for appending takes no position. It writes at the end, also while another process does. */
  write(position: number | undefined, bytes: Uint8Array): void;
  truncate(lengthBytes: number): void;
  close(): void;
}

/** What is at a path of a DirectFolder. `other` is a socket, a pipe or a device. */
export interface DirectEntry {
  readonly kind: 'file' | 'folder' | 'link' | 'other';
  /** Only meaningful for `other`: its letter in `ls -l`. */
  readonly otherType?: 'p' | 's' | 'b' | 'c';
  readonly sizeBytes: number;
  readonly modifiedAtMs: number;
  /** The permission bits. Where the system has none for running a file, a script has them. */
  readonly mode: number;
  /** The same for all names of one file. */
  readonly identity: string;
  /** Like `identity`, but a file that is created after this one's removal does not get it. */
  readonly lastingIdentity: string;
  /** Changes when the file does. */
  readonly version: string;
  readonly linkCount: number;
  /** The computer's user and group, only to compare them. */
  readonly owner: string;
  /** The ids of `setOwner`. */
  readonly uid?: number | undefined;
  readonly gid?: number | undefined;
}
