import { FileError, fileBytes, isSameNode } from '../../files/inodes.ts';
import { baseName, joinPath, withoutEndSlashes } from '../../files/path.ts';
import { isDescriptorPath } from '../../process/open-path.ts';
import type { Process, Program } from '../../process/process.ts';
import { forEachOperand } from '../file-operands.ts';
import { linesOf, readBytes } from '../input.ts';
import { writeInParts } from '../long-bytes.ts';
import { cannot, hasBusybox } from '../error-messages.ts';
import { printText } from '../output.ts';
import { type Options, UsageError, optionsOf, programName } from '../parse-options.ts';
import { doWork } from '../cpu-and-memory.ts';

const longNames = { recursive: 'r', force: 'f', interactive: 'i', 'no-clobber': 'n', verbose: 'v' };

/** Resolves with true if the user agrees, or is not asked. */
type Ask = (question: string) => Promise<boolean>;

export const cp: Program = (process) => {
  const options = optionsOf(process, 'rRafpdivnLPHuT', { ...longNames, archive: 'a' });
  const { sources, target } = sourcesAndTarget(process, options);
  const { files } = process.system;
  const mayWrite = overwriting(process, options.has('n'), asking(process, options.has('i')));
  const copy = async (source: string) => {
    if (isDescriptorPath(source)) {
      const bytes = await readBytes(process, source);
      return doWork(process, writeInParts(process, targetFor(process, options, source, target), bytes, 0o644));
    }
    const { node, path } = files.get(process.path(source), !options.has('d', 'a', 'P'));
    if (node.kind === 'folder' && !options.has('r', 'R', 'a'))
      return process.complain(`cp: ${hasBusybox(process) ? '' : '-r not specified; '}omitting directory '${source}'`);
    const to = targetFor(process, options, source, target);
    if (isSameNode(files.find(to)?.node, node) && node.kind === 'file')
      return process.complain(`cp: '${source}' and '${target}' are the same file`);
    let last = { path: to, isFolder: node.kind === 'folder' };
    try {
      await copyTree(process, path, to, options.has('p', 'a'), (next, isFolder) => {
        last = { path: next, isFolder };
        return isFolder || mayWrite(next);
      });
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      const top = shownTarget(process, source, target, to);
      const shown = last.path === to ? top : joinPath(top, last.path.slice(joinPath(to, '').length));
      return process.complain(`cp: ${copyFailure(process, error, last.isFolder, shown)}: ${error.message}`);
    }
    if (options.has('v')) await printText(process, `'${source}' -> '${shownTarget(process, source, target, to)}'\n`);
    return 0;
  };
  return forEachOperand(process, sources, copy, (path) => `${cannot(process)} stat '${path}'`);
};

export const mv: Program = async (process) => {
  const options = optionsOf(process, 'finvT', longNames);
  const { sources, target } = sourcesAndTarget(process, options);
  const mayWrite = overwriting(process, options.has('n'), asking(process, options.has('i') && !options.has('f')));
  const move = async (source: string) => {
    const { files } = process.system;
    const from = process.path(source);
    const to = targetFor(process, options, source, target);
    if (!(await mayWrite(to))) return;
    try {
      files.rename(from, to);
    } catch (error) {
      if (!(error instanceof FileError) || error.code !== 'EXDEV') throw error;
      const there = files.find(to, false)?.node;
      if (isSameNode(there, files.get(from, false).node) && process.system.spec.isLabTerminal)
        throw new FileError('EEXIST'); // a folder may be mounted twice
      if (there?.kind === 'folder' && there.entries.size > 0) throw new FileError('ENOTEMPTY');
      await copyTree(process, from, to, true);
      await removeTree(process, from);
    }
    if (options.has('v'))
      await printText(
        process,
        `${hasBusybox(process) ? '' : 'renamed '}'${source}' -> '${shownTarget(process, source, target, to)}'\n`,
      );
  };
  return forEachOperand(process, sources, move, (path) =>
    hasBusybox(process) ? `can't rename '${path}'` : `cannot stat '${path}'`,
  );
};

export const rm: Program = async (process) => {
  const options = optionsOf(process, 'rRfidv', longNames);
  const ask = asking(process, options.has('i') && !options.has('f'));
  if (options.operands.length === 0) return options.has('f') ? 0 : process.complain('rm: missing operand');
  const isRecursive = options.has('r', 'R');
  let status = 0;
  for (const path of options.operands) {
    const absolute = process.path(path);
    try {
      const { node, path: found } = process.system.files.get(absolute, false);
      if (node.kind === 'folder' && !isRecursive)
        status = await process.complain(
          hasBusybox(process) ? `rm: '${path}' is a directory` : `rm: cannot remove '${path}': Is a directory`,
        );
      else if (/^\.\.?$/.test(baseName(path)))
        status = await process.complain(
          hasBusybox(process)
            ? "rm: can't remove '.' or '..'"
            : `rm: refusing to remove '.' or '..' directory: skipping '${path}'`,
        );
      else if (found === '/' && !hasBusybox(process))
        status = await process.complain("rm: it is dangerous to operate recursively on '/'");
      else await removeTree(process, absolute, ask, path, options.has('v'));
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      if (options.has('f') && error.code === 'ENOENT') continue;
      status = await process.complain(`rm: ${cannot(process)} remove '${path}': ${error.message}`);
    }
  }
  return status;
};

