/** The working folder, and bash's stack of folders. */
import { flag } from '../../lib/command/index.ts';
import { FileError } from '../../kernel/files/inodes.ts';
import { resolvePath } from '../../kernel/files/path.ts';
import { printResult } from '../../lib/output.ts';
import { ShellError } from '../errors.ts';
import type { Shell } from '../shell.ts';
import { defineBuiltin } from './define-builtin.ts';

/** How many folders `pushd` remembers. */
const folderStackMax = 100;

const linkFlags = flag.lastOf({
  keep: flag.boolean('-L', 'Keep symbolic links in the path (default)'),
  resolve: flag.boolean('-P', 'Resolve symbolic links'),
});

export const cd = defineBuiltin({
  summary: 'Change the working directory. - is the previous one, and the default is $HOME',
  usage: '[DIRECTORY]',
  flags: { links: linkFlags },
  async run(shell, { links }, [target, extra]) {
    if (extra !== undefined && shell.flavor === 'bash') return shell.complain('cd: too many arguments');
    const wanted = target === undefined ? shell.get('HOME') : target === '-' ? shell.get('OLDPWD') : target;
    if (wanted === undefined) return shell.complain(target === '-' ? 'cd: OLDPWD not set' : 'cd: HOME not set');
    const status = await changeFolder(shell, 'cd', wanted, links === 'resolve');
    return status === 0 && target === '-' ? printResult(shell.process, shell.process.workingFolder) : status;
  },
});

export const pwd = defineBuiltin({
  summary: 'Print the working directory',
  flags: { links: linkFlags },
  async run(shell, { links }) {
    const { process } = shell;
    const { workingFolder, system } = process;
    return printResult(
      process,
      links === 'resolve' ? system.files.get(system.startOf(workingFolder)).path : workingFolder,
    );
  },
});

export const pushd = defineBuiltin({
  summary: 'Enter a directory and remember the old one. Alone, swap with the last one',
  usage: '[DIRECTORY]',
  syntax: 'operands',
  async run(shell, _flags, [target]) {
    const { folderStack } = shell;
    const wanted = target ?? folderStack[0];
    if (wanted === undefined) return shell.complain('pushd: no other directory');
    if (folderStack.length >= folderStackMax) throw new ShellError('out of memory: the directory stack is too large');
    const left = shell.process.workingFolder;
    const status = await changeFolder(shell, 'pushd', wanted);
    if (status !== 0) return status;
    shell.folderStack = [left, ...folderStack.slice(target === undefined ? 1 : 0)];
    return dirs(shell, ['dirs']);
  },
});

export const popd = defineBuiltin({
  summary: 'Return to the directory that pushd remembered last',
  syntax: 'operands',
  async run(shell, _flags, [extra]) {
    if (extra !== undefined) return shell.complain(`popd: ${extra}: invalid argument`, 2);
    const [wanted, ...rest] = shell.folderStack;
    if (wanted === undefined) return shell.complain('popd: directory stack empty');
    const status = await changeFolder(shell, 'popd', wanted);
    if (status !== 0) return status;
    shell.folderStack = rest;
    return dirs(shell, ['dirs']);
  },
});

export const dirs = defineBuiltin({
  summary: 'Show the directories that pushd remembers',
  flags: {
    clears: flag.boolean('-c', 'Forget them'),
    isLong: flag.boolean('-l', 'Do not shorten $HOME to ~'),
    inLines: flag.boolean('-p', 'One on each line'),
    numbers: flag.boolean('-v', 'One on each line, numbered'),
  },
  async run(shell, { clears, isLong, inLines, numbers }) {
    if (clears) {
      shell.folderStack = [];
      return 0;
    }
    const home = isLong ? '' : (shell.get('HOME') ?? '');
    const folders = [shell.process.workingFolder, ...shell.folderStack].map((folder) =>
      home.length > 1 && `${folder}/`.startsWith(`${home}/`) ? `~${folder.slice(home.length)}` : folder,
    );
    if (numbers)
      return printResult(
        shell.process,
        folders.map((folder, index) => `${String(index).padStart(2)}  ${folder}`),
      );
    return printResult(shell.process, inLines ? folders : folders.join(' '));
  },
});

async function changeFolder(shell: Shell, command: string, wanted: string, resolvesLinks = false): Promise<number> {
  const { files } = shell.process.system;
  // This removes `..` without looking at links.
  let path = resolvePath(shell.process.workingFolder, files.mapPath?.(wanted) ?? wanted);
  try {
    // `cd missing/..` must fail, or the commands after it would run in the wrong folder.
    const beforeDots = /^(.*?)\/\.\.(?:\/|$)/s.exec(wanted)?.[1];
    if (beforeDots !== undefined && shell.flavor === 'bash')
      files.get(`${resolvePath(shell.process.workingFolder, beforeDots)}/`);
    const isPhysical = resolvesLinks || files.isHidden(path); // a relative path may still lead there
    const found = files.get(isPhysical ? shell.process.path(wanted || '.') : path);
    if (found.node.kind !== 'folder') throw new FileError('ENOTDIR');
    files.checkAccess(isPhysical ? shell.process.path(wanted || '.') : path, 1);
    if (resolvesLinks) path = found.path;
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    if (shell.flavor === 'bash') return shell.complain(`${command}: ${wanted}: ${error.message}`);
    return shell.complain(`${command}: can't cd to ${wanted}: ${error.message}`, 2);
  }
  shell.set('OLDPWD', shell.process.workingFolder);
  shell.process.workingFolder = path;
  shell.set('PWD', path);
  return 0;
}
