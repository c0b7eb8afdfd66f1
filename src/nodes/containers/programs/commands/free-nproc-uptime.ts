import { decodeText } from '../../../../base/index.ts';
import { formatCalendar } from '../../strftime.ts';
import { uptimeSeconds } from '../../files/proc.ts';
import type { Process, Program } from '../../process/process.ts';
import { printResult } from '../output.ts';
import { optionsOf } from '../parse-options.ts';

const readProc = (process: Process, name: string) => decodeText(process.system.files.readFile(`/proc/${name}`));

export const free: Program = (process) => {
  const options = optionsOf(process, 'bkmgh');
  const power = options.has('b') ? 0 : options.has('m', 'h') ? 2 : options.has('g') ? 3 : 1;
  const info = readProc(process, 'meminfo');
  const [total = 0, unused = 0] = [/^MemTotal:\s*(\d+)/m, /^MemFree:\s*(\d+)/m].map((line) =>
    Number(line.exec(info)?.[1] ?? '0'),
  );
  const inUnit = (kibibytes: number) => Math.floor((kibibytes * 1024) / 1024 ** power);
  const cells = (...numbers: number[]) => numbers.map((number) => String(inUnit(number)).padStart(11)).join(' ');
  return printResult(process, [
    '              total        used        free      shared  buff/cache   available',
    `Mem:    ${cells(total, total - unused, unused, 0, 0, unused)}`,
    `Swap:   ${cells(0, 0, 0)}`,
  ]);
};

export const nproc: Program = (process) =>
  printResult(process, `${readProc(process, 'cpuinfo').match(/^processor/gm)?.length ?? 1}`);

export const uptime: Program = async (process) => {
  const minutes = Math.floor(uptimeSeconds(process.system) / 60);
  return printResult(
    process,
    ` ${formatCalendar('%T', process.system.nowMs())} up ${minutes} min,  0 users,  load average: 0.00, 0.00, 0.00`,
  );
};
