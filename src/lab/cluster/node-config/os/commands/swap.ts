import { alignRows } from '../../../../../formats/index.ts';
import type { Program } from '../../../../../linux/kernel/index.ts';
import { defineCommand, flag, printResult, UsageError } from '../../../../../linux/lib/index.ts';
import type { ConfiguredNode } from '../../types.ts';
import { readProblem } from '../config-lines.ts';
import { swapsInFstab } from '../node-kernel.ts';

/** Linux: util-linux, swapon. */
export const swapon = (node: ConfiguredNode): Program =>
  defineCommand({
    summary: 'Turn swap on, or list the swap files in use',
    usage: '[FILE]...',
    details: 'A simulated node has the swap file /swap.img.',
    helpFlags: '-h',
    flags: {
      usesAll: flag.boolean('-a --all', 'Use the swap files of /etc/fstab'),
      showsSummary: flag.boolean('-s --summary', 'Print /proc/swaps'),
      shows: flag.boolean('--show', 'List the swap files in use. This is the default'),
      isVerbose: flag.boolean('-v --verbose', 'Name each file'),
    },
    async run(process, { usesAll, showsSummary, shows, isVerbose }, operands) {
      const { kernel } = node.os;
      if (shows || showsSummary || (!usesAll && operands.length === 0)) {
        const rows = [...kernel.swaps].map((path, index) => [path, 'file', '2G', '0B', `${-2 - index}`]);
        const table = alignRows([['NAME', 'TYPE', 'SIZE', 'USED', 'PRIO'], ...rows], { minWidth: 0, padding: 1 });
        return rows.length === 0 ? 0 : printResult(process, (showsSummary ? kernel.procSwaps() : table).trimEnd());
      }
      const fstabProblem = usesAll && readProblem(node.files, '/etc/fstab');
      if (fstabProblem) return process.complain(`swapon: cannot open /etc/fstab: ${fstabProblem}`, 255);
      const listed = usesAll ? swapsInFstab(node.files).filter((path) => !kernel.swaps.has(path)) : [];
      let status = 0;
      for (const path of new Set([...listed, ...operands.map((operand) => process.path(operand))])) {
        if (isVerbose) await process.print(`swapon ${path}\n`);
        const problem = kernel.swapOn(node.files, path);
        if (problem !== undefined) status = await process.complain(`swapon: ${problem}`, 255);
      }
      return status;
    },
  });

/** Linux: util-linux, swapoff. */
export const swapoff = (node: ConfiguredNode): Program =>
  defineCommand({
    summary: 'Turn swap off until the next boot, which reads /etc/fstab',
    usage: '[FILE]...',
    helpFlags: '-h',
    usageExitCode: 16,
    flags: {
      endsAll: flag.boolean('-a --all', 'All swap files'),
      isVerbose: flag.boolean('-v --verbose', 'Name each file'),
    },
    async run(process, { endsAll, isVerbose }, operands) {
      const { swaps } = node.os.kernel;
      if (!endsAll && operands.length === 0) throw new UsageError('bad usage');
      const named = operands.map((operand) => node.files.find(process.path(operand))?.path ?? process.path(operand));
      let status = 0;
      for (const path of new Set([...named, ...(endsAll ? swaps : [])])) {
        if (isVerbose) await process.print(`swapoff ${path}\n`);
        if (!swaps.delete(path))
          status = await process.complain(`swapoff: ${path}: swapoff failed: Invalid argument`, 4);
      }
      return status;
    },
  });
