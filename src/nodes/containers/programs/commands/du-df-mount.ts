import { joinPath } from '../../files/path.ts';
import { mountLines } from '../../files/proc.ts';
import type { Program } from '../../process/process.ts';
import { forEachOperand, sizeOf } from '../file-operands.ts';
import { printResult, printText } from '../output.ts';
import { type Options, optionsOf } from '../parse-options.ts';
import { humanSize } from '../units.ts';
import { giveWay } from '../cpu-and-memory.ts';

export const du: Program = async (process) => {
  const options = optionsOf(process, 'shakmcd:', {
    summarize: 's',
    'human-readable': 'h',
    all: 'a',
    total: 'c',
    'max-depth': 'd',
  });
  const walk = async (path: string, label: string, isTop: boolean): Promise<number> => {
    const pause = giveWay(process);
    if (pause !== undefined) await pause;
    const { node } = process.system.files.get(path, false);
    let size = Math.ceil(sizeOf(node) / 4096) * 4096;
    if (node.kind === 'folder')
      for (const name of process.system.files.list(path))
        size += await walk(joinPath(path, name), joinPath(label, name), false);
    if (isTop || (node.kind === 'folder' && !options.has('s')) || options.has('a'))
      await printText(process, `${sizeText(size, options)}\t${label}\n`);
    return size;
  };
  return forEachOperand(
    process,
    options.operands.length === 0 ? ['.'] : options.operands,
    async (path) => void (await walk(process.path(path), path, true)),
  );
};

export const df: Program = (process) => {
  const options = optionsOf(process, 'hkmTPai', { 'human-readable': 'h' });
  const { files } = process.system;
  const row = (source: string, figures: readonly string[], path: string) =>
    `${source.padEnd(20)} ${figures.map((cell) => cell.padStart(9)).join(' ')} ${path}`;
  const rows = [
    row('Filesystem', [options.has('h') ? 'Size' : '1K-blocks', 'Used', 'Available', 'Use%'], 'Mounted on'),
  ];
  const asked = options.operands.map((path) => files.get(process.path(path)).volume);
  const mounts = [['/', { source: 'overlay', volume: files.rootVolume, readOnly: false }] as const, ...files.mounts];
  for (const [path, { source, volume, readOnly }] of mounts) {
    const isDisk = source === 'overlay' || (source === 'tmpfs' && !readOnly) || source.includes('/');
    if (asked.length === 0 ? !isDisk : !asked.includes(volume)) continue;
    const { bytesMax, usedBytes } = volume;
    const sizes = [bytesMax, usedBytes, bytesMax - usedBytes].map((bytes) => sizeText(bytes, options));
    rows.push(row(source, [...sizes, `${Math.ceil((usedBytes / bytesMax) * 100)}%`], path));
  }
  return printResult(process, rows);
};

export const mount: Program = async (process) => {
  if (process.args.length > 1) return process.complain(`mount: permission denied (are you root?)`);
  await printText(
    process,
    mountLines(process.system).replace(/^(\S+) (\S+) (\S+) (\S+) 0 0$/gm, '$1 on $2 type $3 ($4)'),
  );
  return 0;
};

const sizeText = (bytes: number, options: Options) =>
  options.has('h') ? humanSize(bytes) : String(Math.ceil(bytes / 1024));
