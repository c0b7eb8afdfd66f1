import fs from 'node:fs';
import path from 'node:path';
import { type Calls, type FileFacts, callBytesMax, firstDescriptor, typeBits } from '../../nodejs/call-frames.ts';
import { call } from '../../nodejs/preload/fs/call-runtime.ts';
import { place } from '../../nodejs/preload/place.ts';
import {
  type EmscriptenModule,
  type Stream,
  type StreamOperations,
  errnoError,
  openFlags,
  statOf,
  viewOf,
} from './emscripten.ts';

/** The functions of the machine. The preload replaces those of `fs`. */
const { openSync, readSync, fstatSync } = fs;

/** Python's own modules: files of dist/python that the interpreter sees in /lib. The container does not have them. */
const bundled = /^\/lib\/((?:python\d+|drydock|pip)\.zip|drydock-wheels\/(?:[\w.-]+\.whl|index\.json))$/;

/** An open file of the container, or of the bundle. */
interface FileNode {
  readonly mode: number;
  readonly id: number;
  readonly path: string;
  readonly descriptor: number;
  referenceCount: number;
  /** For a folder that is being listed. */
  modes?: ReadonlyMap<string, number>;
}

type Call = typeof call;

/**
 * Makes the interpreter's file system the container's. Emscripten's own one caches what it has seen, but other
 * processes change these files. So each system call becomes one call to the runtime.
 */
export function useContainerFiles(module: EmscriptenModule): void {
  const ask = ((name: keyof Calls, ...args: unknown[]) => {
    try {
      return (call as (...all: unknown[]) => unknown)(name, ...args);
    } catch (error) {
      throw errnoError(module, (error as NodeJS.ErrnoException).code);
    }
  }) as Call;
  module.FS.currentPath = place.workingFolder;
  Object.assign(module.FS, openFunctions(module, ask), folderFunctions(module, ask), changeFunctions(module, ask));
}

function openFunctions(module: EmscriptenModule, ask: Call): object {
  const { FS } = module;
  const operations = fileOperations(module, ask);
  const stat = (name: string, follows: boolean) => {
    const descriptor = openBundled(name);
    return statOf(descriptor === undefined ? ask(follows ? 'stat' : 'lstat', name) : bundledFacts(descriptor));
  };
  return {
    stat: (name: string, followsNoLink?: boolean) => stat(name, followsNoLink !== true),
    open(name: string, given: number | string, mode = 0o666): Stream {
      const flags = typeof given === 'number' ? given : 0;
      const has = (flag: number) => (flags & flag) !== 0;
      const wanted = {
        reads: !has(openFlags.write),
        writes: has(openFlags.write | openFlags.readWrite),
        creates: has(openFlags.create),
        isExclusive: has(openFlags.exclusive),
        truncates: has(openFlags.truncate),
        appends: has(openFlags.append),
      };
      const own = wanted.writes ? undefined : openBundled(name);
      const descriptor = own ?? ask('open', name, wanted, mode);
      // /dev/stdout and its like
      if (own === undefined && descriptor < firstDescriptor) return duplicate(module, descriptor);
      const node: FileNode = { mode: typeBits.file, id: 1, path: name, descriptor, referenceCount: 1 };
      return FS.createStream({ node, path: name, flags, position: 0, seekable: true, stream_ops: operations });
    },
  };
}

function duplicate({ FS }: EmscriptenModule, descriptor: number): Stream {
  return (FS as unknown as { dupStream(stream: Stream): Stream }).dupStream(FS.getStreamChecked(descriptor));
}

function fileOperations(module: EmscriptenModule, ask: Call): StreamOperations<FileNode> {
  const factsOf = ({ descriptor }: FileNode) =>
    descriptor < firstDescriptor ? bundledFacts(descriptor) : ask('fstat', descriptor);
  return {
    read({ node }, heap, offset, length, position) {
      const view = viewOf(heap, offset, length);
      if (node.descriptor < firstDescriptor) return readSync(node.descriptor, view, 0, length, position);
      // The loader of libraries reads a whole file at once.
      for (let filled = 0; ;) {
        const bytes = ask('read', node.descriptor, length - filled, position + filled);
        view.set(bytes, filled);
        filled += bytes.length;
        if (bytes.length < callBytesMax || filled === length) return filled;
      }
    },
    write({ node }, heap, offset, length, position) {
      for (let done = 0; done < length; done += callBytesMax)
        ask(
          'write',
          node.descriptor,
          position + done,
          viewOf(heap, offset + done, Math.min(length - done, callBytesMax)),
        );
      return length;
    },
    llseek(stream, offset, whence) {
      const position = offset + (whence === 1 ? stream.position : whence === 2 ? factsOf(stream.node).size : 0);
      if (position < 0) throw errnoError(module, 'EINVAL');
      return position;
    },
    getattr: ({ node }) => statOf(factsOf(node)),
    fsync: ({ node }) => ask('fsync', node.descriptor) ?? 0,
    dup: ({ node }) => void node.referenceCount++,
    close({ node }) {
      if (--node.referenceCount === 0 && node.descriptor >= firstDescriptor) ask('close', node.descriptor);
    },
  };
}

