import {
  baseName,
  contentStamp,
  fileBytes,
  FileError,
  isDescriptorNode,
  type FileNode,
  type FileSystemNode,
  type OpenMode,
  type Process,
  specialFileError,
  type System,
  type Volume,
} from '../../linux/kernel/index.ts';
import { hasMemoryFor } from '../../linux/lib/index.ts';
import {
  type FileCalls,
  type FileFacts,
  type OpenFlags,
  callBytesMax,
  firstDescriptor,
  typeBits,
} from './call-frames.ts';

/** How many files a Node.js program may have open. Linux: ulimit -n. */
const openFilesMax = 4096;

interface Opened {
  readonly path: string;
  readonly node: FileSystemNode;
  readonly volume: Volume;
  readonly flags: OpenFlags;
  position: number;
}

type DescriptorCall = 'open' | 'close' | 'read' | 'write' | 'ftruncate' | 'fsync' | 'fstat' | 'pathOf';

/** The system calls of one Node.js program, on its container's files and with its user's rights. They throw FileError. */
export function createFileCalls(process: Process): FileCalls {
  return { ...descriptorCalls(process), ...pathCalls(process.system) };
}

function descriptorCalls(process: Process): Pick<FileCalls, DescriptorCall> {
  const { system } = process;
  const table = new Map<number, Opened>();
  process.onExit(() => table.forEach(release));
  const get = (descriptor: number, right?: 'reads' | 'writes') => {
    const opened = table.get(descriptor);
    if (opened === undefined || (right !== undefined && !opened.flags[right])) throw new FileError('EBADF');
    return opened;
  };
  // A volume does not count a file that is removed but still open.
  const checkRoom = (node: FileNode, length: number) => {
    if (node.readAt !== undefined) return; // it is not in memory
    if (length > node.data.length && !hasMemoryFor(system, length)) throw new FileError('ENOSPC');
  };
  return {
    open(path, flags, mode) {
      const { files } = system;
      if (table.size >= openFilesMax) throw new FileError('EMFILE');
      if (flags.isExclusive && files.find(path, false) !== undefined) throw new FileError('EEXIST');
      const options = { write: flags.writes, create: flags.creates, truncate: flags.truncates, mode: mode & 0o7755 };
      const { node, volume } = files.open(path, { ...options, isExclusive: flags.isExclusive });
      if (node.kind === 'device' && node.device === 'special') throw specialFileError();
      if (node.kind === 'file') node.onRead?.();
      if (isDescriptorNode(node)) node.fileFor(system.spec.user); // throws if the user may not open it
      const standard = node.kind === 'device' ? ['stdin', 'stdout', 'stderr'].indexOf(node.device) : -1;
      if (standard >= 0) return standard;
      let descriptor = firstDescriptor;
      while (table.has(descriptor)) descriptor++;
      const realPath = files.get(path).path;
      const held = node.kind === 'file' ? (node.hold?.(openModeOf(flags)) ?? node) : node;
      table.set(descriptor, { path: realPath, node: held, volume, flags, position: 0 });
      return descriptor;
    },
    close(descriptor) {
      release(get(descriptor));
      table.delete(descriptor);
    },
    read(descriptor, wanted, position) {
      const opened = get(descriptor, 'reads');
      const { node } = opened;
      const length = Math.min(wanted, callBytesMax);
      if (node.kind === 'device') {
        if (node.device === 'urandom') return system.host.random.bytes(length);
        return new Uint8Array(node.device === 'zero' || node.device === 'full' ? length : 0);
      }
      if (node.kind !== 'file') throw new FileError('EISDIR');
      const start = position < 0 ? opened.position : position;
      const bytes = node.readAt?.(start, length) ?? fileBytes(node).subarray(start, start + length);
      if (position < 0) opened.position += bytes.length;
      return bytes;
    },
    write(descriptor, position, bytes) {
      const opened = get(descriptor, 'writes');
      const { node } = opened;
      if (node.kind === 'device' && node.device === 'full') throw new FileError('ENOSPC');
      // A call can't wait for room. If the reader has closed, the bytes are not needed.
      if (isDescriptorNode(node))
        node
          .fileFor(system.spec.user)
          .write(bytes.slice())
          ?.catch(() => undefined);
      if (node.kind !== 'file') return;
      const start = opened.flags.appends ? node.lengthBytes : position < 0 ? opened.position : position;
      checkRoom(node, start + bytes.length);
      if (opened.flags.appends) opened.volume.append(node, bytes, system.nowMs());
      else opened.volume.writeAt(node, start, bytes, system.nowMs());
      if (position < 0) opened.position = start + bytes.length;
    },
    ftruncate(descriptor, length) {
      const { node, volume } = get(descriptor, 'writes');
      if (node.kind !== 'file') throw new FileError('EINVAL');
      checkRoom(node, length);
      volume.truncate(node, length, system.nowMs());
    },
    fsync: (descriptor) => system.files.sync([get(descriptor).volume]),
    fstat: (descriptor) => factsOf(get(descriptor)),
    pathOf: (descriptor) => get(descriptor).path,
  };
}

