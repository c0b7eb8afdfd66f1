import { mayWrite } from '../kernel/files/file-rights.ts';
import type { Found } from '../kernel/files/file-system.ts';
import { createFileNode, FileError, type FileNode, unlessFileError } from '../kernel/files/inodes.ts';
import { folderName } from '../kernel/files/path.ts';
import { Volume } from '../kernel/files/volume.ts';
import { FileHandle, type OpenFile } from '../kernel/process/open-file.ts';
import { descriptorAt, openPath } from '../kernel/process/open-path.ts';
import { type Process, ProcessKilled } from '../kernel/process/process.ts';
import { giveWay } from './cpu-and-memory.ts';
import { partsOfBytes } from './long-bytes.ts';

/** How a file is replaced. */
export interface ReplaceOptions {
  /**
   * `content` (the default) ends like `> path`: it follows a symbolic link, needs a writable file, and hard links get
   * the new content. `name` ends like `mv new path`: it replaces a link or a read-only file, and needs a writable folder.
   */
  readonly replaces?: 'content' | 'name';
  /** The mode of a file that did not exist, before the umask. Default: 0o666. */
  readonly createMode?: number | undefined;
  /** The exact mode of the result. Default: the old file's. */
  readonly mode?: number | undefined;
  readonly modifiedAtMs?: number | undefined;
}

/** The future content of a file. If the process ends before `commit`, it is discarded. */
export interface Replacement {
  /** Takes the new content. Do not release it. */
  readonly file: OpenFile;
  /** Puts the new content in place. Throws FileError, and the old file is then unchanged. */
  commit(): void;
  /** Keeps the old file. After `commit`, it does nothing. */
  discard(): void;
}

/**
 * Creates or replaces a file with bytes, or with what a function writes. If that throws, the disk is full or the
 * process is killed, the old file stays whole. Throws FileError.
 */
export async function replaceFile(
  process: Process,
  path: string,
  content: Uint8Array | ((file: OpenFile) => Promise<void>),
  options: ReplaceOptions = {},
): Promise<void> {
  const { file, commit, discard } = beginReplacement(process, path, options);
  try {
    if (typeof content === 'function') await content(file);
    else
      for (const part of partsOfBytes(content)) {
        const pause = file.write(part) ?? giveWay(process);
        if (pause !== undefined) await process.block(pause);
      }
    commit();
  } finally {
    discard();
  }
}

/** Like replaceFile, for a caller that decides later. A device or a descriptor's path is written directly. */
export function beginReplacement(process: Process, path: string, options: ReplaceOptions = {}): Replacement {
  const staged = stage(process, process.path(path), options);
  const pending = pendingOf(process);
  const discard = (): void => {
    if (pending.delete(discard)) staged.discard();
  };
  pending.add(discard);
  const commit = (): void => {
    try {
      if (process.exitCode !== undefined) throw new ProcessKilled();
      if (pending.has(discard)) staged.commit();
    } finally {
      discard();
    }
  };
  return { file: staged.file, commit, discard };
}

const pendingDiscards = new WeakMap<Process, Set<() => void>>();

function pendingOf(process: Process): Set<() => void> {
  const known = pendingDiscards.get(process);
  if (known !== undefined) return known;
  const pending = new Set<() => void>();
  pendingDiscards.set(process, pending);
  process.onExit(() => {
    for (const discard of pending) discard();
  });
  return pending;
}

interface Target {
  readonly path: string;
  readonly old: Found | undefined;
  readonly mode: number;
  /** True if the old file gets the content, false if a new file gets the name. */
  readonly keepsFile: boolean;
  readonly modifiedAtMs: number | undefined;
}

