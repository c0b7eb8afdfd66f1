import { FileError } from '../kernel/files/inodes.ts';
import { folderName, isDotName, withoutEndSlashes } from '../kernel/files/path.ts';
import { parseMode } from '../lib/file-mode.ts';
import { attempt, forEachOperand } from '../lib/file-operands.ts';
import { cannot } from '../lib/error-messages.ts';
import { printResult } from '../lib/output.ts';
import { defineCommand, flag, UsageError } from '../lib/command/index.ts';

export const mkdir = defineCommand({
  summary: 'Make directories',
  usage: 'DIRECTORY...',
  flags: {
    makesParents: flag.boolean('-p --parents', 'Make missing parents, and accept a directory that exists'),
    givenMode: flag.text('-m --mode MODE', 'Give it these permissions, such as 700'),
    isVerbose: flag.boolean('-v --verbose', 'Name each new directory'),
  },
  run(process, { makesParents, givenMode, isVerbose }, operands) {
    const { files } = process.system;
    const usual = 0o777 & ~process.umask;
    const mode = givenMode === undefined ? usual : parseMode(givenMode)?.(0o777, true, process.umask);
    if (mode === undefined) throw new UsageError(`invalid mode '${givenMode}'`);
    const make = async (path: string, isParent = false): Promise<void> => {
      const absolute = process.path(path);
      const exists = (): boolean => makesParents && files.find(absolute)?.node.kind === 'folder';
      if (exists()) return;
      if (makesParents && withoutEndSlashes(path).includes('/')) await make(folderName(path), true);
      if (exists()) return; // as `new/..` does by now
      files.makeFolder(absolute, isParent ? usual | 0o300 : mode);
      if (!isParent && mode > 0o777) files.changeMode(absolute, mode);
      if (isVerbose) await printResult(process, `mkdir: created directory '${path}'`);
    };
    return forEachOperand(process, operands, make, (path) => `${cannot(process)} create directory '${path}'`);
  },
});

export const rmdir = defineCommand({
  summary: 'Remove empty directories',
  usage: 'DIRECTORY...',
  flags: {
    removesParents: flag.boolean('-p --parents', 'Also remove each parent that the path names'),
  },
  run(process, { removesParents }, operands) {
    const { files } = process.system;
    const remove = (path: string): void => {
      attempt(`'${path}'`, () => {
        if (files.get(process.path(path), false).node.kind !== 'folder') throw new FileError('ENOTDIR');
        if (isDotName(path)) throw new FileError('EINVAL');
        files.remove(process.path(path));
      });
      if (removesParents && withoutEndSlashes(path).includes('/')) remove(folderName(path));
    };
    return forEachOperand(process, operands, remove);
  },
});
