/**
 * A folder of the computer. Each call goes to the disk at once and blocks, so other programs see its effect. Paths are
 * relative, with `/` and without `..`; '' is the folder itself. No call follows a link, and none reaches outside.
 * Errors have a `code` such as ENOENT.
 */
export interface DirectFolder {
  /** Undefined if nothing exists at the path. Only this call leaves it to the caller that no link is on the way. */
  stat(path: string): DirectEntry | undefined;
  list(path: string): readonly string[];
  /** Gives fewer bytes only at the end of the file. */
  read(path: string, position: number, bytesMax: number): Uint8Array;
  /** The file must exist. */
  write(path: string, position: number, bytes: Uint8Array): void;
  /** Writes at the end, also while another process does. */
  append(path: string, bytes: Uint8Array): void;
  truncate(path: string, lengthBytes: number): void;
  createFile(path: string, mode: number): void;
  createFolder(path: string, mode: number): void;
  /** The target is relative, with `/`. */
  createLink(path: string, target: string): void;
  /** With `/`. It is relative if the link leads to a place inside the folder. */
  linkTarget(path: string): string;
  /** Removes a file, a link or an empty folder. */
  remove(path: string): void;
  /** Replaces what is at the new path in one step. */
  rename(from: string, to: string): void;
  setMode(path: string, mode: number): void;
  setModified(path: string, modifiedAtMs: number): void;
  /** The computer's own path. */
  computerPath(path: string): string;
}

/** What is at a path of a DirectFolder. `other` is a socket, a pipe or a device. */
export interface DirectEntry {
  readonly kind: 'file' | 'folder' | 'link' | 'other';
  readonly sizeBytes: number;
  readonly modifiedAtMs: number;
  /** The permission bits. Where the system has none for running a file, a script has them. */
  readonly mode: number;
  /** The same for all names of one file. */
  readonly identity: string;
}
