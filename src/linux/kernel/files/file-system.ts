import { isDiskFull } from '../../../platform/index.ts';
import type { User } from '../process/capabilities.ts';
import { describeRefusal, type FileRefusal } from './file-refusal.ts';
import { checkRemoval, checkRights, giveTo, mayChangeOwner, mayRead, mayWrite, owns } from './file-rights.ts';
import { baseName, folderName, isDotName, joinPath, withoutEndSlashes } from './path.ts';
import {
  type FileNode,
  type FileSystemNode,
  type FolderNode,
  FileError,
  createFileNode,
  createFolderNode,
  fileBytes,
  linkBytes,
  type OpenMode,
  setOwner,
  specialFileError,
  unlessFileError,
} from './inodes.ts';
import { may, rootUser } from '../process/user.ts';
import type { Volume } from './volume.ts';
import { lastStep, type MountPoint, pathLengthMax, type Step, walk, walkTo } from './walk-path.ts';

/** The node at a path. */
export interface Found {
  readonly node: FileSystemNode;
  /** The path after resolving links, `.` and `..`. */
  readonly path: string;
  readonly volume: Volume;
  readonly readOnly: boolean;
}

/** An open file. The caller keeps track of the position. */
export interface OpenedFile {
  readonly node: FileNode;
  readonly volume: Volume;
}

/** What has happened at a path. hidden: it is missing, but the image has it. */
export type FileAccess = 'found' | 'missing' | 'hidden' | 'opened' | 'listed' | 'created' | 'removed' | 'refused';

/** The longest name of a file, in characters. Linux: NAME_MAX. */
const nameLengthMax = 255;

let temporaryCount = 0;

/**
 * The files that a container sees: its own layer, the image below it, and mounts. All paths are absolute. Throws
 * FileError.
 */
export class FileSystem {
  readonly rootVolume: Volume;
  readonly mounts: ReadonlyMap<string, MountPoint>;
  /** Who reads and writes. Set it after the container's own folders were made. */
  user: User = rootUser;
  /** Gives some folders a second path. It applies to the paths of callers, not to the targets of links. */
  mapPath: ((path: string) => string) | undefined;
  /** Called for each lookup, so it must be cheap. */
  onAccess: ((access: FileAccess, path: string) => void) | undefined;
  onRefusal: ((refusal: FileRefusal) => void) | undefined;
  /** The folders for which `startOf` has made an exception. */
  hiddenWorkingFolders: Set<string> | undefined;
  private readonly nowMs: () => number;

  constructor(root: Volume, mounts: ReadonlyMap<string, MountPoint> = new Map(), nowMs = () => 0) {
    this.rootVolume = root;
    this.mounts = mounts;
    this.nowMs = nowMs;
  }

  /** The same files with the rights of another user. */
  asUser(user: User): FileSystem {
    return Object.assign(new FileSystem(this.rootVolume, this.mounts, this.nowMs), {
      user,
      mapPath: this.mapPath,
      onAccess: this.onAccess,
      onRefusal: this.onRefusal,
    });
  }

  /** True if a folder on the way to a path lacks `x` for the user. It reports no access. */
  isHidden(path: string): boolean {
    if (may(this.user, 'DAC_OVERRIDE')) return false;
    const unobserved = Object.create(this, { onAccess: {}, onRefusal: {}, mapPath: {} }) as FileSystem;
    try {
      walk(unobserved, path, true);
      return false;
    } catch (error) {
      return error instanceof FileError && error.code === 'EACCES';
    }
  }

  /**
   * What to put before a relative path. A user who can't reach the working folder, such as /root/app, may still use what
   * is in it. The result then ends with `/.`, and paths that begin with it skip the rights of the folders above.
   */
  startOf(workingFolder: string): string {
    if (!this.isHidden(workingFolder)) return workingFolder;
    (this.hiddenWorkingFolders ??= new Set()).add(workingFolder);
    return `${workingFolder}/.`;
  }

  /** Returns the node at a path, or undefined if it does not exist. `follow` says if a link at the end is followed. */
  find(path: string, follow = true): Found | undefined {
    const steps = walk(this, path, follow);
    return steps === undefined ? undefined : toFound(steps);
  }

