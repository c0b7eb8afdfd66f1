import {
  type ByteReader,
  type ByteWriter,
  concatBytes,
  createDeferred,
  type Deferred,
  type Disposable,
} from '../../../base/index.ts';
import { type DeviceNode, type FileNode, FileError, type FileSystemNode, fileBytes } from '../files/inodes.ts';
import type { Volume } from '../files/volume.ts';
import type { User } from './capabilities.ts';
import type { ScreenState } from './screen-state.ts';

/** Waits for one chunk. cancel() lets the next reader wait instead, and loses no data. */
export interface PendingRead {
  readonly chunk: Promise<Uint8Array | undefined>;
  cancel(): void;
}

/** A read that does not have to wait. */
function readAtOnce(chunk: Uint8Array | undefined): PendingRead {
  return { chunk: Promise.resolve(chunk), cancel: () => undefined };
}

/** What a program can do with the terminal behind a file. */
export interface TerminalControl {
  /** In raw mode, for a shell that edits lines itself, input passes unchanged. */
  mode: 'canonical' | 'raw';
  /** False while canonical mode does not show what is typed. */
  echoes: boolean;
  /** True if there is input that no program has read. */
  readonly hasInput: boolean;
  readonly screen: Readonly<Pick<ScreenState, 'column' | 'isRowEmpty' | 'writeCount' | 'resetSequence'>>;
  readonly columns: number;
  readonly rows: number;
  /** Ctrl-C sends its signal to this process group. Undefined: no signals are sent. */
  foregroundGroup: number | undefined;
  /** Opens a file that writes to the terminal. */
  openOutput(): OpenFile;
  /** Adds input as if the user had typed it. */
  type(bytes: Uint8Array): void;
  /** Ends the reads that are waiting, as Ctrl-D does. */
  endReads(): void;
  /** Fires when columns or rows have changed. */
  onResize(listener: () => void): Disposable;
}

/** An open file (Linux: an open file description). Several processes may share it, so it counts references. */
export abstract class OpenFile {
  private references = 1;

  /** The terminal behind this file, if any. isatty uses it. */
  get terminal(): TerminalControl | undefined {
    return undefined;
  }

  retain(): this {
    this.references++;
    return this;
  }

  release(): void {
    this.references--;
    if (this.references === 0) this.onLastRelease();
  }

  /**
   * Reads the next bytes. The chunk is undefined at the end. Rejects with FileError EBADF if the file can't be read.
   */
  read(): PendingRead {
    return { chunk: Promise.reject(new FileError('EBADF')), cancel: () => undefined };
  }

  /** Returns bytes that were read too early. The next read gets them first. */
  unread(_bytes: Uint8Array): void {
    throw new FileError('EBADF');
  }

  /**
   * Writes bytes. Returns a promise if the writer must wait. Rejects with StreamClosedError if there is no reader any
   * more.
   */
  write(_chunk: Uint8Array): Promise<void> | undefined {
    throw new FileError('EBADF');
  }

  protected onLastRelease(): void {}
}

/** The reading end of a byte stream. If several processes wait, each chunk goes to one of them. */
export class StreamInput extends OpenFile {
  private readonly reader: ByteReader;
  private pending: Uint8Array | undefined;
  private waiters: Deferred<Uint8Array | undefined>[] = [];
  private isReading = false;
  private isEnded = false;

  constructor(reader: ByteReader) {
    super();
    this.reader = reader;
  }

  override read(): PendingRead {
    const bytes = this.pending;
    this.pending = undefined;
    if (bytes !== undefined || this.isEnded) return readAtOnce(bytes);
    const waiter = createDeferred<Uint8Array | undefined>();
    this.waiters.push(waiter);
    this.pump();
    return {
      chunk: waiter.promise,
      cancel: () => {
        this.waiters = this.waiters.filter((candidate) => candidate !== waiter);
      },
    };
  }

  override unread(bytes: Uint8Array): void {
    if (bytes.length === 0) return;
    this.pending = this.pending === undefined ? bytes : concatBytes([bytes, this.pending]);
  }

  protected override onLastRelease(): void {
    this.reader.cancel();
  }

  private pump(): void {
    if (this.isReading) return;
    this.isReading = true;
    this.reader.read().then(
      (chunk) => {
        this.isReading = false;
        if (chunk === undefined) {
          this.isEnded = true;
          for (const waiter of this.waiters) waiter.resolve(undefined);
          this.waiters = [];
          return;
        }
        const waiter = this.waiters.shift();
        if (waiter === undefined) this.unread(chunk);
        else waiter.resolve(chunk);
        if (this.waiters.length > 0) this.pump();
      },
      (error: unknown) => {
        this.isReading = false;
        this.isEnded = true;
        for (const waiter of this.waiters) waiter.reject(error);
        this.waiters = [];
      },
    );
  }
}

