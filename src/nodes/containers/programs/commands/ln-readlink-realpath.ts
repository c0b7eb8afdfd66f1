import { FileError } from '../../files/inodes.ts';
import { baseName, joinPath } from '../../files/path.ts';
import type { Program } from '../../process/process.ts';
import { forEachOperand } from '../file-operands.ts';
import { printText } from '../output.ts';
import { optionsOf } from '../parse-options.ts';

export const ln: Program = async (process) => {
  const options = optionsOf(process, 'sfnvT', { symbolic: 's', force: 'f', verbose: 'v' });
  const [target, name] = options.operands;
  if (target === undefined) return process.complain('ln: missing file operand');
  return forEachOperand(process, [name ?? baseName(target)], async (given) => {
    const { files } = process.system;
    let path = process.path(given);
    if (files.find(path, !options.has('n'))?.node.kind === 'folder') path = joinPath(path, baseName(target));
    const make = (at: string) =>
      options.has('s') ? files.makeLink(target, at) : files.makeHardLink(process.path(target), at);
    if (options.has('f')) files.replaceByLink(path, make);
    else make(path);
    if (options.has('v')) await printText(process, `'${given}' ${options.has('s') ? '->' : '=>'} '${target}'\n`);
  });
};

export const readlink: Program = async (process) => {
  const options = optionsOf(process, 'fnem', { canonicalize: 'f' });
  const path = process.path(options.operands[0] ?? '');
  try {
    const found = process.system.files.get(path, options.has('f', 'e'));
    if (options.has('f', 'e')) await printText(process, `${found.path}\n`);
    else if (found.node.kind === 'link') await printText(process, `${found.node.target}\n`);
    else return 1;
    return 0;
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    return 1;
  }
};

export const realpath: Program = (process) =>
  forEachOperand(process, process.args.slice(1), async (path) =>
    printText(process, `${process.system.files.get(process.path(path)).path}\n`),
  );
