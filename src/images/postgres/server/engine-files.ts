import { type Emit, type EngineEvent, eventsOfFile } from './engine-events.ts';

/** A data folder by paths, each folder (undefined) before its content. */
export type DataFiles = Map<string, Uint8Array | undefined>;

interface MemoryNode {
  readonly mode: number;
  readonly usedBytes: number;
}

/** The part of Emscripten's file system in memory that is used here. */
export interface MemoryFiles {
  getPath(node: MemoryNode): string;
  lookupPath(path: string): { node: MemoryNode };
  isDir(mode: number): boolean;
  readdir(path: string): string[];
  readFile(path: string): Uint8Array;
  writeFile(path: string, bytes: Uint8Array | string, options?: { canOwn: true }): void;
  chmod(path: string, mode: number): void;
  mkdirTree(path: string, mode: number): void;
  cwd(): string;
  mknod(path: string): MemoryNode;
  write(
    stream: { node: MemoryNode; position: number },
    heap: Int8Array,
    from: number,
    length: number,
    at?: number,
  ): number;
  allocate(stream: { node: MemoryNode }, at: number, length: number): void;
  readonly ErrnoError: new (errno: number) => Error;
  truncate(file: string | MemoryNode, length: number): void;
  rename(from: string, to: string): void;
  unlink(path: string): void;
  rmdir(path: string): void;
}

export const dataFolder = '/pglite/data';
/** Emscripten's number for ENOSPC. */
const noSpace = 51;

/** The path inside the data folder. It is empty for other files, and for temporary ones, which no restart needs. */
function dataPath(fs: MemoryFiles, file: string | MemoryNode): string {
  const path = typeof file !== 'string' ? fs.getPath(file) : file.startsWith('/') ? file : `${fs.cwd()}/${file}`;
  return path.startsWith(`${dataFolder}/`) && !path.includes('pgsql_tmp') ? path.slice(dataFolder.length) : '';
}

/** Lets a write fail with ENOSPC unless the file may have the length that it needs. */
export function limitGrowth(fs: MemoryFiles, allows: (path: string, lengthBytes: number) => boolean): void {
  const { write, allocate } = fs;
  const check = (node: MemoryNode, end: number): void => {
    if (end > node.usedBytes && !allows(dataPath(fs, node), end)) throw new fs.ErrnoError(noSpace);
  };
  fs.write = (stream, heap, from, length, ...rest) => {
    check(stream.node, (rest[0] ?? stream.position) + length);
    return write(stream, heap, from, length, ...rest);
  };
  fs.allocate = (stream, at, length) => {
    check(stream.node, at + length);
    allocate(stream, at, length);
  };
}

/** Copies the data folder out of a PGlite. */
export function readDataFiles(fs: MemoryFiles, folder = '', files: DataFiles = new Map()): DataFiles {
  for (const name of fs.readdir(dataFolder + folder)) {
    const path = `${folder}/${name}`;
    if (name === '.' || name === '..') continue;
    if (fs.isDir(fs.lookupPath(dataFolder + path).node.mode)) readDataFiles(fs, path, files.set(path, undefined));
    else files.set(path, fs.readFile(dataFolder + path));
  }
  return files;
}

/** Moves files into the data folder of a PGlite. */
export function writeDataFiles(fs: MemoryFiles, files: DataFiles): void {
  fs.mkdirTree(dataFolder, 0o700);
  for (const [path, bytes] of files) {
    if (bytes === undefined) fs.mkdirTree(dataFolder + path, 0o700);
    else fs.writeFile(dataFolder + path, bytes, { canOwn: true });
  }
  files.clear();
}

/** Sends all files. PG_VERSION comes last, because it shows that the folder is complete. */
export function emitDataFiles(files: DataFiles, emit: Emit): void {
  for (const [path, bytes] of [...files].sort(
    ([a], [b]) => Number(a === '/PG_VERSION') - Number(b === '/PG_VERSION'),
  )) {
    if (bytes === undefined) emit({ type: 'folder', path });
    else for (const [event, part] of eventsOfFile(path, bytes)) emit(event, part);
  }
}

/** The opposite of emitDataFiles, for one event. */
export function collectDataFile(files: DataFiles, event: EngineEvent, bytes: Uint8Array): void {
  if (event.type === 'folder') files.set(event.path, undefined);
  else if (event.type === 'resize') files.set(event.path, new Uint8Array(event.at));
  else if (event.type === 'write') files.get(event.path)?.set(bytes, event.at);
}

/** Reports every change of the data folder, in order. So the copy on the volume is always one that can be recovered. */
export function reportChanges(fs: MemoryFiles, emit: Emit): void {
  const pathOf = (file: string | MemoryNode) => dataPath(fs, file);
  const report: Emit = (event, bytes) => 'path' in event && event.path !== '' && emit(event, bytes);
  const after =
    <A extends unknown[], R>(call: (...args: A) => R, tell: (result: R, ...args: A) => void) =>
    (...args: A) => {
      const result = call(...args);
      tell(result, ...args);
      return result;
    };
  fs.mknod = after(fs.mknod, (node, _) =>
    report(
      fs.isDir(node.mode) ? { type: 'folder', path: pathOf(node) } : { type: 'resize', path: pathOf(node), at: 0 },
    ),
  );
  fs.write = after(fs.write, (count, stream, heap, from, _, at?) =>
    report(
      { type: 'write', path: pathOf(stream.node), at: at ?? stream.position - count },
      new Uint8Array(heap.buffer, heap.byteOffset + from, count),
    ),
  );
  fs.allocate = after(fs.allocate, (_, { node }, _at, _length) =>
    report({ type: 'resize', path: pathOf(node), at: node.usedBytes }),
  );
  fs.truncate = after(fs.truncate, (_, file, at) => report({ type: 'resize', path: pathOf(file), at }));
  fs.rename = after(fs.rename, (_, from, to) => report({ type: 'rename', path: pathOf(from), to: pathOf(to) }));
  fs.unlink = after(fs.unlink, (_, path) => report({ type: 'remove', path: pathOf(path) }));
  fs.rmdir = after(fs.rmdir, (_, path) => report({ type: 'remove', path: pathOf(path) }));
}
