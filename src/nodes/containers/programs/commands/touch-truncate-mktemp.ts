import type { Program } from '../../process/process.ts';
import { hasBusybox } from '../error-messages.ts';
import { forEachOperand } from '../file-operands.ts';
import { printResult } from '../output.ts';
import { optionsOf } from '../parse-options.ts';
import { parseSize } from '../units.ts';

export const touch: Program = (process) => {
  const options = optionsOf(process, 'acmd:r:t:h');
  return forEachOperand(process, options.operands, (path) => {
    const absolute = process.path(path);
    if (process.system.files.find(absolute) === undefined) {
      if (!options.has('c')) process.system.files.writeFile(absolute, new Uint8Array(0), 0o666 & ~process.umask);
    } else process.system.files.setModified(absolute, process.system.nowMs());
  });
};

export const truncate: Program = (process) => {
  const options = optionsOf(process, 's:c', { size: 's' });
  const size = parseSize(options.value('s') ?? '0');
  return forEachOperand(process, options.operands, (path) => {
    const opened = process.system.files.open(process.path(path), { write: true, create: true });
    if (opened.node.kind === 'file') opened.volume.truncate(opened.node, size, process.system.nowMs());
  });
};

export const mktemp: Program = async (process) => {
  const options = optionsOf(process, 'dp:tqu', { directory: 'd', quiet: 'q', 'dry-run': 'u', suffix: ':' });
  const [given] = options.operands;
  const folder =
    given === undefined || options.has('p', 't')
      ? `${options.value('p') ?? process.variable('TMPDIR') ?? '/tmp'}/`
      : '';
  const template = folder + (given ?? (hasBusybox(process) ? 'tmp.XXXXXX' : 'tmp.XXXXXXXXXX'));
  const letters = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789';
  const end = template.lastIndexOf('X') + 1;
  let length = end;
  while (template[length - 1] === 'X') length--;
  let path = template.slice(0, length);
  while (path.length < end) path += letters[Math.floor(process.system.host.random.next() * letters.length)] as string;
  path += template.slice(end) + (options.value('suffix') ?? '');
  if (options.has('u')) return printResult(process, path);
  if (options.has('d')) process.system.files.makeFolder(process.path(path), 0o700);
  else process.system.files.writeFile(process.path(path), new Uint8Array(0), 0o600);
  return printResult(process, path);
};
