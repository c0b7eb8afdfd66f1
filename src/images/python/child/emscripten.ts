/** The parts of Emscripten's runtime that the lab uses. Pyodide's types leave them out. */

/** An open file. Descriptors that were duplicated share its node, flags and position. */
export interface Stream<Node = unknown> {
  readonly fd: number;
  readonly node: Node;
  readonly path: string;
  flags: number;
  readonly position: number;
}

/** What Emscripten asks of an open file. `heap` is the interpreter's memory. */
export interface StreamOperations<Node> {
  read(stream: Stream<Node>, heap: Int8Array, offset: number, length: number, position: number): number;
  write(stream: Stream<Node>, heap: Int8Array, offset: number, length: number, position: number): number;
  getattr(stream: Stream<Node>): object;
  close(stream: Stream<Node>): void;
  dup(stream: Stream<Node>): void;
  llseek?(stream: Stream<Node>, offset: number, whence: number): number;
  fsync?(stream: Stream<Node>): number;
  ioctl?(stream: Stream<Node>, request: number, pointer: number): number;
}

export interface EmscriptenFiles {
  readonly ErrnoError: new (errno: number) => Error;
  readonly streams: (Stream | null)[];
  currentPath: string;
  createStream(fields: object, descriptor?: number): Stream;
  getStreamChecked(descriptor: number): Stream;
}

export interface EmscriptenModule {
  readonly FS: EmscriptenFiles;
  /** Emscripten's numbers of errors, which are not those of Linux. */
  readonly ERRNO_CODES: Readonly<Record<string, number>>;
  readonly HEAP8: Int8Array;
  readonly HEAP32: Int32Array;
  readonly API: { restoreSnapshot(snapshot: Uint8Array): unknown };
  readonly __PyRuntime: number;
  readonly __PyEM_EMSCRIPTEN_TRAMPOLINE_OFFSET: number;
  /** Returns a pointer by which C can call the function. The signature has a letter for the result and each parameter. */
  addFunction(work: (a: number, b: number, c: number, d: number) => number, signature: string): number;
  _PyObject_Vectorcall(callable: number, args: number, count: number, names: number): number;
  _PyThreadState_Get(): number;
  _sbrk(increment: number): number;
}

/** The flags of open(2). */
export const openFlags = {
  write: 1,
  readWrite: 2,
  create: 0o100,
  exclusive: 0o200,
  truncate: 0o1000,
  append: 0o2000,
  nonBlocking: 0o4000,
} as const;

/** Makes the error that a system call turns into errno. */
export function errnoError({ FS, ERRNO_CODES }: EmscriptenModule, code: string | undefined): Error {
  // Linux's number for EFBIG is WebAssembly's for EINTR, so CPython's buffered files would try again forever.
  const name = code === 'EFBIG' ? 'EOVERFLOW' : code;
  return new FS.ErrnoError(ERRNO_CODES[name ?? ''] ?? ERRNO_CODES['EIO'] ?? 0);
}

/** A view of a part of the interpreter's memory. */
export function viewOf(heap: Int8Array, offset: number, length: number): Buffer {
  return Buffer.from(heap.buffer, heap.byteOffset + offset, length);
}

/** What Emscripten wants from stat(2). */
export function statOf(facts: {
  mode: number;
  size?: number;
  ino?: number;
  uid?: number;
  gid?: number;
  mtimeMs?: number;
}): object {
  const { mode, size = 0, ino = 0, uid = 0, gid = 0, mtimeMs = 0 } = facts;
  const time = new Date(mtimeMs);
  const blocks = Math.ceil(size / 512);
  return { dev: 1, nlink: 1, rdev: 0, mode, size, ino, uid, gid, blocks, atime: time, mtime: time, ctime: time };
}