  /** Like find, but throws ENOENT if the path does not exist. */
  get(path: string, follow = true): Found {
    return toFound(walkTo(this, path, follow));
  }

  readFile(path: string): Uint8Array {
    const found = this.get(path);
    const { node } = found;
    if (node.kind === 'folder') throw new FileError('EISDIR');
    if (node.kind === 'device' && node.device === 'special') throw specialFileError();
    this.checkUse('read', found);
    this.onAccess?.('opened', found.path);
    if (node.kind === 'file') node.onRead?.();
    return node.kind === 'file' ? fileBytes(node) : new Uint8Array(0);
  }

  /** The names in a folder, sorted by their bytes. */
  list(path: string): readonly string[] {
    const folder = lastStep(walkTo(this, path, true));
    const { node, path: realPath, mounts } = folder;
    if (node.kind !== 'folder') throw new FileError('ENOTDIR');
    this.checkUse('read', folder);
    this.onAccess?.('listed', realPath);
    const names = new Set(node.entries.keys());
    const below = realPath === '/' ? '/' : `${realPath}/`;
    for (const path of mounts.keys()) {
      if (path.startsWith(below) && !path.includes('/', below.length)) names.add(path.slice(below.length));
    }
    return [...names].sort();
  }

  /** The names in a folder with their nodes, sorted. Links among them are not followed. */
  *children(path: string): Iterable<readonly [string, FileSystemNode]> {
    const { node, path: realPath, mounts } = lastStep(walkTo(this, path, true));
    for (const name of this.list(path)) {
      const child = mounts.get(joinPath(realPath, name))?.node ?? (node as FolderNode).entries.get(name);
      if (child !== undefined) yield [name, child];
    }
  }

  /** Throws unless the user may read (4), write (2) and run (1) a file, like access(2). */
  checkAccess(path: string, access: number): void {
    const found = this.get(path);
    const { node } = found;
    const operation = (access & mayWrite) !== 0 ? 'write' : (access & mayRead) !== 0 ? 'read' : 'execute';
    this.attempt(operation, found.path, found, () => {
      if ((access & mayWrite) !== 0 && found.readOnly && node.kind !== 'device') throw new FileError('EROFS');
      if ((access & 1) !== 0 && node.kind === 'file' && (node.mode & 0o111) === 0) throw new FileError('EACCES');
      checkRights(this.user, found, access);
    });
  }

  /** Opens a file for reading or writing. Creates it if options.create is true. */
  open(
    path: string,
    options: {
      readonly write: boolean;
      readonly create?: boolean;
      /** Throws EEXIST if a program of the computer creates the file in the same moment. */
      readonly isExclusive?: boolean;
      readonly truncate?: boolean;
      readonly mode?: number | undefined;
    },
  ): Found | OpenedFile {
    let steps = walk(this, path, true);
    if (steps === undefined) {
      if (options.create !== true) throw new FileError('ENOENT');
      if (path.endsWith('/')) throw new FileError('EISDIR');
      try {
        steps = this.create(path, (volume, folder) =>
          giveTo(this.user, createFileNode(volume, new Uint8Array(0), options.mode ?? 0o644, this.nowMs()), folder),
        );
      } catch (error) {
        const hasLostRace = error instanceof FileError && error.code === 'EEXIST';
        if (!hasLostRace || options.isExclusive === true) throw error;
        return this.open(path, { ...options, create: false });
      }
    } else this.checkUse(options.write ? 'write' : 'read', lastStep(steps));
    const last = lastStep(steps);
    this.onAccess?.('opened', last.path);
    if (last.node.kind !== 'file' || !options.write) {
      if (options.write && last.node.kind === 'folder') throw new FileError('EISDIR');
      return toFound(steps);
    }
    const file = ownLast(steps) as FileNode;
    if (options.truncate === true) last.volume.truncate(file, 0, this.nowMs());
    return { node: file, volume: last.volume };
  }

