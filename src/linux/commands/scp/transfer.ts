import { serverText } from '../../../base/index.ts';
import {
  baseName,
  beforeRead,
  FileError,
  folderName,
  joinPath,
  type Process,
  unlessFileError,
} from '../../kernel/index.ts';
import { doWork, replaceFile, takeStep } from '../../lib/index.ts';
import { matchesPattern } from '../../shell/index.ts';

/** scp follows links, so a small folder can stand for an endless one. */
const entriesMax = 10_000;
/** All files of a transfer are in memory at once. */
export const transferBytesMax: number = 256 * 1024 ** 2;

/** A file, or a folder if it has no bytes. */
export interface Entry {
  /** The name of the operand that it belongs to, and its path below that. */
  readonly top: string;
  readonly below: string;
  readonly mode: number;
  readonly modifiedAtMs: number;
  readonly bytes: Uint8Array | undefined;
}

/** One run: all sources are read, and then written. */
export interface Transfer {
  readonly isRecursive: boolean;
  readonly preserves: boolean;
  readonly entries: Entry[];
  readonly problems: string[];
}

/** The work for one operand. */
export interface Step {
  readonly kind: 'read' | 'write';
  readonly path: string;
}

/** Does a step with the files of a process. Failures go into the transfer's problems. */
export const steps: Readonly<Record<Step['kind'], typeof writeTarget>> = { read: readSources, write: writeTarget };

async function readSources(process: Process, pattern: string, transfer: Transfer): Promise<void> {
  const { files } = process.system;
  const todo = (await expand(process, pattern)).map((source) => ({ source, below: '' }));
  let totalBytes = transfer.entries.reduce((sum, { bytes }) => sum + (bytes?.length ?? 0), 0);
  for (const { source, below } of todo) {
    if (todo.length > entriesMax)
      return void transfer.problems.push(serverText('{0}: the lab copies at most {1} files', pattern, entriesMax));
    await takeStep(process);
    await noteFailure(transfer, source + below, async () => {
      const path = process.path(source + below);
      await beforeRead(process, path);
      const { node } = files.get(path);
      if (node.kind !== 'file' && (node.kind !== 'folder' || !transfer.isRecursive))
        throw new FileError('EINVAL', 'not a regular file');
      if (node.kind === 'file' && totalBytes + node.lengthBytes > transferBytesMax)
        throw new FileError(
          'EINVAL',
          serverText('the lab copies at most {0} MiB at a time', transferBytesMax / 1024 ** 2),
        );
      const bytes = node.kind === 'file' ? files.readFile(path) : undefined;
      totalBytes += bytes?.length ?? 0;
      const top = baseName(source).replace(/^\.\.$/, '.');
      transfer.entries.push({ top, below, mode: node.mode, modifiedAtMs: node.modifiedAtMs, bytes });
      if (bytes === undefined) for (const name of files.list(path)) todo.push({ source, below: `${below}/${name}` });
    });
  }
}

/** Only the last name of a path may be a pattern. */
async function expand(process: Process, pattern: string): Promise<readonly string[]> {
  const [folder, wanted] = [folderName(process.path(pattern)), baseName(pattern)];
  const names = /[*?[]/.test(wanted) ? (unlessFileError(() => process.system.files.list(folder)) ?? []) : [];
  const paths: string[] = [];
  for (const name of names.includes(wanted) ? [] : names)
    if (name.startsWith('.') === wanted.startsWith('.') && (await doWork(process, matchesPattern(wanted, name))))
      paths.push(joinPath(folder, name));
  return paths.length > 0 ? paths : [pattern];
}

async function writeTarget(
  process: Process,
  target: string,
  transfer: Transfer,
  refusalOf?: (path: string) => string | undefined,
): Promise<void> {
  const { files } = process.system;
  const isFolder = (path: string) => unlessFileError(() => files.find(process.path(path)))?.node.kind === 'folder';
  const goesInside = isFolder(target);
  if (!goesInside && transfer.entries.filter(({ below }) => below === '').length > 1)
    return void transfer.problems.push(`${target}: Not a directory`);
  for (const { top, below, mode, modifiedAtMs, bytes } of transfer.entries) {
    const path = process.path((goesInside ? `${target}/${top}` : target) + below);
    await process.step(bytes?.length);
    await noteFailure(transfer, path, async () => {
      const refusal = refusalOf?.(files.find(path)?.path ?? path);
      if (refusal !== undefined) throw new FileError('EPERM', refusal);
      if (bytes !== undefined) await replaceFile(process, path, bytes, { createMode: mode & 0o777 });
      else if (!isFolder(path)) files.makeFolder(path, (mode & ~process.umask) | 0o700);
      if (!transfer.preserves) return;
      files.changeMode(path, mode);
      files.setModified(path, modifiedAtMs);
    });
  }
}

async function noteFailure({ problems }: Transfer, path: string, work: () => Promise<void>): Promise<void> {
  try {
    await work();
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    problems.push(`${path}: ${error.message}`);
  }
}