function openModeOf({ reads, writes, appends }: OpenFlags): OpenMode {
  if (!writes) return 'read';
  if (appends) return reads ? 'read-append' : 'append';
  return reads ? 'read-write' : 'update';
}

function release({ node }: Opened): void {
  if (node.kind === 'file') node.close?.();
}

/** Reads no file of the computer. */
const sizeBytesOf = (node: FileNode): number => node.generate?.().length ?? node.lengthBytes;

function pathCalls({ files }: System): Omit<FileCalls, DescriptorCall> {
  const isFolder = (path: string) => files.get(path, false).node.kind === 'folder';
  return {
    readSmall(path) {
      const { node } = files.open(path, { write: false });
      if (node.kind === 'file') node.onRead?.();
      const bytes = node.kind === 'file' && node.lengthBytes <= callBytesMax ? fileBytes(node) : undefined;
      return bytes !== undefined && bytes.length <= callBytesMax ? bytes : undefined;
    },
    stat: (path) => factsOf(files.get(path)),
    lstat: (path) => factsOf(files.get(path, false)),
    statfs(path) {
      const { usedBytes, bytesMax } = files.get(path).volume;
      return { usedBytes, bytesMax };
    },
    access: (path, mode) => files.checkAccess(path, mode),
    scandir: (path) => [...files.children(path)].map(([name, node]) => [name, node.kind]),
    watch(path) {
      const { node } = files.get(path);
      const watched = node.kind === 'folder' ? [...files.children(path)] : [[baseName(path), node] as const];
      return watched.map(([name, child]) => [name, child.kind === 'file' ? contentStamp(child) : child.kind]);
    },
    realpath: (path) => files.get(path).path,
    readlink(path) {
      const { node } = files.get(path, false);
      if (node.kind !== 'link') throw new FileError('EINVAL');
      return node.target;
    },
    mkdir: (path, mode) => files.makeFolder(path, mode & 0o7755),
    rmdir(path) {
      if (!isFolder(path)) throw new FileError('ENOTDIR');
      files.remove(path);
    },
    unlink(path) {
      if (isFolder(path)) throw new FileError('EISDIR');
      files.remove(path);
    },
    rename: (from, to) => files.rename(from, to),
    link: (from, to) => files.makeHardLink(from, to),
    symlink: (target, path) => files.makeLink(target, path),
    chmod: (path, mode) => files.changeMode(path, mode & 0o7777),
    chown(path, uid, gid) {
      const old = factsOf(files.get(path));
      const [newUid, newGid] = [uid < 0 ? old.uid : uid, gid < 0 ? old.gid : gid];
      if (newUid !== old.uid || newGid !== old.gid) files.changeOwner(path, newUid, newGid);
    },
    utime: (path, modifiedAtMs) => files.setModified(path, modifiedAtMs),
  };
}

function factsOf({ node, path }: Pick<Opened, 'node' | 'path'>): FileFacts {
  // Nodes have no numbers. Programs compare them to learn if two paths mean one file, so a hash of the path is enough.
  let ino = 1;
  for (let index = 0; index < path.length; index++) ino = (ino * 131 + path.charCodeAt(index)) % 4_294_967_291;
  return {
    mode: typeBits[node.kind] | (node.kind === 'link' ? 0o777 : node.kind === 'device' ? 0o666 : node.mode),
    size: node.kind === 'file' ? sizeBytesOf(node) : node.kind === 'folder' ? 4096 : 0,
    ino,
    uid: node.uid ?? 0,
    gid: node.gid ?? 0,
    mtimeMs: node.kind === 'device' ? 0 : node.modifiedAtMs,
  };
}