  /**
   * Like open, but the node stays this file after a rename or a removal, and can be written even if `createMode` is
   * read-only. The caller must call its `close`.
   */
  hold(path: string, use: OpenMode, createMode = 0o644): Found | OpenedFile {
    const write = use !== 'read';
    const locksOut = write && (createMode & 0o600) !== 0o600 && this.find(path) === undefined;
    const opened = this.open(path, { write, create: write, truncate: use === 'write', mode: createMode | 0o600 });
    if (opened.node.kind !== 'file') return opened;
    const node = opened.node.hold?.(use) ?? opened.node;
    if (locksOut) unlessFileError(() => this.changeMode(path, createMode)); // some disks have no modes
    return { node, volume: opened.volume };
  }

  /** Writes a whole file in place. Creates it if needed. For a user's file, programs call replaceFile. */
  writeFile(path: string, data: Uint8Array, mode?: number): void {
    const { node, volume } = this.hold(path, 'write', mode);
    if (node.kind !== 'file') return;
    try {
      volume.writeAt(node, 0, data, this.nowMs());
    } finally {
      node.close?.();
    }
  }

  makeFolder(path: string, mode = 0o755): void {
    if (walk(this, withoutEndSlashes(path) || path, false) !== undefined) throw new FileError('EEXIST');
    this.create(path, (volume, folder) => giveTo(this.user, createFolderNode(volume, mode, this.nowMs()), folder));
  }

  /** Creates a folder and its parents, like mkdir -p. */
  makeFolders(path: string, mode = 0o755): void {
    const found = this.find(path);
    if (found !== undefined) {
      if (found.node.kind !== 'folder') throw new FileError('EEXIST');
      return;
    }
    const slash = withoutEndSlashes(path).lastIndexOf('/');
    if (slash > 0) this.makeFolders(path.slice(0, slash), mode | 0o300);
    // `new/..` and `new/../old` exist as soon as `new` does.
    if (!path.includes('/.') || this.find(path)?.node.kind !== 'folder') this.makeFolder(path, mode);
  }

  makeLink(target: string, path: string): void {
    const link = { kind: 'link', target, modifiedAtMs: this.nowMs() } as const;
    if (target === '') throw new FileError('ENOENT');
    if (linkBytes(link) >= pathLengthMax) throw new FileError('ENAMETOOLONG');
    this.checkLinkName(path);
    this.create(path, (_, folder) => giveTo(this.user, link, folder));
  }

  makeHardLink(existing: string, path: string): void {
    const from = walkTo(this, existing, false);
    if (lastStep(from).node.kind === 'folder') throw new FileError('EPERM');
    this.checkLinkName(path);
    const node = lastStep(from).node.kind === 'file' ? ownLast(from) : lastStep(from).node;
    this.create(path, (volume) => {
      if (volume !== lastStep(from).volume) throw new FileError('EXDEV');
      if (node.kind !== 'file' || volume.move !== undefined) return node;
      volume.demandRoom(node.lengthBytes);
      volume.take(node.lengthBytes);
      node.names = (node.names ?? 1) + 1;
      return node;
    });
  }

  /** Lets `make` create a link or a file at a path that may be in use. If it fails, what was there stays. */
  replaceByLink(path: string, make: (path: string) => void): void {
    const old = this.find(path, false);
    if (old === undefined) return make(path);
    const temporary = this.temporaryPath(folderName(old.path));
    try {
      make(temporary);
      if (old.node.kind === 'folder') this.remove(path);
      this.rename(temporary, old.path);
    } finally {
      unlessFileError(() => this.remove(temporary)); // a rename between two hard links of one file leaves both
    }
  }

  /** An unused, hidden path in a folder, for something that gets its real name when it is complete. */
  temporaryPath(folder: string): string {
    while (true) {
      const unique = this.get(folder).volume.uniqueName?.() ?? temporaryCount++;
      const path = joinPath(folder, `.drydock-${unique}.tmp`);
      if (this.find(path, false) === undefined) return path;
    }
  }

  /** The real path that a missing file would get. A link to nothing leads to its target. */
  pathOfNew(path: string): string {
    if (path === '') throw new FileError('ENOENT');
    const folder = this.get(`${folderName(path)}/`).path;
    const real = joinPath(folder, baseName(path));
    const node = this.find(real, false)?.node;
    if (node?.kind !== 'link' || this.find(real) !== undefined) return real;
    return this.pathOfNew(node.target.startsWith('/') ? node.target : joinPath(folder, node.target));
  }

