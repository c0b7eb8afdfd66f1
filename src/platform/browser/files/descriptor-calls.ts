import {
  type Encoding,
  type OptionsOrEncoding,
  type PathLike,
  parseData,
  parseFlags,
  parseMode,
  parseOffset,
  parseOptions,
  parsePath,
  parseTimeMs,
} from './call-arguments.ts';
import { constants } from './constants.ts';
import { FileError, fail, failWith, systemCall } from './file-error.ts';
import { lookUp } from './look-up.ts';
import { OpenFile } from './open-file.ts';
import { Stats } from './stats.ts';
import { tabFiles } from './tab-files.ts';

/* The synchronous functions of node:fs that open a file, or take a descriptor. */

/** A position in a file. Null, undefined and -1 mean the descriptor's own. */
export type Position = number | bigint | null | undefined;

/** A part of a buffer, and its position in a file. */
export interface Range {
  readonly offset?: number | undefined;
  readonly length?: number | undefined;
  readonly position?: Position;
}

/** The options of `writeFile` and `appendFile`. */
export interface WriteOptions {
  readonly flag?: string | number;
  readonly mode?: string | number;
  readonly flush?: boolean;
}

const openFilesMax = 65_536;
const openFiles = new Map<number, OpenFile>();
/** No number is used twice. The standard streams 0 to 2 are not files here. */
let lastDescriptor = 2;

/** `fs.openSync`. */
export function openSync(path: PathLike, flags: string | number = 'r', mode: string | number = 0o666): number {
  const text = parsePath(path);
  const file = systemCall('open', [text], () =>
    openFiles.size < openFilesMax ? new OpenFile(tabFiles, text, parseFlags(flags), parseMode(mode)) : fail('EMFILE'),
  );
  openFiles.set(++lastDescriptor, file);
  return lastDescriptor;
}

/** `fs.closeSync`. */
export function closeSync(descriptor: number): void {
  withFile('close', descriptor, (file) => file.close());
  openFiles.delete(descriptor);
}

/** `fs.readSync`. */
export function readSync(
  descriptor: number,
  buffer: ArrayBufferView,
  offset?: number | Range | null,
  length?: number,
  position?: Position,
): number {
  const part = selectRange(buffer, offset, length, position);
  return withFile('read', descriptor, (file) => file.read(part.bytes, part.position));
}

/** `fs.writeSync`. A text is followed by a position and an encoding. */
export function writeSync(
  descriptor: number,
  data: string | ArrayBufferView,
  offset?: number | Range | null,
  length?: number | Encoding,
  position?: Position,
): number {
  const part =
    typeof data === 'string'
      ? selectRange(parseData(data, length as Encoding), 0, undefined, offset as Position)
      : selectRange(data, offset, length as number | undefined, position);
  withFile('write', descriptor, (file) => file.write(part.bytes, part.position));
  return part.bytes.length;
}

/** `fs.fstatSync`. */
export const fstatSync = (descriptor: number, options?: { readonly bigint?: boolean }): Stats =>
  withFile('fstat', descriptor, ({ inode }) => new Stats(inode, options?.bigint === true));

/** `fs.ftruncateSync`. */
export const ftruncateSync = (descriptor: number, sizeBytes = 0): void =>
  withFile('ftruncate', descriptor, (file) => file.truncate(parseOffset(Math.max(0, sizeBytes))));

/** `fs.fchmodSync`. */
export const fchmodSync = (descriptor: number, mode: string | number): void =>
  withFile('fchmod', descriptor, ({ inode }) => tabFiles.update(inode, { mode: parseMode(mode) }));

/** `fs.futimesSync`. */
export const futimesSync = (descriptor: number, accessed: Date | number, modified: Date | number): void =>
  withFile('futime', descriptor, ({ inode }) =>
    tabFiles.update(inode, { accessedAtMs: parseTimeMs(accessed), modifiedAtMs: parseTimeMs(modified) }),
  );

