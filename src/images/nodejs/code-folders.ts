import { decodeText, encodeText, serverText } from '../../base/index.ts';
import { type Processes, type ProgramFile, type ProgramFolder, sha256 } from '../../platform/index.ts';
import {
  contentStamp,
  fileBytes,
  type FileNode,
  type FileSystem,
  folderName,
  joinPath,
  mayReadFile,
  maySearch,
  rootUser,
  unlessFileError,
} from '../../linux/kernel/index.ts';
import type { Work } from '../../linux/lib/index.ts';

/** How many bytes of code a container may have for its Node.js programs. */
const codeBytesMax = 256 * 1024 * 1024;
/** How many folders stay on the disk after their last program has ended. */
const unusedFoldersMax = 4;
/** The search for code pauses after a file of this size. */
const largeFileBytes = 64 * 1024;

/** The modules of a container. Containers with the same key have the same modules. */
export interface Code {
  readonly key: string;
  readonly files: readonly ProgramFile[];
  /** By path. Two files or folders with the same stamp are equal. A link has none. */
  readonly stamps: Stamps;
}

type Stamps = ReadonlyMap<string, string | undefined>;

const folderStamp = 'folder';
/** The stamps of the files of images, which never change. */
const digests = new WeakMap<FileNode, string>();

interface Copy {
  readonly folder: Promise<ProgramFolder>;
  /** Resolves when all files are in the folder. */
  readonly filled: Promise<void>;
  /** For each program that uses it, the id of its container. */
  readonly users: string[];
  readonly stamps: Stamps;
}

/** One program's use of a copy. */
export interface CodeFolder extends Pick<Copy, 'folder' | 'filled'> {
  /** Adds a file, unless another container uses the copy too. No later program gets this copy then. */
  add(path: string, bytes: Uint8Array): Promise<void>;
  /** The same copy for one more program of the container. */
  share(): CodeFolder;
  /** Call it once, when the program has ended. */
  release(): void;
}

/**
 * Copies of containers' modules on the machine's disk, because Node.js looks for modules without `fs`. Programs only
 * read them. So replicas, restarts and probes share one copy. A new build takes over the unused copy of an earlier one,
 * and writes only what differs.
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

  private copy(code: Code): Copy {
    const old = this.takeSimilar(code);
    const folder = old?.folder ?? this.makeFolder();
    const filled = old === undefined ? folder.then((made) => made.fill(code.files)) : update(old, code);
    const copy = { folder, filled, users: old?.users ?? [], stamps: code.stamps };
    filled.catch(() => this.remove(code.key, copy)); // the next start tries again
    return copy;
  }

  /** Takes an unused copy out of the list, if it has more in common with the code than it has to lose. */
  private takeSimilar({ stamps }: Code): Copy | undefined {
    for (const [key, copy] of [...this.copies].reverse()) {
      if (copy.users.length > 0) continue;
      const equal = [...copy.stamps].filter(([path]) => isEqualAt(path, copy.stamps, stamps));
      if (equal.length * 2 <= copy.stamps.size || hasLookalikes(copy.stamps)) continue;
      this.copies.delete(key);
      return copy;
    }
    return undefined;
  }

  private async remove(key: string, copy: Copy): Promise<void> {
    if (this.copies.get(key) === copy) this.copies.delete(key);
    const [folder] = await Promise.allSettled([copy.folder, copy.filled]);
    if (folder.status === 'fulfilled') await folder.value.remove();
  }
}

async function update(old: Copy, { files, stamps }: Code): Promise<void> {
  const [folder] = await Promise.all([old.folder, old.filled]);
  const gone = new Set([...old.stamps.keys()].filter((path) => !isEqualAt(path, old.stamps, stamps)));
  await folder.delete([...gone].filter((path) => !gone.has(folderName(path))));
  await folder.fill(files.filter(({ path }) => !isEqualAt(path, old.stamps, stamps)));
}

const isEqualAt = (path: string, one: Stamps, other: Stamps): boolean =>
  one.get(path) !== undefined && one.get(path) === other.get(path);