  /** Removes a file, a link or an empty folder. */
  remove(path: string): void {
    const steps = this.walkToName(path);
    const last = lastStep(steps);
    if (last.isMountPoint || steps.length === 1) throw new FileError('EBUSY');
    const isInMemory = last.volume.move === undefined;
    if (isInMemory && last.node.kind === 'folder' && last.node.entries.size > 0) throw new FileError('ENOTEMPTY');
    this.checkRemoval(steps);
    last.volume.demandRoom(-1 - ownBytes(last));
    const folder = takeFromFolder(steps, last);
    this.onAccess?.('removed', last.path);
    last.volume.give(linkBytes(last.node));
    this.touch(folder, last.volume);
    if (last.node.kind !== 'file' || last.node.owner !== last.volume) return;
    const { names = 1 } = last.node;
    if (isInMemory || names === 1) last.volume.give(last.node.lengthBytes);
    if (isInMemory && names > 1) last.node.names = names - 1;
  }

  /** Moves a file or folder. Throws EXDEV if the new path is on another disk; mv then copies. */
  rename(from: string, to: string): void {
    const source = this.walkToName(from);
    const last = lastStep(source);
    if (to === '') throw new FileError('ENOENT');
    if (to.endsWith('/') && last.node.kind !== 'folder') throw new FileError('ENOTDIR');
    if (last.isMountPoint || source.length === 1) throw new FileError('EBUSY');
    // A volume may be mounted twice, so two paths can be one place.
    const isAt = (step: Step | undefined, other: Step | undefined) =>
      step?.path === other?.path || (step?.node === other?.node && step?.volume === other?.volume && isOwn(step));
    const goal = walkTo(this, folderName(to), true);
    if (goal.some((step) => isAt(step, last))) throw new FileError('EINVAL');
    this.checkRemoval(source);
    const target = walk(this, withoutEndSlashes(to) || to, false);
    if (target !== undefined && lastStep(target).isMountPoint) throw new FileError('EBUSY');
    if (last.volume.move !== undefined && lastStep(goal).volume.move !== undefined) {
      const [folder, newFolder] = [ownFolderAt(source.slice(0, -1)), ownFolderAt(goal)];
      if (target === undefined) this.checkUse('create', lastStep(goal), to);
      else this.checkRemoval(target);
      last.volume.move(folder, last.name, newFolder, baseName(to));
      this.onAccess?.('found', to);
      if (last.node.kind !== 'folder') this.onAccess?.('created', joinPath(lastStep(goal).path, baseName(to)));
      return this.onAccess?.('removed', last.path);
    }
    last.volume.demandRoom(); // once, so that no refusal comes between the steps below
    if (target !== undefined) {
      const old = lastStep(target);
      if (old.name === last.name && isAt(target.at(-2), source.at(-2))) return;
      if (old.volume !== last.volume) throw new FileError('EXDEV');
      if (old.node.kind === 'folder' && last.node.kind !== 'folder') throw new FileError('EISDIR');
      if (old.node.kind !== 'folder' && last.node.kind === 'folder') throw new FileError('ENOTDIR');
      this.remove(old.path);
    }
    const moved = (volume: Volume) => {
      if (volume !== last.volume) throw new FileError('EXDEV');
      return last.node;
    };
    this.create(to, moved, true);
    const again = walk(this, from, false); // create() may have copied the folder that contains the source
    if (again !== undefined) takeFromFolder(again, last);
    this.onAccess?.('removed', last.path);
  }

  /** Gives a file to another user and group. Undefined keeps the old one. */
  changeOwner(path: string, uid: number | undefined, gid: number | undefined, follow = true): void {
    const steps = walkTo(this, path, follow);
    const last = lastStep(steps);
    const node = this.attempt('chown', last.path, last, () => {
      if (!mayChangeOwner(this.user, last.node, uid, gid)) throw new FileError('EPERM');
      return ownToChange(steps);
    });
    setOwner(node, uid ?? node.uid ?? 0, gid ?? node.gid ?? 0);
  }