/** Resolves when the file, and every change before it, is durable. A file that is not stored needs no wait. */
export async function syncDescriptor(descriptor: number, syscall: 'fsync' | 'fdatasync'): Promise<void> {
  try {
    await withFile(syscall, descriptor, ({ inode }) => tabFiles.sync(inode));
  } catch (error) {
    throw error instanceof FileError ? new FileError(error.code, syscall) : error;
  }
}

/** `fs.readFileSync`. */
export function readFileSync(
  path: PathLike | number,
  options?: OptionsOrEncoding<{ readonly flag?: string | number }>,
): string | Buffer {
  const { encoding, flag = 'r' } = parseOptions(options);
  const bytes = withDescriptor(path, flag, undefined, (descriptor) =>
    withFile('read', descriptor, (file) => {
      const buffer = Buffer.alloc(file.leftBytes);
      file.read(buffer);
      return buffer;
    }),
  );
  return encoding && encoding !== 'buffer' ? bytes.toString(encoding) : bytes;
}

/**
 * `fs.writeFileSync`. A tab can't block, so `flush` has no meaning here. What it is used for still holds: no later
 * change, such as a rename, is stored without these bytes.
 */
export function writeFileSync(
  path: PathLike | number,
  data: string | ArrayBufferView,
  options?: OptionsOrEncoding<WriteOptions>,
): void {
  const { encoding, flag = 'w', mode } = parseOptions(options);
  const bytes = parseData(data, encoding);
  if (typeof path === 'number') writeSync(path, bytes);
  else closeSync(openAndWrite(path, bytes, flag, mode));
}

/**
 * Opens a file and writes the bytes, and returns the descriptor. Unlike on Linux, a write that finds no room changes
 * nothing: an old file keeps its content, and a new one is not left behind.
 */
export function openAndWrite(path: PathLike, bytes: Uint8Array, flag: string | number, mode?: string | number): number {
  const flags = parseFlags(flag);
  const name = parsePath(path);
  const found = systemCall('open', [name], () => lookUp(tabFiles, name, 'follow'));
  const { O_TRUNC, O_APPEND } = constants;
  const isReplaced = (flags & O_TRUNC) !== 0 && found.inode?.kind === 'file';
  const descriptor = openSync(path, isReplaced ? flags & ~(O_TRUNC | O_APPEND) : flags, mode);
  try {
    writeSync(descriptor, bytes);
    if (isReplaced) ftruncateSync(descriptor, bytes.length);
    return descriptor;
  } catch (error) {
    closeSync(descriptor);
    if (found.inode === undefined) tabFiles.unlink(found);
    throw error;
  }
}

/** `fs.appendFileSync`. */
export function appendFileSync(
  path: PathLike | number,
  data: string | ArrayBufferView,
  options?: OptionsOrEncoding<WriteOptions>,
): void {
  writeFileSync(path, data, { flag: 'a', ...parseOptions(options) });
}

/** `fs.truncateSync`. */
export const truncateSync = (path: PathLike, sizeBytes = 0): void =>
  withDescriptor(path, 'r+', undefined, (descriptor) => ftruncateSync(descriptor, sizeBytes));

function withFile<T>(syscall: string, descriptor: number, run: (file: OpenFile) => T): T {
  return systemCall(syscall, [], () => run(openFiles.get(descriptor) ?? fail('EBADF')));
}

function withDescriptor<T>(
  path: PathLike | number,
  flags: string | number,
  mode: string | number | undefined,
  run: (descriptor: number) => T,
): T {
  if (typeof path === 'number') return run(path);
  const descriptor = openSync(path, flags, mode);
  try {
    return run(descriptor);
  } finally {
    closeSync(descriptor);
  }
}

function selectRange(buffer: ArrayBufferView, offset?: number | Range | null, length?: number, position?: Position) {
  const range: Range = typeof offset === 'object' && offset ? offset : { offset: offset ?? 0, length, position };
  const whole = parseData(buffer);
  const start = parseOffset(range.offset ?? 0);
  const end = start + parseOffset(range.length ?? whole.length - start);
  if (end > whole.length) failWith('ERR_OUT_OF_RANGE', 'The value of "length" is out of range');
  const at = range.position ?? -1;
  return { bytes: whole.subarray(start, end), position: Number(at) === -1 ? undefined : parseOffset(at) };
}
