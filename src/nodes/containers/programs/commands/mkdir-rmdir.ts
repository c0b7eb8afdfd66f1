import { FileError } from '../../files/inodes.ts';
import { folderName } from '../../files/path.ts';
import type { Program } from '../../process/process.ts';
import { forEachOperand } from '../file-operands.ts';
import { cannot } from '../error-messages.ts';
import { printResult } from '../output.ts';
import { optionsOf } from '../parse-options.ts';

export const mkdir: Program = (process) => {
  const options = optionsOf(process, 'pm:v', { parents: 'p', mode: 'm', verbose: 'v' });
  return forEachOperand(
    process,
    options.operands,
    (path) => {
      const isNew = process.system.files.find(process.path(path)) === undefined;
      if (options.has('p')) process.system.files.makeFolders(process.path(path));
      else process.system.files.makeFolder(process.path(path));
      const mode = options.value('m');
      if (mode !== undefined) process.system.files.changeMode(process.path(path), Number.parseInt(mode, 8));
      else if (isNew && process.umask !== 0o022)
        process.system.files.changeMode(process.path(path), 0o777 & ~process.umask);
      if (isNew && options.has('v')) return printResult(process, `mkdir: created directory '${path}'`);
      return 0;
    },
    (path) => `${cannot(process)} create directory '${path}'`,
  );
};

export const rmdir: Program = (process) => {
  const options = optionsOf(process, 'p', { parents: 'p' });
  return forEachOperand(
    process,
    options.operands,
    (path) => {
      if (process.system.files.get(process.path(path), false).node.kind !== 'folder') throw new FileError('ENOTDIR');
      process.system.files.remove(process.path(path));
      if (!options.has('p')) return;
      for (let parent = folderName(path); parent !== '.' && parent !== '/'; parent = folderName(parent))
        process.system.files.remove(process.path(parent));
    },
    (path) => `'${path}'`,
  );
};
