import type { ByteDuplex, ByteReader, ByteWriter, Disposable } from '../base/index.ts';
import type { DiskReserve } from './disk-reserve.ts';
import type { NodeBinary } from './packages.ts';
import type { Tls } from './tls.ts';

/** Ports to everything that is not pure. Each port has a real and a simulated driver. */
export interface World {
  readonly clock: Clock;
  readonly random: Random;
  readonly disk: RootDisk;
  readonly sockets: Sockets;
  readonly processes: Processes;
  readonly tls: Tls;
}

/** The clock of the lab. All times are in milliseconds. */
export interface Clock {
  /** How many of its seconds pass in one second of the machine. Default: 1. */
  readonly speed?: number;
  /** Milliseconds since 1970 UTC. */
  nowMs(): number;
  /** Milliseconds since some fixed moment, with fractions. Never goes back, so use it to measure durations. */
  elapsedMs(): number;
  /** Calls run once, after delayMs (0 or less: as soon as pending work is done). Dispose to cancel. */
  schedule(delayMs: number, run: () => void): Disposable;
  /** Resolves after delayMs, or as soon as the signal aborts. */
  sleep(delayMs: number, signal?: AbortSignal): Promise<void>;
  /** Only a simulated clock has this: it stands still until the machine has done some work, such as compressing. */
  readonly holdFor?: ((work: Promise<unknown>) => void) | undefined;
}

export interface Random {
  /** A number in [0, 1). */
  next(): number;
  /** An RFC 4122 version 4 UUID. */
  uuid(): string;
  /** Random bytes. Only the real driver's bytes are safe for keys. */
  bytes(length: number): Uint8Array;
}

/** Files below one root folder; paths are relative, with forward slashes. Errors are DiskError. */
export interface Disk {
  /** Reads the whole file. Returns undefined if it does not exist. */
  read(path: string): Promise<Uint8Array | undefined>;
  /** Reads from an offset on, into memory of its own. Gives fewer bytes only at the file's end. The file must exist. */
  readPart(path: string, offset: number, bytesMax: number): Promise<Uint8Array>;
  /**
   * Replaces the file in one step, so that a crash leaves either the old or the new file: temporary file (name + .tmp),
   * fdatasync, rename, fsync of the folder. Parts are written one by one. The caller may reuse a part's buffer when the
   * next part is requested. If the content throws, the old file stays.
   */
  writeAtomic(path: string, content: Uint8Array | AsyncIterable<Uint8Array>): Promise<void>;
  /** Opens a file to append to. Creates the file and its folders if they do not exist. */
  openAppend(path: string): Promise<AppendFile>;
  /** The sorted names in a folder. Empty if the folder does not exist. */
  list(folder: string): Promise<readonly string[]>;
  /** Removes a file, or a folder with all that is in it. */
  remove(path: string): Promise<void>;
}

/** A disk whose root folder can be locked. */
export interface RootDisk extends Disk {
  /** Locks the folder for this process until disposed. Rejects with a DiskError ELOCKED that names the holder. */
  lock(): Promise<Disposable>;
  /** The room for what containers have written, until it is saved. The end of the lock releases it. */
  readonly reserve: DiskReserve;
}

export interface AppendFile {
  /** The file's length in bytes. */
  readonly lengthBytes: number;
  /** Appends bytes. They are durable only after the next sync() resolves. */
  append(bytes: Uint8Array): Promise<void>;
  /** fdatasync. If it rejects, everything appended since the last successful sync may be lost. */
  sync(): Promise<void>;
  close(): Promise<void>;
}

/** A disk operation failed. */
export class DiskError extends Error {
  readonly code: 'ENOSPC' | 'EIO' | 'EACCES' | 'ENOENT' | 'ELOCKED';
  constructor(code: DiskError['code'], message: string) {
    super(message);
    this.name = 'DiskError';
    this.code = code;
  }
}

/** Byte streams on the real machine's loopback, or inside the simulation. */
export interface Sockets {
  /** Listens on 127.0.0.1. Port 0 picks a free port. remotePort is the other end's port. Rejects with a SocketError. */
  listen(port: number, onConnection: (connection: ByteDuplex, remotePort: number) => void): Promise<SocketListener>;
  /** Connects to 127.0.0.1. Rejects with a SocketError. */
  connect(port: number): Promise<ByteDuplex>;
  /** True if a program accepts a connection at this address of the loopback. It sends nothing, and never rejects. */
  isListening(address: '127.0.0.1' | '::1', port: number): Promise<boolean>;
}

export interface SocketListener extends Disposable {
  readonly port: number;
}

/** A port could not be used. */
export class SocketError extends Error {
  readonly code: 'EADDRINUSE' | 'ECONNREFUSED' | 'EACCES' | 'ETIMEDOUT';
  constructor(code: SocketError['code'], message: string) {
    super(message);
    this.name = 'SocketError';
    this.code = code;
  }
}

