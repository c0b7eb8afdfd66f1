/** Linux's number and libuv's text for each error of the file system. */
const errors = {
  EPERM: [1, 'operation not permitted'],
  ENOENT: [2, 'no such file or directory'],
  EIO: [5, 'i/o error'],
  EBADF: [9, 'bad file descriptor'],
  EACCES: [13, 'permission denied'],
  EBUSY: [16, 'resource busy or locked'],
  EEXIST: [17, 'file already exists'],
  ENOTDIR: [20, 'not a directory'],
  EISDIR: [21, 'illegal operation on a directory'],
  EINVAL: [22, 'invalid argument'],
  EMFILE: [24, 'too many open files'],
  ENOSPC: [28, 'no space left on device'],
  EROFS: [30, 'read-only file system'],
  ENAMETOOLONG: [36, 'name too long'],
  ENOTEMPTY: [39, 'directory not empty'],
  ELOOP: [40, 'too many symbolic links encountered'],
} as const;

/** The code of an error of the file system. */
export type FileErrorCode = keyof typeof errors;

/** An error with the fields of those from node:fs. */
export class FileError extends Error {
  readonly code: FileErrorCode;
  readonly errno: number;

  constructor(code: FileErrorCode, syscall?: string, path?: string, dest?: string) {
    const [number, text] = errors[code];
    const paths = [path, dest].flatMap((each) => (each === undefined ? [] : ` '${each}'`)).join(' ->');
    super(`${code}: ${text}${syscall === undefined ? '' : `, ${syscall}${paths}`}`);
    this.code = code;
    this.errno = -number;
    Object.assign(this, syscall && { syscall }, path !== undefined && { path }, dest !== undefined && { dest });
  }
}

/** Throws a FileError. `systemCall` adds the call and its paths. */
export function fail(code: FileErrorCode): never {
  throw new FileError(code);
}

/** Runs one call of the file system, and names it and its paths in a FileError, as Node.js does. */
export function systemCall<T>(syscall: string, [path, dest]: readonly string[], run: () => T): T {
  try {
    return run();
  } catch (error) {
    throw error instanceof FileError ? new FileError(error.code, syscall, path, dest) : error;
  }
}

/** Throws one of Node.js' own errors, whose code starts with ERR_. */
export function failWith(code: `ERR_${string}`, text: string): never {
  throw Object.assign(code.startsWith('ERR_INVALID_') ? new TypeError(text) : new Error(text), { code });
}