  /** Resolves when these volumes, or else all, are on the machine's disk. Rejects with FileError ENOSPC or EIO. */
  async sync(volumes?: readonly Volume[]): Promise<void> {
    const errors: unknown[] = [];
    for (const volume of new Set(
      volumes ?? [this.rootVolume, ...Array.from(this.mounts.values(), (mount) => mount.volume)],
    )) {
      const save = volume.sync ?? (volumes === undefined ? volume.slowSync : undefined);
      await save?.().catch((error: unknown) => errors.push(error));
    }
    if (errors.length > 0) throw new FileError(errors.some(isDiskFull) ? 'ENOSPC' : 'EIO');
  }

  /** Does something as root, e.g. what upstream does before a container's process starts. */
  asRoot(work: () => void): void {
    const { user } = this;
    this.user = rootUser;
    try {
      work();
    } finally {
      this.user = user;
    }
  }

  changeMode(path: string, mode: number): void {
    const steps = walkTo(this, path, true);
    const last = lastStep(steps);
    const node = this.attempt('chmod', last.path, last, () => {
      if (!owns(this.user, last.node)) throw new FileError('EPERM');
      return ownToChange(steps);
    });
    if (node.kind === 'file' || node.kind === 'folder') node.mode = mode;
  }

  setModified(path: string, modifiedAtMs: number, follow = true): void {
    const steps = walkTo(this, path, follow);
    const last = lastStep(steps);
    const node = this.attempt('write', last.path, last, () => ownToChange(steps));
    if (node.kind !== 'device') node.modifiedAtMs = modifiedAtMs;
  }

  /** Walks to a name that is to be removed or renamed. `link/` and `folder/.` are no names of the folder. */
  private walkToName(path: string): Step[] {
    const steps = walkTo(this, withoutEndSlashes(path) || path, false);
    if (path.endsWith('/') && lastStep(steps).node.kind !== 'folder') throw new FileError('ENOTDIR');
    if (isDotName(path)) throw new FileError('EINVAL');
    return steps;
  }

  /** Like checkRights, and reports a refusal. Root gets its EROFS later, when the node is about to change. */
  private checkUse(operation: 'read' | 'write' | 'create', found: Found, path = found.path): void {
    const access = operation === 'read' ? mayRead : mayWrite;
    const isReadOnly = access === mayWrite && found.readOnly;
    if (isReadOnly) {
      this.onAccess?.('refused', path);
      this.noteRefusal(operation, path, found, true);
    }
    try {
      checkRights(this.user, found, access);
    } catch (error) {
      this.onAccess?.('refused', path);
      this.noteRefusal(operation, path, found, isReadOnly);
      throw error;
    }
  }

  private checkRemoval(steps: readonly Step[]): void {
    const last = lastStep(steps);
    this.attempt('remove', last.path, steps.at(-2) ?? last, () => {
      checkRemoval(this.user, steps);
      if (last.readOnly) throw new FileError('EROFS');
    });
  }

  /** Does the work, and reports if the rights of `judged` or its mount refuse it. */
  private attempt<T>(operation: FileRefusal['operation'], path: string, judged: Found, work: () => T): T {
    try {
      return work();
    } catch (error) {
      if (error instanceof FileError && ['EROFS', 'EACCES', 'EPERM'].includes(error.code))
        this.noteRefusal(operation, path, judged, error.code === 'EROFS');
      throw error;
    }
  }

  private noteRefusal(operation: FileRefusal['operation'], path: string, judged: Found, isReadOnly: boolean): void {
    const readOnly = judged.volume === this.rootVolume ? 'root' : 'mount';
    const refusal = describeRefusal({ operation, path, ...(isReadOnly && { readOnly }) }, this.user, judged);
    if (refusal !== undefined) this.onRefusal?.(refusal);
  }

  private checkLinkName(path: string): void {
    if (walk(this, path, false) !== undefined) throw new FileError('EEXIST');
    if (path.endsWith('/')) throw new FileError('ENOENT');
  }