/** Checks the target, and chooses where the new content waits. */
function stage(process: Process, absolute: string, options: ReplaceOptions): Replacement {
  const { files } = process.system;
  const follows = options.replaces !== 'name';
  const isDescriptor = descriptorAt(absolute) !== undefined;
  const old = isDescriptor ? undefined : files.find(absolute, follows);
  if (isDescriptor || old?.node.kind === 'device') {
    const file = openPath(process, absolute, 'write');
    return { file, commit: () => undefined, discard: () => file.release() };
  }
  if (old?.node.kind === 'folder' || absolute.endsWith('/')) throw new FileError('EISDIR');
  const path = old?.path ?? files.pathOfNew(absolute);
  const keepsFile = old !== undefined && (follows || files.mounts.has(path));
  files.checkAccess(keepsFile ? path : folderName(path), mayWrite);
  const oldFile = old?.node.kind === 'link' ? unlessFileError(() => files.find(path))?.node : old?.node;
  const mode =
    options.mode ?? (oldFile?.kind === 'file' ? oldFile.mode : (options.createMode ?? 0o666) & ~process.umask);
  const target = { path, old, mode, keepsFile, modifiedAtMs: options.modifiedAtMs };
  const isOnDisk = (old ?? files.get(folderName(path))).volume.move !== undefined;
  if (!isOnDisk || files.mounts.has(path)) return stageInMemory(process, target);
  try {
    return stageOnDisk(process, target);
  } catch (error) {
    if (!keepsFile || !isRefusal(error)) throw error;
    return stageInMemory(process, target); // the file is writable, but its folder is not
  }
}

function stageOnDisk(process: Process, target: Target): Replacement {
  const { files } = process.system;
  const temporary = files.temporaryPath(folderName(target.path));
  const file = openPath(process, temporary, 'read-write', 0o600) as FileHandle;
  let isRenamed = false;
  return {
    file,
    commit() {
      const old = target.old?.node;
      if (target.keepsFile && old?.kind === 'file' && old.isReplaceableBy?.(file.node) === false)
        return overwrite(process, target, file.node);
      setAttributes(process, { ...target, path: temporary });
      if (old?.kind === 'file' && old.isOwnedByAll !== true)
        unlessFileError(() => files.changeOwner(temporary, old.uid ?? 0, old.gid ?? 0));
      try {
        files.rename(temporary, target.path);
        isRenamed = true;
      } catch (error) {
        // A mounted file such as ~/.kube/config, or a file that a program of Windows has open.
        if (!isRefusal(error) || old?.kind === 'link') throw error;
        overwrite(process, target, file.node);
      }
    },
    discard() {
      file.release();
      if (!isRenamed) unlessFileError(() => files.remove(temporary));
    },
  };
}

function stageInMemory(process: Process, target: Target): Replacement {
  const { system } = process;
  const volume = new Volume(undefined, { namesLimits: system.spec.profile.limits === 'explained' });
  const node = createFileNode(volume);
  return {
    file: new FileHandle(node, volume, { appends: false, nowMs: () => system.nowMs() }),
    commit() {
      if (target.keepsFile) return overwrite(process, target, node);
      system.files.replaceByLink(target.path, (path) => {
        overwrite(process, { ...target, path }, node);
        const old = target.old?.node;
        if (old?.kind === 'file') unlessFileError(() => system.files.changeOwner(path, old.uid ?? 0, old.gid ?? 0));
      });
    },
    discard: () => undefined,
  };
}

/** Changes the file itself. It does not pause, so no signal can interrupt it. */
function overwrite(process: Process, target: Target, content: FileNode): void {
  const { system } = process;
  const { node, volume } = system.files.open(target.path, { write: true, create: true, mode: 0o600 });
  if (node.kind !== 'file') throw new FileError('EINVAL');
  volume.overwrite(node, content, system.nowMs());
  setAttributes(process, target);
}

/** Some disks have no modes or refuse times. That must not cost the content. */
function setAttributes({ system: { files } }: Process, { path, mode, modifiedAtMs }: Target): void {
  if (modifiedAtMs !== undefined) unlessFileError(() => files.setModified(path, modifiedAtMs));
  unlessFileError(() => files.changeMode(path, mode));
}

const isRefusal = (error: unknown): boolean =>
  error instanceof FileError && ['EACCES', 'EPERM', 'EBUSY', 'EROFS'].includes(error.code);