/** Several sources need a folder as their target. Throws UsageError. */
function sourcesAndTarget(process: Process, { operands }: Options) {
  const sources = operands.slice(0, -1);
  const target = operands.at(-1);
  if (target === undefined || sources.length === 0) throw new UsageError('missing file operand');
  if (sources.length > 1 && process.system.files.find(process.path(target))?.node.kind !== 'folder')
    throw new UsageError(`target '${target}' is not a directory`);
  return { sources, target };
}

/** The path to which cp and mv copy a source. If the target is a folder, this is a path inside it. */
function targetFor(process: Process, options: Options, source: string, target: string): string {
  const isFolder = (path: string) => process.system.files.find(process.path(path))?.node.kind === 'folder';
  const absolute = process.path(target);
  if (isFolder(target)) return options.has('T') ? absolute : joinPath(absolute, baseName(source));
  if (!target.endsWith('/') || isFolder(source)) return absolute;
  process.system.files.get(process.path(source), false); // a missing source is reported first
  throw new FileError('ENOTDIR');
}

/** The path `to` as the user would write it. */
function shownTarget(process: Process, source: string, target: string, to: string): string {
  return to === process.path(target) ? target : joinPath(withoutEndSlashes(target), baseName(source));
}

/** What cp says about a target that it could not write. */
function copyFailure(process: Process, { code }: FileError, isFolder: boolean, target: string): string {
  if (code === 'ENOSPC') return hasBusybox(process) ? 'write error' : `error writing '${target}'`;
  const kind = isFolder ? 'directory ' : hasBusybox(process) ? '' : 'regular file ';
  return `${cannot(process)} create ${kind}'${target}'`;
}

/** The questions of -i. Undefined without it. */
function asking(process: Process, isWanted: boolean): Ask | undefined {
  if (!isWanted) return undefined;
  const answers = linesOf(process, '-');
  return async (question) => {
    await process.write(2, `${programName(process)}: ${question}? `);
    return /^\s*y/i.test((await answers.next()).value ?? '');
  };
}

/** Tells whether cp or mv may write to a path. */
function overwriting({ system }: Process, isNever: boolean, ask: Ask | undefined) {
  return async (path: string) =>
    system.files.find(path, false) === undefined || (!isNever && (ask?.(`overwrite '${path}'`) ?? true));
}

/** Copies a file, a link, or a folder with its content. */
async function copyTree(
  process: Process,
  from: string,
  to: string,
  keepsTimes: boolean,
  mayWrite?: (path: string, isFolder: boolean) => boolean | Promise<boolean>,
): Promise<void> {
  const { files } = process.system;
  const pause = process.step();
  if (pause !== undefined) await pause;
  const { node, path } = files.get(from, false);
  if (mayWrite !== undefined && !(await mayWrite(to, node.kind === 'folder'))) return;
  if (node.kind === 'link') {
    files.replaceByLink(to, (at) => files.makeLink(node.target, at));
  } else if (node.kind === 'folder') {
    if (`${to}/`.startsWith(`${path}/`)) throw new FileError('EINVAL');
    if (files.find(to) === undefined) files.makeFolder(to, node.mode & 0o7777 & ~0o1000);
    for (const name of files.list(path))
      await copyTree(process, joinPath(path, name), joinPath(to, name), keepsTimes, mayWrite);
  } else if (node.kind === 'file') {
    await doWork(process, writeInParts(process, to, fileBytes(node), node.mode));
    if (keepsTimes) files.setModified(to, node.modifiedAtMs);
  } else files.writeFile(to, new Uint8Array(0));
}

/** Removes a file, a link, or a folder with its content. Throws FileError. */
export async function removeTree(
  process: Process,
  path: string,
  ask?: Ask,
  shown = path,
  isVerbose = false,
): Promise<void> {
  const { files } = process.system;
  const pause = process.step();
  if (pause !== undefined) await pause;
  const { node, path: found } = files.get(path, false);
  // `rm -rf /*` and `rm -rf ../*` must not reach the learner's own files.
  if (process.system.spec.isLabTerminal && files.mounts.has(found)) throw new FileError('EBUSY');
  if (node.kind === 'folder') {
    if (ask !== undefined && !(await ask(`descend into directory '${shown}'`))) return;
    for (const name of files.list(path))
      await removeTree(process, joinPath(path, name), ask, joinPath(shown, name), isVerbose);
  }
  if (ask !== undefined && !(await ask(`remove ${node.kind === 'folder' ? 'directory ' : ''}'${shown}'`))) return;
  files.remove(path);
  if (isVerbose) await printText(process, `removed ${node.kind === 'folder' ? 'directory ' : ''}'${shown}'\n`);
}
