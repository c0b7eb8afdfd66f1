import {
  baseName,
  FileError,
  folderName,
  joinPath,
  type Process,
  type Program,
  unlessFileError,
} from '../../../linux/kernel/index.ts';
import { defineCommand, doWork, flag, takeStep, UsageError } from '../../../linux/lib/index.ts';
import { matchesPattern } from '../../../linux/shell/index.ts';
import type { NodeAccess } from './node-access.ts';
import { loginFlags, runRemote } from './remote-session.ts';

/** scp follows links, so a small folder can stand for an endless one. */
const entriesMax = 10_000;

/** A file, or a folder if it has no bytes. */
interface Entry {
  /** The name of the operand that it belongs to, and its path below that. */
  readonly top: string;
  readonly below: string;
  readonly mode: number;
  readonly modifiedAtMs: number;
  readonly bytes: Uint8Array | undefined;
}

/** One run: all sources are read, and then written. */
interface Transfer {
  readonly isRecursive: boolean;
  readonly preserves: boolean;
  readonly entries: Entry[];
  readonly problems: string[];
}

/** Copies files between nodes. */
export const scp = (node: NodeAccess): Program =>
  defineCommand({
    summary: 'Copy files from or to another node',
    usage: '[[USER@]HOST:]SOURCE... [[USER@]HOST:]TARGET',
    helpFlags: '-h',
    usageExitCode: 255,
    flags: {
      ...loginFlags,
      port: flag.text('-P PORT', 'Only 22 is open'),
      isRecursive: flag.boolean('-r', 'Copy folders too'),
      preserves: flag.boolean('-p', 'Keep modes and times'),
    },
    async run(process, { options, port = '22', isRecursive, preserves }, operands) {
      if (operands.length < 2) throw new UsageError('give a source and a target, as in: scp FILE node-2:');
      const transfer: Transfer = { isRecursive, preserves, entries: [], problems: [] };
      for (const [index, operand] of operands.entries()) {
        const work = index < operands.length - 1 ? readSources : writeTarget;
        const [, target, path = ''] = /^([^/:]+):(?:~(?:\/+|$))?(.*)$/s.exec(operand) ?? [];
        const program: Program = (remote) => work(remote, path || '.', transfer).then(() => 0);
        if (target === undefined) await work(process, operand, transfer);
        else if ((await runRemote(node, process, { target, port, options }, program, { tty: false })) !== 0)
          throw new UsageError('Connection closed');
      }
      for (const problem of transfer.problems) await process.complain(`scp: ${problem}`);
      return transfer.problems.length > 0 ? 1 : 0;
    },
  });

async function readSources(process: Process, pattern: string, transfer: Transfer): Promise<void> {
  const { files } = process.system;
  const todo = (await expand(process, pattern)).map((source) => ({ source, below: '' }));
  for (const { source, below } of todo) {
    if (todo.length > entriesMax)
      return void transfer.problems.push(`${pattern}: the lab copies at most ${entriesMax} files`);
    await takeStep(process);
    noteFailure(transfer, source + below, () => {
      const path = process.path(source + below);
      const { node } = files.get(path);
      if (node.kind !== 'file' && (node.kind !== 'folder' || !transfer.isRecursive))
        throw new FileError('EINVAL', 'not a regular file');
      const bytes = node.kind === 'file' ? files.readFile(path) : undefined;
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

async function writeTarget(process: Process, target: string, transfer: Transfer): Promise<void> {
  const { files } = process.system;
  const isFolder = (path: string) => unlessFileError(() => files.find(process.path(path)))?.node.kind === 'folder';
  const goesInside = isFolder(target);
  if (!goesInside && transfer.entries.filter(({ below }) => below === '').length > 1)
    return void transfer.problems.push(`${target}: Not a directory`);
  for (const { top, below, mode, modifiedAtMs, bytes } of transfer.entries) {
    const path = process.path((goesInside ? `${target}/${top}` : target) + below);
    await process.step(bytes?.length);
    noteFailure(transfer, path, () => {
      if (bytes !== undefined) files.writeFile(path, bytes, mode & ~process.umask);
      else if (!isFolder(path)) files.makeFolder(path, mode & ~process.umask);
      if (!transfer.preserves) return;
      files.changeMode(path, mode);
      files.setModified(path, modifiedAtMs);
    });
  }
}

function noteFailure({ problems }: Transfer, path: string, work: () => void): void {
  try {
    work();
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    problems.push(`${path}: ${error.message}`);
  }
}
