import { FileError } from '../kernel/files/inodes.ts';
import { folderName, isDotName, withoutEndSlashes } from '../kernel/files/path.ts';
import type { Program } from '../kernel/process/process.ts';
import { parseMode } from '../lib/file-mode.ts';
import { attempt, forEachOperand } from '../lib/file-operands.ts';
import { cannot } from '../lib/error-messages.ts';
import { printResult } from '../lib/output.ts';
import { UsageError } from '../lib/command/index.ts';
import { optionsOf } from '../lib/parse-options.ts';

export const mkdir: Program = (process) => {
  const options = optionsOf(process, 'pm:v', { parents: 'p', mode: 'm', verbose: 'v' });
  const { files } = process.system;
  const usual = 0o777 & ~process.umask;
  const given = options.value('m');
  const mode = given === undefined ? usual : parseMode(given)?.(0o777, true, process.umask);
  if (mode === undefined) throw new UsageError(`invalid mode '${given}'`);
  const make = async (path: string, isParent = false): Promise<void> => {
    const absolute = process.path(path);
    const exists = (): boolean => options.has('p') && files.find(absolute)?.node.kind === 'folder';
    if (exists()) return;
    if (options.has('p') && withoutEndSlashes(path).includes('/')) await make(folderName(path), true);
    if (exists()) return; // as `new/..` does by now
    files.makeFolder(absolute, isParent ? usual | 0o300 : mode);
    if (!isParent && mode > 0o777) files.changeMode(absolute, mode);
    if (options.has('v')) await printResult(process, `mkdir: created directory '${path}'`);
  };
  return forEachOperand(process, options.operands, make, (path) => `${cannot(process)} create directory '${path}'`);
};

export const rmdir: Program = (process) => {
  const options = optionsOf(process, 'p', { parents: 'p' });
  const { files } = process.system;
  const remove = (path: string): void => {
    attempt(`'${path}'`, () => {
      if (files.get(process.path(path), false).node.kind !== 'folder') throw new FileError('ENOTDIR');
      if (isDotName(path)) throw new FileError('EINVAL');
      files.remove(process.path(path));
    });
    if (options.has('p') && withoutEndSlashes(path).includes('/')) remove(folderName(path));
  };
  return forEachOperand(process, options.operands, remove);
};