  /** Creates a node at a path that is not in use. Its folder must exist. A node that is moved is counted already. */
  private create(path: string, make: (volume: Volume, folder: FolderNode) => FileSystemNode, isMoved = false): Step[] {
    if (path === '') throw new FileError('ENOENT');
    const trimmed = withoutEndSlashes(path);
    const slash = trimmed.lastIndexOf('/');
    const name = trimmed.slice(slash + 1);
    if (name === '' || isDotName(name)) throw new FileError('ENOENT');
    if (name.length > nameLengthMax) throw new FileError('ENAMETOOLONG');
    const steps = walkTo(this, trimmed.slice(0, slash) || '/', true);
    const parent = lastStep(steps);
    if (parent.node.kind !== 'folder') throw new FileError('ENOTDIR');
    const existing = parent.node.entries.get(name);
    if (existing?.kind === 'link')
      return this.create(
        existing.target.startsWith('/') ? existing.target : joinPath(parent.path, existing.target),
        make,
        isMoved,
      );
    this.checkUse('create', parent, path);
    if (!isMoved && !parent.readOnly) parent.volume.demandRoom();
    const folder = ownFolderAt(steps);
    const node = make(parent.volume, folder);
    parent.volume.countNode(isMoved ? 0 : linkBytes(node));
    try {
      folder.entries.set(name, node);
    } catch (error) {
      parent.volume.forgetNode();
      throw error;
    }
    parent.volume.watcher?.nodeChanged(folder, name);
    this.touch(folder, parent.volume);
    this.onAccess?.('found', path);
    if (node.kind !== 'folder') this.onAccess?.('created', joinPath(parent.path, name));
    const made = folder.entries.get(name) ?? node;
    return [...steps, { ...parent, node: made, name, path: joinPath(parent.path, name), isMountPoint: false }];
  }

  /** Sets the time of a folder whose names have changed. For its own folders, the computer has done that. */
  private touch(folder: FolderNode, volume: Volume): void {
    if (volume.move === undefined) folder.modifiedAtMs = this.nowMs();
  }
}

/** False for a folder of an image, which may be at several places. */
const isOwn = (step: Step | undefined) => step?.node.kind === 'folder' && step.node.owner === step.volume;

/** Removes a name from the folder that the last step comes from. Returns that folder. */
function takeFromFolder(steps: readonly Step[], { name, volume }: Step): FolderNode {
  const folder = ownFolderAt(steps.slice(0, -1));
  folder.entries.delete(name);
  volume.watcher?.nodeChanged(folder, name);
  volume.forgetNode();
  return folder;
}

function ownFolderAt(steps: Step[]): FolderNode {
  const node = ownLast(steps);
  if (node.kind !== 'folder') throw new FileError('ENOTDIR');
  return node;
}

/** The bytes that the removal of a step's file gives back. */
const ownBytes = ({ node, volume }: Step): number =>
  node.kind === 'file' && node.owner === volume ? node.lengthBytes : 0;

/** Like ownLast, for a caller that is about to change the node's owner, mode or time. */
function ownToChange(steps: Step[]): FileSystemNode {
  const { volume, readOnly } = lastStep(steps);
  if (!readOnly) volume.demandRoom();
  const node = ownLast(steps);
  volume.watcher?.nodeChanged(node);
  return node;
}

/** Copies everything on the way to the last step that the volume does not own yet. Returns the last node. */
function ownLast(steps: Step[]): FileSystemNode {
  const last = lastStep(steps);
  if (last.readOnly) throw new FileError('EROFS');
  let first = steps.length - 1;
  while (!(steps[first] as Step).isMountPoint) first--;
  for (let index = first; index < steps.length; index++) {
    const step = steps[index] as Step;
    if (step.node.kind === 'link' && step.volume.move === undefined && index > first) {
      const folder = (steps[index - 1] as Step).node as FolderNode;
      step.node = { ...step.node }; // a link has no owner, so it may be an image's
      folder.entries.set(step.name, step.node);
      step.volume.watcher?.nodeChanged(folder, step.name);
    }
    if (step.node.kind !== 'folder' && step.node.kind !== 'file') break;
    const owned = step.node.kind === 'folder' ? step.volume.ownFolder(step.node) : step.volume.ownFile(step.node);
    if (owned === step.node) continue;
    if (index === first) {
      if (owned.kind !== 'folder' || step.volume.root !== step.node) throw new FileError('EROFS');
      step.volume.root = owned;
    } else {
      ((steps[index - 1] as Step).node as FolderNode).entries.set(step.name, owned);
    }
    step.node = owned;
  }
  return last.node;
}

function toFound(steps: readonly Step[]): Found {
  const { node, path, volume, readOnly } = lastStep(steps);
  return { node, path, volume, readOnly };
}
