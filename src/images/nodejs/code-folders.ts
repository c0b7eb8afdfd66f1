import { decodeText, serverText } from '../../base/index.ts';
import type { Processes, ProgramFile, ProgramFolder } from '../../platform/index.ts';
import {
  contentStamp,
  fileBytes,
  type FileNode,
  type FileSystem,
  folderName,
  joinPath,
} from '../../linux/kernel/index.ts';
import type { Work } from '../../linux/lib/index.ts';

/** How many bytes of code a container may have for its Node.js programs. */
const codeBytesMax = 256 * 1024 * 1024;
/** How many folders stay on the disk after their last program has ended. */
const unusedFoldersMax = 4;

/** The modules of a container. Containers with the same key have the same modules. */
export interface Code {
  readonly key: string;
  readonly files: readonly ProgramFile[];
}

interface Copy {
  readonly folder: Promise<ProgramFolder>;
  /** Resolves when all files are in the folder. */
  readonly filled: Promise<void>;
  /** For each program that uses it, the id of its container. */
  readonly users: string[];
}

/** One program's use of a copy. */
export interface CodeFolder extends Omit<Copy, 'users'> {
  /** Adds a file, unless another container uses the copy too. No later program gets this copy then. */
  add(path: string, bytes: Uint8Array): Promise<void>;
  /** The same copy for one more program of the container. */
  share(): CodeFolder;
  /** Call it once, when the program has ended. */
  release(): void;
}

/**
 * Copies of containers' modules on the machine's disk, because Node.js looks for modules without `fs`. Programs only
 * read them. So replicas, restarts and probes share one copy.
 */
export class CodeFolders {
  /** By key. The one that was used last is at the end. */
  private readonly copies = new Map<string, Copy>();
  private readonly makeFolder: () => Promise<ProgramFolder>;

  constructor(processes: Processes, parent: string) {
    this.makeFolder = () => processes.makeFolder(parent);
  }

  /** Finds or starts the copy. */
  take(code: Code, containerId: string): CodeFolder {
    const copy = this.copies.get(code.key) ?? this.copy(code);
    this.copies.delete(code.key);
    this.copies.set(code.key, copy);
    return this.use(code.key, copy, containerId);
  }

  private use(key: string, copy: Copy, containerId: string): CodeFolder {
    copy.users.push(containerId);
    const release = () => {
      copy.users.splice(copy.users.indexOf(containerId), 1);
      if (copy.users.length === 0 && this.copies.get(key) !== copy) void this.remove(key, copy);
      const unused = [...this.copies].filter(([, { users }]) => users.length === 0);
      for (const old of unused.slice(0, -unusedFoldersMax)) void this.remove(...old);
    };
    const add = async (path: string, bytes: Uint8Array) => {
      if (copy.users.some((user) => user !== containerId)) return;
      if (this.copies.get(key) === copy) this.copies.delete(key);
      await (await copy.folder).fill([
        { kind: 'folder', path: folderName(path) },
        { kind: 'file', path, bytes },
      ]);
    };
    return { folder: copy.folder, filled: copy.filled, add, share: () => this.use(key, copy, containerId), release };
  }

  private copy({ key, files }: Code): Copy {
    const folder = this.makeFolder();
    const copy = { folder, filled: folder.then((made) => made.fill(files)), users: [] };
    copy.filled.catch(() => this.remove(key, copy)); // the next start tries again
    return copy;
  }

  private async remove(key: string, copy: Copy): Promise<void> {
    if (this.copies.get(key) === copy) this.copies.delete(key);
    const [folder] = await Promise.allSettled([copy.folder, copy.filled]);
    if (folder.status === 'fulfilled') await folder.value.remove();
  }
}

/** Finds the files of a container that Node.js can load, and the links to them. Throws if they are too large. */
export function* findCode(container: FileSystem): Work<Code> {
  const found = new Map<string, ProgramFile>();
  const stamps: string[] = [];
  const add = (file: ProgramFile) => {
    const parent = folderName(file.path);
    if (parent !== '/' && !found.has(parent)) add({ kind: 'folder', path: parent });
    found.set(file.path, file);
  };
  const links: string[] = [];
  const folders = ['/'];
  let totalBytes = 0;
  let seen = 0;
  for (const folder of folders) {
    if (tryResolve(container, folder) !== folder) continue; // removed during a pause
    for (const [name, node] of container.children(folder)) {
      if (++seen % 256 === 0) yield;
      const path = joinPath(folder, name);
      if (node.kind === 'link') links.push(path);
      else if (node.kind === 'folder' && path !== '/proc' && name !== '.git') folders.push(path);
      else if (node.kind === 'file' && isCode(name, node)) {
        const bytes = fileBytes(node);
        totalBytes += bytes.length;
        if (totalBytes > codeBytesMax)
          throw new Error(
            serverText("the container has more than {0} MiB of code, the lab's limit", codeBytesMax / 1024 ** 2),
          );
        add({ kind: 'file', path, bytes });
        stamps.push(path, contentStamp(node));
      }
    }
  }
  for (const path of links) {
    if (++seen % 64 === 0) yield;
    const target = found.get(tryResolve(container, path) ?? '');
    if (target === undefined) continue;
    add({ kind: 'link', path, target: target.path, isFolder: target.kind === 'folder' });
    stamps.push(path, target.path);
  }
  return { key: stamps.join('\0'), files: [...found.values()] };
}

function isCode(name: string, node: FileNode): boolean {
  if (name.includes('.')) return /\.(?:[cm]?[jt]s|[jt]sx|json)$/.test(name) && !/\.d\.[cm]?ts$/.test(name);
  const bytes = fileBytes(node);
  return bytes[0] === 0x23 && /^#! ?\/.*node/.test(decodeText(bytes.subarray(0, 64)));
}

function tryResolve(container: FileSystem, path: string): string | undefined {
  try {
    return container.find(path)?.path;
  } catch {
    return undefined; // the links form a circle
  }
}