/** What getdents(2), access(2) and chdir(2) are made of. */
function folderFunctions(module: EmscriptenModule, ask: Call): object {
  let listed: ReadonlyMap<string, number> = new Map();
  return {
    readdir(name: string) {
      listed = new Map(ask('scandir', name).map(([child, kind]) => [child, typeBits[kind]]));
      return [...listed.keys()];
    },
    // Emscripten asks for the first entry right after readdir, and for later ones at any time.
    lookupNode(folder: FileNode, name: string) {
      folder.modes ??= listed;
      return { id: 1, mode: folder.modes.get(name) ?? typeBits.file };
    },
    lookupPath(name: string) {
      if (openBundled(name) === undefined) ask('access', name, 0);
      return { path: name, node: { path: name } };
    },
    nodePermissions(node: { readonly path: string }, rights: string) {
      const mode = [...'xwr'].reduce((sum, right, bit) => sum + (rights.includes(right) ? 1 << bit : 0), 0);
      return ask('access', node.path, mode) ?? 0;
    },
    chdir(name: string) {
      if ((ask('stat', name).mode & typeBits.folder) === 0) throw errnoError(module, 'ENOTDIR');
      ask('access', name, 1);
      place.workingFolder = ask('realpath', name);
      module.FS.currentPath = place.workingFolder;
    },
    statfs(name: string) {
      const { usedBytes, bytesMax } = ask('statfs', name);
      const [blocks, bfree] = [bytesMax, bytesMax - usedBytes].map((bytes) => Math.floor(bytes / 4096));
      return {
        bsize: 4096,
        frsize: 4096,
        blocks,
        bfree,
        bavail: bfree,
        files: 0,
        ffree: 0,
        fsid: 0,
        flags: 0,
        namelen: 255,
      };
    },
  };
}

function changeFunctions({ FS }: EmscriptenModule, ask: Call): object {
  const nodeOf = (descriptor: number) => FS.getStreamChecked(descriptor).node as FileNode;
  return {
    mkdir: (name: string, mode: number) => ask('mkdir', name, mode),
    rmdir: (name: string) => ask('rmdir', name),
    unlink: (name: string) => ask('unlink', name),
    rename: (from: string, to: string) => ask('rename', from, to),
    symlink: (target: string, name: string) => ask('symlink', target, name),
    readlink: (name: string) => ask('readlink', name),
    chmod: (name: string, mode: number) => ask('chmod', name, mode),
    fchmod: (descriptor: number, mode: number) => ask('chmod', nodeOf(descriptor).path, mode),
    chown: (name: string, uid: number, gid: number) => ask('chown', name, uid, gid),
    fchown: (descriptor: number, uid: number, gid: number) => ask('chown', nodeOf(descriptor).path, uid, gid),
    utime: (name: string, _: unknown, timeMs: number | null) =>
      timeMs === null || ask('utime', name, Math.floor(timeMs)),
    ftruncate: (descriptor: number, length: number) => ask('ftruncate', nodeOf(descriptor).descriptor, length),
    truncate(name: string, length: number) {
      const flags = {
        reads: false,
        writes: true,
        creates: false,
        isExclusive: false,
        truncates: false,
        appends: false,
      };
      const descriptor = ask('open', name, flags, 0);
      try {
        ask('ftruncate', descriptor, length);
      } finally {
        ask('close', descriptor);
      }
    },
  };
}

/** The container's descriptor behind one of the interpreter, if that is a file. */
export function containerDescriptor({ FS }: EmscriptenModule, descriptor: number): number | undefined {
  return (FS.getStreamChecked(descriptor).node as Partial<FileNode>).descriptor;
}

/** They stay open. */
const bundledDescriptors = new Map<string, number>();

function openBundled(name: string): number | undefined {
  const file = bundled.exec(name)?.[1];
  if (file === undefined) return undefined;
  try {
    const descriptor = bundledDescriptors.get(file) ?? openSync(path.join(place.codeFolder, file), 'r');
    bundledDescriptors.set(file, descriptor);
    return descriptor;
  } catch {
    return undefined; // a build without a package index has no pip
  }
}

function bundledFacts(descriptor: number): FileFacts {
  return { mode: typeBits.file | 0o444, size: fstatSync(descriptor).size, ino: descriptor, uid: 0, gid: 0, mtimeMs: 0 };
}