/** True if two paths may be one file on Windows or macOS. Deleting the one would lose the other. */
const hasLookalikes = (stamps: Stamps): boolean =>
  new Set(Array.from(stamps.keys(), (path) => path.normalize().toUpperCase())).size < stamps.size;

/** Finds the files of a container that its user's Node.js can load, and the links to them. Throws if they are too large. */
export function* findCode(files: FileSystem): Work<Code> {
  const container = files.asUser(rootUser); // `x` alone is enough to load from a folder, but not to list it
  const { user } = files;
  const found = new Map<string, ProgramFile>();
  const stamps = new Map<string, string | undefined>();
  const keyParts: string[] = [];
  const volumes = new Set<unknown>([
    container.rootVolume,
    ...Array.from(container.mounts.values(), ({ volume }) => volume),
  ]);
  const add = (file: ProgramFile, stamp?: string) => {
    const parent = folderName(file.path);
    if (parent !== '/' && !found.has(parent)) add({ kind: 'folder', path: parent }, folderStamp);
    found.set(file.path, file);
    stamps.set(file.path, stamp);
  };
  const links: string[] = [];
  const folders = ['/'];
  let totalBytes = 0;
  let seen = 0;
  for (const folder of folders) {
    if (tryResolve(container, folder) !== folder) continue; // removed during a pause
    for (const [name, node] of unlessFileError(() => [...container.children(folder)]) ?? []) {
      if (++seen % 256 === 0) yield;
      const path = joinPath(folder, name);
      if (node.kind === 'link') links.push(path);
      else if (node.kind === 'folder' && path !== '/proc' && name !== '.git' && maySearch(user, node))
        folders.push(path);
      else if (node.kind === 'file' && isCode(name, node) && mayReadFile(user, node)) {
        const file = toProgramFile(path, node);
        const sizeBytes = node.readAt === undefined ? file.bytes.length : node.lengthBytes;
        totalBytes += sizeBytes;
        if (totalBytes > codeBytesMax)
          throw new Error(
            serverText("the container has more than {0} MiB of code, the lab's limit", codeBytesMax / 1024 ** 2),
          );
        const mayChange = volumes.has(node.owner) || node.generate !== undefined || node.readAt !== undefined;
        const stamp = mayChange ? contentStamp(node) : digestOf(node);
        add(file, stamp);
        keyParts.push(path, stamp);
        if (sizeBytes > largeFileBytes) yield;
      }
    }
  }
  for (const path of links) {
    if (++seen % 64 === 0) yield;
    const target = found.get(tryResolve(container, path) ?? '');
    if (target === undefined) continue;
    add({ kind: 'link', path, target: target.path, isFolder: target.kind === 'folder' });
    keyParts.push(path, target.path);
  }
  return { key: keyParts.join('\0'), files: [...found.values()], stamps };
}

/** A file of the computer is read only if the copy lacks it. It may be gone by then, or the user may not read it. */
function toProgramFile(path: string, node: FileNode): ProgramFile & { readonly kind: 'file' } {
  if (node.readAt === undefined) return { kind: 'file', path, bytes: fileBytes(node) };
  return {
    kind: 'file',
    path,
    get bytes() {
      return unlessFileError(() => fileBytes(node)) ?? encodeText(`throw new Error('EACCES: permission denied');`);
    },
  };
}

/** Each build unpacks its changed layers again, so only the content shows that a file is still the same. */
function digestOf(node: FileNode): string {
  const digest = digests.get(node) ?? sha256(fileBytes(node));
  digests.set(node, digest);
  return digest;
}

function isCode(name: string, node: FileNode): boolean {
  if (name.includes('.')) return /\.(?:[cm]?[jt]s|[jt]sx|json)$/.test(name) && !/\.d\.[cm]?ts$/.test(name);
  const bytes = unlessFileError(() => node.readAt?.(0, 64) ?? fileBytes(node));
  return bytes?.[0] === 0x23 && /^#! ?\/.*node/.test(decodeText(bytes.subarray(0, 64)));
}

function tryResolve(container: FileSystem, path: string): string | undefined {
  try {
    return container.find(path)?.path;
  } catch {
    return undefined; // the links form a circle
  }
}
