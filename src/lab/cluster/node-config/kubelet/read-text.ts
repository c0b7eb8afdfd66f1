import { decodeText } from '../../../../base/index.ts';
import { decodeTextFile, TextEncodingError } from '../../../../formats/index.ts';
import { FileError, type FileSystem } from '../../../../linux/kernel/index.ts';
import { withPathError } from '../path-error.ts';

/** A kubelet that fails parses its files again and again, so they must be small. */
const fileBytesMax = 64 * 1024;

/** Reads a configuration file in UTF-8 or UTF-16. Throws FileError. */
export function readText(files: FileSystem, path: string): string {
  const bytes = files.readFile(path.startsWith('/') ? path : `/${path}`);
  if (bytes.length > fileBytesMax) throw new FileError('EFBIG');
  try {
    // Only UTF-16 has NULs. In other files, bytes that are not UTF-8 are no error.
    return bytes.includes(0) ? decodeTextFile(bytes, 'The file') : decodeText(bytes);
  } catch (error) {
    throw error instanceof TextEncodingError ? new FileError('EINVAL', error.message) : error;
  }
}

/** Like readText, but throws in the words of Go's os.ReadFile. */
export function readAsGo(files: FileSystem, path: string): string {
  return withPathError('read', path, () => readText(files, path));
}
