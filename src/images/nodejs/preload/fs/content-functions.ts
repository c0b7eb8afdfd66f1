import fs from 'node:fs';
import { callBytesMax, firstDescriptor } from '../../call-frames.ts';
import { call } from './call-runtime.ts';
import { bytesOf, flagsOf, modeOf, optionsOf, toStats } from './fs-values.ts';

const { readSync, writeSync, closeSync, fstatSync } = fs;

/** The functions of `fs` that open, read and write files, in their synchronous form. */
export const contentFunctions = {
  open,
  close,
  read,
  write,
  readFile,
  writeFile,
  readv: forEachBuffer(read),
  writev: forEachBuffer(write),
  appendFile: (file: unknown, data: unknown, options?: unknown) =>
    writeFile(file, data, { ...optionsOf(options), flag: optionsOf(options).flag ?? 'a' }),
  copyFile(from: unknown, to: unknown, mode = 0): void {
    const flag = (mode & fs.constants.COPYFILE_EXCL) === 0 ? 'w' : 'wx';
    writeFile(to, readFile(from), { flag, mode: call('stat', from).mode });
  },
  fstat: (descriptor: number, options?: fs.StatOptions) =>
    isOfMachine(descriptor) ? fstatSync(descriptor, options) : toStats(call('fstat', descriptor), options),
  ftruncate: (descriptor: number, length = 0) => call('ftruncate', descriptor, length),
  truncate: (file: unknown, length = 0) =>
    withFile(file, 'r+', undefined, (descriptor) => call('ftruncate', descriptor, length)),
  fsync,
  fdatasync: fsync,
};

/** True for standard input and output, and for what Node.js has opened itself. */
function isOfMachine(descriptor: number): boolean {
  return !(descriptor >= firstDescriptor);
}

function open(path: unknown, flags?: unknown, mode?: unknown): number {
  return call('open', path, flagsOf(flags), modeOf(mode, 0o666));
}

function fsync(descriptor: number): void {
  if (!isOfMachine(descriptor)) void call('fsync', descriptor);
}

function close(descriptor: number): void {
  if (!isOfMachine(descriptor)) call('close', descriptor);
  else if (descriptor > 2) closeSync(descriptor); // closing /dev/stdout must leave standard output open
}

/** Reads the arguments after a buffer: offset, length and position, one by one or as an object. */
function partOf(buffer: unknown, args: readonly unknown[]): { bytes: Buffer; position: number } {
  const [offset, length, position] = args;
  const given = (typeof offset === 'object' && offset !== null ? offset : { offset, length, position }) as {
    readonly offset?: number | null;
    readonly length?: number | null;
    readonly position?: number | bigint | null;
  };
  const rest = bytesOf(buffer).subarray(given.offset ?? 0);
  return { bytes: rest.subarray(0, given.length ?? rest.length), position: Number(given.position ?? -1) };
}

function read(descriptor: number, buffer: unknown, ...args: unknown[]): number {
  const { bytes, position } = partOf(buffer, args);
  if (descriptor === 0) return bytes.length === 0 ? 0 : bytesOf(call('readInput', bytes.length)).copy(bytes);
  if (isOfMachine(descriptor)) return readSync(descriptor, bytes, 0, bytes.length, position < 0 ? null : position);
  let done = 0;
  while (done < bytes.length) {
    const part = call('read', descriptor, bytes.length - done, position < 0 ? -1 : position + done);
    bytes.set(part, done);
    done += part.length;
    if (part.length < callBytesMax) break;
  }
  return done;
}

function write(descriptor: number, data: unknown, ...args: unknown[]): number {
  const { bytes, position } =
    typeof data === 'string'
      ? { bytes: bytesOf(data, args[1]), position: typeof args[0] === 'number' ? args[0] : -1 }
      : partOf(data, args);
  if (isOfMachine(descriptor)) return writeSync(descriptor, bytes);
  for (let done = 0; done < bytes.length; done += callBytesMax)
    call('write', descriptor, position < 0 ? -1 : position + done, bytes.subarray(done, done + callBytesMax));
  return bytes.length;
}

function forEachBuffer(transfer: typeof read) {
  return (descriptor: number, buffers: readonly unknown[], position?: unknown): number => {
    let done = 0;
    for (const buffer of buffers)
      done += transfer(descriptor, buffer, { position: typeof position === 'number' ? position + done : null });
    return done;
  };
}

function readFile(file: unknown, options?: unknown): Buffer | string {
  const { encoding, flag = 'r' } = optionsOf(options);
  const small = typeof file !== 'number' && flag === 'r' ? call('readSmall', file) : undefined;
  const bytes = small === undefined ? withFile(file, flag, undefined, readToEnd) : bytesOf(small);
  if (encoding && encoding !== 'buffer') return bytes.toString(encoding);
  // Programs expect that `.buffer` has only the file, e.g. for WebAssembly.
  return bytes.length === bytes.buffer.byteLength ? bytes : bytesOf(new Uint8Array(bytes));
}

function readToEnd(descriptor: number): Buffer {
  const parts: Buffer[] = [];
  const buffer = Buffer.allocUnsafe(callBytesMax);
  for (let count = read(descriptor, buffer); count > 0; count = read(descriptor, buffer))
    parts.push(Buffer.from(buffer.subarray(0, count)));
  return Buffer.concat(parts);
}

function writeFile(file: unknown, data: unknown, options?: unknown): void {
  const { encoding, flag = 'w', mode, flush } = optionsOf(options);
  const bytes = bytesOf(data, encoding);
  withFile(file, flag, mode, (descriptor) => {
    for (let done = 0; done < bytes.length;) done += write(descriptor, bytes, done);
    if (flush === true) fsync(descriptor);
  });
}

/** `file` is a path, or a descriptor that stays open. */
function withFile<T>(file: unknown, flags: unknown, mode: unknown, work: (descriptor: number) => T): T {
  if (typeof file === 'number') return work(file);
  const descriptor = open(file, flags, mode);
  try {
    return work(descriptor);
  } finally {
    close(descriptor);
  }
}
