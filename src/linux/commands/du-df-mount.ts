import { joinPath } from '../kernel/files/path.ts';
import { mountLines } from '../kernel/files/proc.ts';
import { hasBusybox } from '../lib/error-messages.ts';
import { forEachOperand, reportFailure, sizeOf } from '../lib/file-operands.ts';
import { printResult, printText } from '../lib/output.ts';
import { defineCommand, flag } from '../lib/command/index.ts';
import { humanSize, parseCount } from '../lib/units.ts';
import { giveWay } from '../lib/cpu-and-memory.ts';

const unitFlags = flag.lastOf({
  human: flag.boolean('-h --human-readable', 'Show sizes with units, such as 1.5M'),
  kibibytes: flag.boolean('-k', 'Show sizes in KiB (default)'),
  mebibytes: flag.boolean('-m', 'Show sizes in MiB'),
});

export const du = defineCommand({
  summary: 'Show how much space files and directories take',
  usage: '[PATH]...',
  flags: {
    summarizes: flag.boolean('-s --summarize', 'Print one line for each PATH'),
    showsFiles: flag.boolean('-a --all', 'List files too'),
    showsTotal: flag.boolean('-c --total', 'End with the sum'),
    levels: flag.text('-d --max-depth N', 'List at most N levels below PATH'),
    unit: unitFlags,
  },
  async run(process, { summarizes, showsFiles, showsTotal, levels, unit }, operands) {
    const depthMax = summarizes ? 0 : levels !== undefined ? parseCount(levels, 0) : Infinity;
    let walkStatus = 0;
    const namesIn = async (path: string, label: string): Promise<readonly string[]> => {
      try {
        process.system.files.checkAccess(path, 1);
        return process.system.files.list(path);
      } catch (error) {
        const action = hasBusybox(process) ? "can't open" : 'cannot read directory';
        walkStatus = await reportFailure(process, `${action} '${label}'`, error);
        return [];
      }
    };
    const walk = async (path: string, label: string, depth: number): Promise<number> => {
      const pause = giveWay(process);
      if (pause !== undefined) await pause;
      const { node } = process.system.files.get(path, false);
      // The target of a short link is stored in its inode.
      let size = node.kind === 'link' && sizeOf(node) < 60 ? 0 : Math.ceil(sizeOf(node) / 4096) * 4096;
      if (node.kind === 'folder')
        for (const name of await namesIn(path, label))
          size += await walk(joinPath(path, name), joinPath(label, name), depth + 1);
      if (depth === 0 || (depth <= depthMax && (node.kind === 'folder' || showsFiles)))
        await printText(process, `${sizeText(size, unit)}\t${label}\n`);
      return size;
    };
    let total = 0;
    const status = await forEachOperand(process, operands.length === 0 ? ['.'] : operands, async (path) => {
      total += await walk(process.path(path), path, 0);
    });
    if (showsTotal) await printText(process, `${sizeText(total, unit)}\ttotal\n`);
    return status || walkStatus;
  },
});

export const df = defineCommand({
  summary: 'Show the used and free space of file systems',
  usage: '[PATH]...',
  flags: {
    showsAll: flag.boolean('-a', 'Also list mounts that are not disks'),
    showsType: flag.boolean('-T', 'Add a column for the type'),
    hasPosixHeadings: flag.boolean('-P', 'Use the headings of POSIX'),
    unit: unitFlags,
  },
  run(process, { showsAll, showsType, hasPosixHeadings, unit }, operands) {
    const { files } = process.system;
    const types = new Map(
      Array.from(mountLines(process.system).matchAll(/^\S+ (\S+) (\S+)/gm), ([, path, type]) => [path, type]),
    );
    const row = (source: string, type: string, figures: readonly string[], path: string) =>
      `${source.padEnd(20)} ${showsType ? type.padEnd(11) : ''}${figures.map((cell) => cell.padStart(9)).join(' ')} ${path}`;
    const isPosix = hasPosixHeadings && unit !== 'human';
    const size = { human: 'Size', kibibytes: isPosix ? '1024-blocks' : '1K-blocks', mebibytes: '1M-blocks' }[
      unit ?? 'kibibytes'
    ];
    const rows = [row('Filesystem', 'Type', [size, 'Used', 'Available', isPosix ? 'Capacity' : 'Use%'], 'Mounted on')];
    const asked = operands.map((path) => files.get(process.path(path)).volume);
    const mounts = [['/', { source: 'overlay', volume: files.rootVolume, readOnly: false }] as const, ...files.mounts];
    for (const [path, { source, volume, readOnly }] of mounts) {
      const isDisk = source === 'overlay' || (source === 'tmpfs' && !readOnly) || source.includes('/');
      if (asked.length === 0 ? !isDisk && !showsAll : !asked.includes(volume)) continue;
      const { bytesMax, usedBytes } = volume;
      const sizes = [bytesMax, usedBytes, bytesMax - usedBytes].map((bytes) => sizeText(bytes, unit));
      rows.push(
        row(source, types.get(path) ?? '-', [...sizes, `${Math.ceil((usedBytes / bytesMax) * 100) || 0}%`], path),
      );
    }
    return printResult(process, rows);
  },
});

export const mount = defineCommand({
  summary: "List the mounted file systems. This lab can't mount others",
  syntax: 'operands',
  async run(process, _flags, operands) {
    if (operands.length > 0) return process.complain(`mount: permission denied (are you root?)`);
    await printText(
      process,
      mountLines(process.system).replace(/^(\S+) (\S+) (\S+) (\S+) 0 0$/gm, '$1 on $2 type $3 ($4)'),
    );
    return 0;
  },
});

function sizeText(bytes: number, unit: 'human' | 'kibibytes' | 'mebibytes' | undefined): string {
  return unit === 'human' ? humanSize(bytes) : String(Math.ceil(bytes / (unit === 'mebibytes' ? 1024 ** 2 : 1024)));
}