/** Child processes that run a Node.js program. They all end when this process ends, for any reason. */
export interface Processes {
  /** The programs of containers that this driver can't run, such as `python`. Default: none. */
  readonly desktopOnlyPrograms?: ReadonlySet<string>;
  /** For a driver that downloads the programs' code: a container waits for the result, if there is one. Never rejects. */
  readonly untilProgramsLoadable?: () => Promise<unknown> | undefined;
  /**
   * The strictest confinement that works with the Node.js of this process. Pass it to `fork`. In Electron, the first
   * call tries it out, and rejects if no child process starts.
   */
  confinement(): Promise<Confinement>;
  /** Makes a private folder for one program, inside a folder of the machine. */
  makeFolder(parent: string): Promise<ProgramFolder>;
  /**
   * Starts a Node.js program. It gets no environment variables. It may read only its own folder and code, and may not
   * start programs or threads. It writes messages as lines of JSON to its file descriptor 3, and reads them from 5.
   */
  fork(spec: ForkSpec): ChildProcess;
  /** How many bytes this process itself uses for objects and buffers, and when Node.js would end it. */
  ownMemory(): { readonly usedBytes: number; readonly bytesMax: number };
}

/**
 * How much of Node.js' permission model a program runs under. `allow-addons`: it is kept away from the user's files and
 * programs, but Node.js would let it load native code. `none`: it has all the user's rights.
 */
export type Confinement = 'full' | 'allow-addons' | 'none';

/** A folder that a program can see. */
export interface ProgramFolder {
  /** Absolute, without links. */
  readonly path: string;
  /** The names of the program's local sockets begin with this on Windows, where local sockets are not files. */
  readonly socketPrefix: string | undefined;
  /** Writes files. A folder must come before its content. Skips names that Windows forbids. Rejects if the disk fails. */
  fill(files: Iterable<ProgramFile>): Promise<void>;
  /** Deletes files, links and folders with their content. No path may be below another. Rejects if the disk fails. */
  delete(paths: readonly string[]): Promise<void>;
  /** Deletes the folder. Call it after the program has ended. Never rejects. */
  remove(): Promise<void>;
}

/** Paths begin with a slash, which stands for the program's folder. */
export type ProgramFile =
  | { readonly kind: 'folder'; readonly path: string }
  | { readonly kind: 'file'; readonly path: string; readonly bytes: Uint8Array }
  /** target is a path like `path`. It must exist, and there may be no links on the way to it. */
  | { readonly kind: 'link'; readonly path: string; readonly target: string; readonly isFolder: boolean };

export interface ForkSpec {
  /** Default: the Node.js of this process. */
  readonly node?: NodeBinary | undefined;
  /** Default: `full`, under which Electron may crash. */
  readonly confinement?: Confinement;
  /** A CommonJS file. */
  readonly entryPath: string;
  readonly folder: ProgramFolder;
  /** The path of another folder, which the program may only read. */
  readonly codeFolder?: string;
  /** True if the program needs WebAssembly stack switching (JSPI), which older versions have only with a flag. */
  readonly needsStackSwitching?: boolean;
  /** Limit of the old-space heap, in MiB. */
  readonly heapMiBMax: number;
  /**
   * How much memory the program may use, besides what Node.js itself needs. A program that uses more is killed, if the
   * system can measure it.
   */
  readonly memoryBytesMax: number;
  /** Called for every message of the program. Check it: the program may send anything. */
  readonly onMessage?: (message: unknown) => void;
}

export interface ChildProcess {
  readonly pid: number;
  /** The entry file's path without links, as stack traces show it. */
  readonly entryPath: string;
  /**
   * Takes all memory that the process uses now, except `heapBytes`, as the runtime's own share. Call it while the process
   * waits for its program. Returns a function for the bytes that count against the limit, where the system can tell.
   */
  measureRuntime(heapBytes: number): () => number | undefined;
  readonly stdin: ByteWriter;
  readonly stdout: ByteReader;
  readonly stderr: ByteReader;
  /** The program's file descriptor 4, on which it can wait for an answer without its event loop. */
  readonly calls: ByteDuplex;
  send(message: unknown): void;
  /** Resolves when the process has ended and all its messages were delivered. */
  readonly exited: Promise<ProcessExit>;
  /**
   * Sends a signal. Returns false if this system lacks the signal: then tell the program by a message. SIGKILL always
   * works.
   */
  kill(signal: 'SIGTERM' | 'SIGKILL' | 'SIGINT' | 'SIGHUP' | 'SIGUSR2'): boolean;
}

export interface ProcessExit {
  readonly code: number | undefined;
  readonly signal: string | undefined;
  /** True if the process was killed because it used more than memoryBytesMax. */
  readonly isOutOfMemory: boolean;
}

/** The highest port of TCP and UDP. */
export const portMax = 65_535;
