import { posix } from 'node:path';
import { type Disposable, encodeText, serverText } from '../../../base/index.ts';
import type { FileFacts } from '../machine.ts';

const fileBytesMax = 5 * 1024 * 1024;
const subjectLettersMax = 100;

/** One commit of a repository. */
export interface Commit extends Disposable {
  readonly revision: string;
  readonly subject: string;
  readonly files: CommitFiles;
}

/** The files on servers that a kustomization names. Both functions reject if a server can't or may not be called. */
export interface RemoteFiles {
  /** `problem`: the server has answered, but not with a file. */
  readFile(url: string): Promise<{ readonly bytes: Uint8Array } | { readonly problem: string }>;
  openCommit(repositoryUrl: string, ref: string, timeoutMs?: number): Promise<CommitFiles>;
}

/** The first line of a commit's message, cut to a length that fits a status. */
export function subjectOf(message: string): string {
  return (message.split('\n')[0] ?? '').slice(0, subjectLettersMax);
}

/** A file, a link or a submodule of a commit. */
export interface FileEntry {
  /** Its path from the top of the repository. */
  readonly name: string;
  readonly mode: string;
  readonly hash: string;
  /** 0 if it is not known before the file is read. */
  readonly sizeBytes: number;
}

/**
 * The files of one commit. `/` is the top of the repository, so no path leads out of it. Links are not followed, and
 * nothing is read from the disk's own files.
 */
export class CommitFiles {
  readonly join = posix.join;
  readonly isAbsolute = posix.isAbsolute;
  private readonly entries = new Map<string, FileEntry>();
  private readonly folders = new Set(['/']);
  private readonly replaced = new Map<string, string>();
  private readonly readObject: (hash: string) => Promise<Uint8Array>;

  constructor(entries: readonly FileEntry[], readObject: (hash: string) => Promise<Uint8Array>) {
    this.readObject = readObject;
    for (const entry of entries) {
      const path = `/${entry.name}`;
      this.entries.set(path, entry);
      for (let up = posix.dirname(path); !this.folders.has(up); up = posix.dirname(up)) this.folders.add(up);
    }
  }

  resolve(...parts: readonly string[]): string {
    return posix.resolve('/', ...parts);
  }

  /** The paths of all files in a folder and in its folders, relative to it. */
  below(folder: string): readonly string[] {
    const start = posix.join(folder, '/');
    return [...this.entries.keys()].filter((path) => path.startsWith(start)).map((path) => path.slice(start.length));
  }

  async stat(path: string): Promise<FileFacts | undefined> {
    const entry = this.entries.get(this.resolve(path));
    const isFolder = this.folders.has(this.resolve(path));
    return entry || isFolder ? { isFolder, sizeBytes: entry?.sizeBytes ?? 0, mode: 0o644, modifiedMs: 0 } : undefined;
  }

  async realPath(path: string): Promise<string> {
    if ((await this.stat(path)) === undefined) throw new Error(`lstat ${path}: no such file or directory`);
    return this.resolve(path);
  }

  async read(path: string): Promise<Uint8Array> {
    const full = this.resolve(path);
    const [entry, text] = [this.entries.get(full), this.replaced.get(full)];
    if (text !== undefined) return encodeText(text);
    if (entry === undefined) throw new Error(`open ${full}: no such file or directory`);
    if (!entry.mode.startsWith('100'))
      throw new Error(
        serverText('{0} is a link or a submodule. The lab follows neither: commit the files themselves.', full),
      );
    const content = entry.sizeBytes > fileBytesMax ? undefined : await this.readObject(entry.hash);
    if (content === undefined || content.length > fileBytesMax)
      throw new Error(`${full} is larger than ${fileBytesMax >> 20} MiB.`);
    return content;
  }

  /** Gives a file another content, in memory. */
  replace(path: string, text: string): void {
    this.replaced.set(path, text);
  }
}
