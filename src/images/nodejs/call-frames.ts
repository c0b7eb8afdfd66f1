/**
 * How a Node.js program asks the runtime for its container's files and processes. It sends one frame and waits for
 * one frame. A frame has two lengths of 4 bytes each, JSON, and the bytes that are read or written.
 */
import type { PythonFile } from '../../platform/index.ts';

/** The two lengths at the start of a frame. */
export const frameHeadBytes = 8;
/** The longest JSON of a call, in bytes. Two long paths fit. */
export const jsonBytesMax = 64 * 1024;
/** How many bytes one call reads or writes. */
export const callBytesMax = 1024 * 1024;
/** The descriptors of a container's files start here. Lower ones belong to the machine's process. */
export const firstDescriptor = 10_000;

/** The flags of open(2). Their numbers differ between systems, so they travel by name. */
export interface OpenFlags {
  readonly reads: boolean;
  readonly writes: boolean;
  readonly creates: boolean;
  readonly isExclusive: boolean;
  readonly truncates: boolean;
  readonly appends: boolean;
}

/** What stat(2) tells. `mode` includes the file's type. */
export interface FileFacts {
  readonly mode: number;
  readonly size: number;
  readonly ino: number;
  readonly uid: number;
  readonly gid: number;
  readonly mtimeMs: number;
}

/** The bits of a mode that tell a file's type. Linux: S_IFREG and others. */
export const typeBits = { file: 0o100000, folder: 0o040000, link: 0o120000, device: 0o020000 } as const;

/** The calls for files. Paths are absolute paths of the container. The position -1 means: where the last call ended. */
export interface FileCalls {
  /** Returns 0, 1 or 2 for /dev/stdin, /dev/stdout and /dev/stderr. */
  open(path: string, flags: OpenFlags, mode: number): number;
  close(descriptor: number): void;
  read(descriptor: number, length: number, position: number): Uint8Array;
  write(descriptor: number, position: number, bytes: Uint8Array): void;
  ftruncate(descriptor: number, length: number): void;
  /** The only call whose answer takes time. */
  fsync(descriptor: number): Promise<void>;
  fstat(descriptor: number): FileFacts;
  /** The path at which a file was opened. */
  pathOf(descriptor: number): string;
  /** A whole file in one call. Undefined if it is large, or a device. */
  readSmall(path: string): Uint8Array | undefined;
  stat(path: string): FileFacts;
  lstat(path: string): FileFacts;
  statfs(path: string): { readonly usedBytes: number; readonly bytesMax: number };
  access(path: string, mode: number): void;
  scandir(path: string): readonly (readonly [name: string, kind: keyof typeof typeBits])[];
  /** For a file, or each file of a folder: its name, and a text that changes when the file changes. */
  watch(path: string): readonly (readonly [name: string, stamp: string])[];
  realpath(path: string): string;
  readlink(path: string): string;
  mkdir(path: string, mode: number): void;
  rmdir(path: string): void;
  unlink(path: string): void;
  rename(from: string, to: string): void;
  link(from: string, to: string): void;
  readonly symlink: (target: string, path: string) => void;
  chmod(path: string, mode: number): void;
  chown(path: string, uid: number, gid: number): void;
  utime(path: string, modifiedAtMs: number): void;
}

/** A program to start. In `stdio`, a number is a descriptor of the parent. */
export interface SpawnRequest {
  readonly args: readonly string[];
  /** Each is NAME=value. */
  readonly environment: readonly string[];
  readonly stdio: readonly ('pipe' | 'ignore' | number)[];
  readonly isDetached: boolean;
  /** How much the parent has printed so far. What the child prints must come after that. */
  readonly printedBytes: number;
}

/** How a child has ended. */
export interface ChildExit {
  readonly code: number | null;
  readonly signal: string | null;
}

/** The calls for other processes of the container. */
export interface ProcessCalls {
  /** The bytes are a SpawnRequest as JSON. `pipes` has the parent's descriptor for each pipe of `stdio`. */
  spawn(
    folder: string,
    request: Uint8Array,
  ): Promise<{ readonly pid: number; readonly pipes: readonly (number | null)[] }>;
  /** Without the name of a signal, it only checks that the process exists. */
  kill(pid: number, signal: string): void;
  /** Gives a child its input, and waits for its end. The output is base64. A timeout of 0 means none. */
  collect(
    pid: number,
    timeoutMs: number,
    bytesMax: number,
    signal: string,
    input: Uint8Array,
  ): Promise<{
    readonly exit: ChildExit;
    readonly output: readonly (string | null)[];
    readonly failure: string | undefined;
  }>;
}

/** These are calls, because on Windows a message can stay in its buffer until the program yields. */
interface SignalCalls {
  /** Says if the program handles a signal. */
  handleSignal(name: string, isHandled: boolean): void;
}

interface InputCalls {
  /** Waits for standard input, and takes at most so many bytes. The result is empty at its end. */
  readInput(length: number): Promise<Uint8Array>;
}

/** The calls that only Python makes. */
export interface PythonCalls {
  /** What saveBytecode has got under this key, from a container of the same image. */
  loadBytecode(key: string): Uint8Array | undefined;
  saveBytecode(key: string, bytes: Uint8Array): void;
  /** Asks the package index for the files of a project. A string is the reason of a failure. */
  listProject(project: string): Promise<readonly PythonFile[] | string>;
  /** Downloads one of these files. A string is the reason of a failure. */
  fetchFile(project: string, name: string): Promise<Uint8Array | string>;
  /** When the child has ended, its process goes on as another program. The bytes are a SpawnRequest as JSON. */
  exec(folder: string, request: Uint8Array): void;
  /** Says that this Node.js can't run Python. The child then ends. */
  lackStackSwitching(version: string): void;
}

/** Everything that a program can ask for. */
export type Calls = FileCalls & ProcessCalls & SignalCalls & InputCalls & PythonCalls;

/** The JSON of an answer. With `isBytes`, the result is the frame's bytes. */
export interface FileAnswer {
  readonly value?: unknown;
  readonly isBytes?: boolean;
  readonly code?: string;
}

/** Makes a frame. */
export function encodeFrame(value: unknown, bytes?: Uint8Array): Buffer {
  const json = JSON.stringify(value);
  const jsonBytes = Buffer.byteLength(json);
  const frame = Buffer.allocUnsafe(frameHeadBytes + jsonBytes + (bytes?.length ?? 0));
  frame.writeUInt32LE(jsonBytes, 0);
  frame.writeUInt32LE(bytes?.length ?? 0, 4);
  frame.write(json, frameHeadBytes);
  if (bytes !== undefined) frame.set(bytes, frameHeadBytes + jsonBytes);
  return frame;
}

/** The length of a whole frame in bytes, from its head. */
export function frameLength(head: Buffer): number {
  return frameHeadBytes + head.readUInt32LE(0) + head.readUInt32LE(4);
}

/** Reads a whole frame. Throws if its JSON is invalid. */
export function decodeFrame(frame: Buffer): { readonly value: unknown; readonly bytes: Buffer } {
  const end = frameHeadBytes + frame.readUInt32LE(0);
  return { value: JSON.parse(frame.toString('utf8', frameHeadBytes, end)), bytes: frame.subarray(end) };
}
