import { decodeText } from '../../base/index.ts';
import { formatCalendar } from '../lib/strftime.ts';
import { uptimeSeconds } from '../kernel/files/proc.ts';
import type { Process } from '../kernel/process/process.ts';
import { printResult } from '../lib/output.ts';
import { defineCommand, flag } from '../lib/command/index.ts';
import { humanSize, parseCount } from '../lib/units.ts';

const readProc = (process: Process, name: string) => decodeText(process.system.files.readFile(`/proc/${name}`));

export const free = defineCommand({
  summary: "Show how much of the node's memory is in use",
  flags: {
    unit: flag.lastOf({
      bytes: flag.boolean('-b', 'Count in bytes'),
      KiB: flag.boolean('-k', 'Count in KiB (default)'),
      MiB: flag.boolean('-m', 'Count in MiB'),
      GiB: flag.boolean('-g', 'Count in GiB'),
    }),
    isHuman: flag.boolean('-h', 'Choose a unit for each number'),
  },
  run(process, { unit, isHuman }) {
    const power = { bytes: 0, KiB: 1, MiB: 2, GiB: 3 }[unit ?? 'KiB'];
    const info = readProc(process, 'meminfo');
    const [total = 0, unused = 0, swap = 0] = [/^MemTotal:\s*(\d+)/m, /^MemFree:\s*(\d+)/m, /^SwapTotal:\s*(\d+)/m].map(
      (line) => Number(line.exec(info)?.[1] ?? '0'),
    );
    const inUnit = (kibibytes: number) =>
      isHuman ? humanSize(kibibytes * 1024) : Math.floor((kibibytes * 1024) / 1024 ** power);
    const cells = (...numbers: number[]) => numbers.map((number) => String(inUnit(number)).padStart(11)).join(' ');
    return printResult(process, [
      '              total        used        free      shared  buff/cache   available',
      `Mem:    ${cells(total, total - unused, unused, 0, 0, unused)}`,
      `Swap:   ${cells(swap, 0, swap)}`,
    ]);
  },
});

export const nproc = defineCommand({
  summary: 'Print the number of processors',
  flags: {
    ignored: flag.text('--ignore N', 'Subtract N, but leave at least 1'),
    all: flag.noEffect('--all', 'a process may use every processor'),
  },
  run(process, { ignored }) {
    const count = readProc(process, 'cpuinfo').match(/^processor/gm)?.length ?? 1;
    return printResult(process, `${Math.max(1, count - parseCount(ignored ?? '0', 0))}`);
  },
});

export const uptime = defineCommand({
  summary: 'Show how long the system has been running',
  helpFlags: '-h',
  flags: {
    showsStart: flag.boolean('-s --since', 'Print when it started'),
    lacking: flag.notSimulated('-p --pretty'),
  },
  async run(process, { showsStart }) {
    if (showsStart)
      return printResult(
        process,
        formatCalendar('%F %T', process.system.nowMs() - uptimeSeconds(process.system) * 1000),
      );
    const minutes = Math.floor(uptimeSeconds(process.system) / 60);
    return printResult(
      process,
      ` ${formatCalendar('%T', process.system.nowMs())} up ${minutes} min,  0 users,  load average: 0.00, 0.00, 0.00`,
    );
  },
});