/** The writing end of a byte stream. The stream ends when the last reference is closed. */
export class StreamOutput extends OpenFile {
  private readonly writer: ByteWriter;

  constructor(writer: ByteWriter) {
    super();
    this.writer = writer;
  }

  override write(chunk: Uint8Array): Promise<void> {
    return this.writer.write(chunk);
  }

  protected override onLastRelease(): void {
    this.writer.end();
  }
}

/** One end of two pipes, one for each direction. Linux: socketpair. */
export class SocketEnd extends StreamInput {
  private readonly writer: ByteWriter;

  constructor(reader: ByteReader, writer: ByteWriter) {
    super(reader);
    this.writer = writer;
  }

  override write(chunk: Uint8Array): Promise<void> {
    return this.writer.write(chunk);
  }

  /** Ends what this side writes. */
  end(): void {
    this.writer.end();
  }

  protected override onLastRelease(): void {
    super.onLastRelease();
    this.end();
  }
}

/** Passes bytes to a function, for example to a container's log. */
export class FunctionOutput extends OpenFile {
  private readonly onWrite: (chunk: Uint8Array) => Promise<void> | undefined;

  constructor(onWrite: (chunk: Uint8Array) => Promise<void> | undefined) {
    super();
    this.onWrite = onWrite;
  }

  override write(chunk: Uint8Array): Promise<void> | undefined {
    return this.onWrite(chunk);
  }
}

const fileReadBytesMax = 64 * 1024;

/** An open regular file with its position. */
export class FileHandle extends OpenFile {
  readonly node: FileNode;
  private readonly volume: Volume | undefined;
  private readonly appends: boolean;
  private readonly nowMs: () => number;
  /** Where the next read or write begins, in bytes. */
  position = 0;
  /** The content of a generated file when reading began. */
  private snapshot: Uint8Array | undefined;

  /** volume: the volume to write to. Undefined: read-only. */
  constructor(
    node: FileNode,
    volume: Volume | undefined,
    options: { readonly appends: boolean; readonly nowMs: () => number },
  ) {
    super();
    this.node = node;
    this.volume = volume;
    this.appends = options.appends;
    this.nowMs = options.nowMs;
    if (volume?.watcher !== undefined && !options.appends) (volume.writers ??= new Set()).add(this);
  }

  override read(): PendingRead {
    if (this.node.generate !== undefined) this.snapshot ??= this.node.generate();
    const chunk =
      this.node.readAt?.(this.position, fileReadBytesMax) ??
      (this.snapshot ?? fileBytes(this.node)).slice(this.position, this.position + fileReadBytesMax);
    this.position += chunk.length;
    return readAtOnce(chunk.length === 0 ? undefined : chunk);
  }

  override unread(bytes: Uint8Array): void {
    this.position -= bytes.length;
  }

  override write(chunk: Uint8Array): undefined {
    if (this.volume === undefined) throw new FileError('EBADF');
    if (this.appends) this.volume.append(this.node, chunk, this.nowMs());
    else this.volume.writeAt(this.node, this.position, chunk, this.nowMs());
    this.position = this.appends ? this.node.lengthBytes : this.position + chunk.length;
  }

  protected override onLastRelease(): void {
    this.volume?.writers?.delete(this);
    this.node.close?.();
  }
}

/** A device. Without arguments, it is /dev/null. */
export class DeviceFile extends OpenFile {
  private readonly fill: (() => Uint8Array) | undefined;
  private readonly isFull: boolean;
  private rest: Uint8Array | undefined;

  /** `fill` returns the bytes of a read. Without it, reads are at the end of the file. */
  constructor(fill?: () => Uint8Array, isFull = false) {
    super();
    this.fill = fill;
    this.isFull = isFull;
  }

  override read(): PendingRead {
    const chunk = this.rest ?? this.fill?.();
    this.rest = undefined;
    return readAtOnce(chunk);
  }

  override unread(bytes: Uint8Array): void {
    this.rest = bytes;
  }

  override write(_chunk: Uint8Array): undefined {
    if (this.isFull) throw new FileError('ENOSPC');
  }
}

/** An entry of /proc/PID/fd. */
export interface DescriptorNode extends DeviceNode {
  readonly device: 'descriptor';
  /** Returns the file that the process has open, without a new reference. Throws FileError. */
  fileFor(user: User): OpenFile;
}

/** True for an entry of /proc/PID/fd. */
export function isDescriptorNode(node: FileSystemNode): node is DescriptorNode {
  return node.kind === 'device' && node.device === 'descriptor';
}
