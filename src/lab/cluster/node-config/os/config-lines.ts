import { FileError, type FileSystem, unlessFileError } from '../../../../linux/kernel/index.ts';
import { readText } from '../kubelet/read-text.ts';

const filesMax = 64;

/** The trimmed lines of a file, without comment lines and empty lines. A file that can't be read has none. */
export const configLines = (files: FileSystem, path: string): readonly string[] =>
  (unlessFileError(() => readText(files, path)) ?? '')
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => /^[^#;]/.test(line));

/** Why a file can't be read, if so. A command says this, where a boot skips the file. */
export function readProblem(files: FileSystem, path: string): string | undefined {
  try {
    readText(files, path);
    return undefined;
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    return error.message;
  }
}

/** The *.conf files of a folder in the order of their names, and then `last` if it exists. */
export function configPaths(files: FileSystem, folder: string, last: string): readonly string[] {
  const names = (unlessFileError(() => files.list(folder)) ?? []).filter((name) => name.endsWith('.conf'));
  return [...names.slice(0, filesMax).map((name) => `${folder}/${name}`), last].filter((path) => exists(files, path));
}

/** True for a link too, wherever it leads. */
export const exists = (files: FileSystem, path: string): boolean =>
  unlessFileError(() => files.find(path, false)) !== undefined;
