/**
 * The system calls of jq. The package's own keep all input and output in memory, trim the output, and have neither
 * files nor variables. These ask jq's process instead. Layouts and numbers are those of Emscripten and WASI.
 */
import { decodeText, encodeText, ownValue } from '../../base/index.ts';
import type { JqAnswer, JqRequest, JqStart } from './messages.ts';

/** Thrown through the WebAssembly when jq ends. */
export class JqExit extends Error {
  readonly exitCode: number;
  constructor(exitCode: number) {
    super('exit');
    this.exitCode = exitCode;
  }
}

const errorNumbers = {
  EACCES: 2,
  EBADF: 8,
  EINVAL: 28,
  EIO: 29,
  EISDIR: 31,
  ELOOP: 32,
  ENOENT: 44,
  ENOTDIR: 54,
  ERANGE: 68,
  ESPIPE: 70,
};
const errorNumber = (name: string): number => ownValue(errorNumbers, name) ?? errorNumbers.EIO;

/** jq writes line by line. Its output is collected up to this size and age, and until it reads or ends. */
const heldBytesMax = 64 * 1024;
const heldMsMax = 20;
/** How much one request reads. jq itself reads 1 KiB at a time. */
const readBytesMax = 64 * 1024;

/** The system calls of one run. A method has the name and the arguments of its call; pointers are numbers. */
export class SystemCalls {
  private readonly start: JqStart;
  private readonly askProcess: (request: JqRequest) => JqAnswer;
  private readonly memory: () => ArrayBuffer;
  private readonly environment: readonly Uint8Array[];
  private readonly unread = new Map<number, Uint8Array>();
  private readonly held = { descriptor: 1, bytes: new Uint8Array(heldBytesMax), length: 0 };
  private flushedAtMs = Number.NEGATIVE_INFINITY;

  /** `memory` is a function, because the buffer changes when the memory grows. */
  constructor(start: JqStart, askProcess: (request: JqRequest) => JqAnswer, memory: () => ArrayBuffer) {
    this.askProcess = askProcess;
    this.start = start;
    this.memory = memory;
    this.environment = start.environment.map((variable) => encodeText(`${variable}\0`));
  }

  /** Files are only read. */
  openat(path: number): number {
    const { error, descriptor = 0 } = this.ask({ type: 'open', path: this.stringAt(path) });
    return error === undefined ? descriptor : -errorNumber(error);
  }

  stat(path: number, result: number): number {
    const { error, isFolder } = this.ask({ type: 'stat', path: this.stringAt(path) });
    return error === undefined ? this.fstat(result, isFolder) : -errorNumber(error);
  }

  /** jq looks only at the type of a file. */
  fstat(result: number, isFolder = false): number {
    this.bytesAt(result, 96).fill(0);
    this.setNumber(result + 4, isFolder ? 0o040755 : 0o100644);
    return 0;
  }

  getcwd(buffer: number, size: number): number {
    const bytes = encodeText(`${this.start.workingFolder}\0`);
    if (bytes.length > size) return -errorNumbers.ERANGE;
    this.bytesAt(buffer, size).set(bytes);
    return bytes.length;
  }

  /** Says that a path is no link, so that realpath keeps it. */
  readlinkat(): number {
    return -errorNumbers.EINVAL;
  }

  seek(): number {
    return errorNumbers.ESPIPE;
  }

  /** isatty asks for the type: 2 is a terminal, 4 a file. */
  fdstat(descriptor: number, result: number): number {
    this.bytesAt(result, 24).fill(0)[0] = this.start.isTerminal[descriptor] === true ? 2 : 4;
    return 0;
  }

  close(descriptor: number): number {
    this.unread.delete(descriptor);
    this.ask({ type: 'close', descriptor });
    return 0;
  }

  read(descriptor: number, vectors: number, count: number, result: number): number {
    let bytes = this.unread.get(descriptor);
    if (bytes === undefined || bytes.length === 0) {
      const answer = this.ask({ type: 'read', descriptor, bytesMax: readBytesMax });
      if (answer.error !== undefined) return errorNumber(answer.error);
      bytes = answer.bytes ?? new Uint8Array(0);
    }
    let length = 0;
    for (const buffer of this.buffersAt(vectors, count)) {
      const part = bytes.subarray(length, length + buffer.length);
      buffer.set(part);
      length += part.length;
    }
    this.unread.set(descriptor, bytes.subarray(length));
    this.setNumber(result, length);
    return 0;
  }

  /** Takes at most `heldBytesMax`. The C library calls again for the rest. */
  write(descriptor: number, vectors: number, count: number, result: number): number {
    if (descriptor !== this.held.descriptor) this.flush();
    this.held.descriptor = descriptor;
    let length = 0;
    for (const buffer of this.buffersAt(vectors, count)) {
      const part = buffer.subarray(0, heldBytesMax - this.held.length);
      this.held.bytes.set(part, this.held.length);
      this.held.length += part.length;
      length += part.length;
    }
    this.setNumber(result, length);
    if (this.held.length === heldBytesMax || performance.now() - this.flushedAtMs > heldMsMax) this.flush();
    return 0;
  }

  /** Writes the output that is held, and waits until its reader has room. */
  flush(): void {
    const { descriptor, bytes, length } = this.held;
    if (length === 0) return;
    this.held.length = 0;
    this.ask({ type: 'write', descriptor, bytes: bytes.slice(0, length) });
    this.flushedAtMs = performance.now();
  }

  environSizes(count: number, size: number): number {
    this.setNumber(count, this.environment.length);
    this.setNumber(
      size,
      this.environment.reduce((sum, { length }) => sum + length, 0),
    );
    return 0;
  }

  environ(pointers: number, buffer: number): number {
    this.putStrings(this.environment, pointers, buffer);
    return 0;
  }

  /** Copies strings into a buffer, and their addresses into an array of pointers. */
  putStrings(strings: readonly Uint8Array[], pointers: number, buffer: number): void {
    let address = buffer;
    for (const [index, bytes] of strings.entries()) {
      this.setNumber(pointers + 4 * index, address);
      this.bytesAt(address, bytes.length).set(bytes);
      address += bytes.length;
    }
  }

  private ask(request: JqRequest): JqAnswer {
    this.flush();
    return this.askProcess(request);
  }

  private buffersAt(vectors: number, count: number): readonly Uint8Array[] {
    const numbers = new Uint32Array(this.memory(), vectors, 2 * count);
    return Array.from({ length: count }, (_, index) =>
      this.bytesAt(numbers[2 * index] ?? 0, numbers[2 * index + 1] ?? 0),
    );
  }

  private bytesAt(address: number, length?: number): Uint8Array {
    return new Uint8Array(this.memory(), address, length);
  }

  private stringAt(address: number): string {
    const rest = this.bytesAt(address);
    return decodeText(rest.subarray(0, rest.indexOf(0)));
  }

  private setNumber(address: number, value: number): void {
    new DataView(this.memory()).setUint32(address, value, true);
  }
}
