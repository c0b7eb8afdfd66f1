import {
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  realpathSync,
  statSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { writeUserFile } from '../../../platform/real/index.ts';
import { removeSync } from '../../../platform/real/systems/index.ts';
import type { Files } from '../machine.ts';

const goTexts: Readonly<Record<string, string>> = {
  ENOENT: 'no such file or directory',
  EACCES: 'permission denied',
  EPERM: 'operation not permitted',
  EISDIR: 'is a directory',
  ENOTDIR: 'not a directory',
  EEXIST: 'file exists',
  ENOSPC: 'no space left on device',
  EROFS: 'read-only file system',
  EFBIG: 'file too large',
};

/**
 * The machine's files. Relative paths start at the working folder. Errors have Go's texts. Uses blocking calls: loading
 * Node.js' asynchronous functions takes longer than reading the files.
 */
export function createNodeFiles(workingFolder: string): Files {
  const at = (...parts: readonly string[]) => path.resolve(workingFolder, ...parts);
  return {
    read: (file) => told('open', file, () => readFileSync(at(file))),
    write: (file, ...rest) => told('open', file, () => writeUserFile(at(file), ...rest)),
    async stat(file) {
      try {
        const facts = statSync(at(file));
        return {
          isFolder: facts.isDirectory(),
          sizeBytes: facts.size,
          mode: facts.mode & 0o777,
          modifiedMs: facts.mtimeMs,
          changedMs: facts.ctimeMs,
        };
      } catch {
        return undefined;
      }
    },
    list: async (folder) => (await told('open', folder, () => readdirSync(at(folder)))).sort(),
    async makeFolder(folder) {
      await told('mkdir', folder, () => mkdirSync(at(folder), { recursive: true }));
    },
    makeTemporaryFolder: async (prefix) => mkdtempSync(path.join(tmpdir(), prefix)),
    remove: (file) => told('remove', file, () => removeSync(at(file))),
    join: path.join,
    isAbsolute: path.isAbsolute,
    resolve: at,
    realPath: async (file) => realPath(at(file)),
    async linkTarget(file) {
      const facts = lstatSync(at(file), { throwIfNoEntry: false });
      return facts?.isSymbolicLink() === true ? readlinkSync(at(file)) : undefined;
    },
  };
}

/**
 * Resolves all links of a path. The error names the first part of the path that is missing. Go: filepath.EvalSymlinks.
 */
function realPath(file: string): string {
  try {
    return realpathSync.native(file);
  } catch (error) {
    const { code = '' } = error as NodeJS.ErrnoException;
    if (code === 'ELOOP') throw new Error('EvalSymlinks: too many links');
    const folder = path.dirname(file);
    if (folder !== file) realPath(folder);
    throw new Error(`lstat ${file}: ${goTexts[code] ?? code}`);
  }
}

async function told<T>(action: string, file: string, run: () => T | Promise<T>): Promise<T> {
  try {
    return await run();
  } catch (error) {
    const text = goTexts[(error as NodeJS.ErrnoException).code ?? ''];
    if (text === undefined) throw error;
    throw new Error(`${text === goTexts['EISDIR'] ? 'read' : action} ${file}: ${text}`);
  }
}
