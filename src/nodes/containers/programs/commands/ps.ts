import { formatCalendar } from '../../strftime.ts';
import type { Process, Program } from '../../process/process.ts';
import { accountNames } from '../account-names.ts';
import { hasBusybox } from '../error-messages.ts';
import { printResult } from '../output.ts';
import { programName } from '../parse-options.ts';

export const ps: Program = (process) => {
  const rows = [...process.system.processes].sort((a, b) => a.pid - b.pid);
  // Line by line: meanwhile, the later commands of the same pipeline start, and show their own names.
  const table = async (head: string, line: (row: Process) => string) => {
    await printResult(process, head);
    for (const row of rows) await printResult(process, line(row));
    return 0;
  };
  const names = accountNames(process);
  const user = ({ system: { spec } }: Process) => (names.user(spec.user.uid) ?? String(spec.user.uid)).padEnd(8);
  const pid = (row: Process | undefined, width = 7) => String(row?.pid ?? 0).padStart(width);
  const start = (row: Process) => formatCalendar('%H:%M', row.startedAtMs);
  const command = (row: Process) => row.shownArgs.join(' ');
  if (hasBusybox(process))
    return table('PID   USER     TIME  COMMAND', (row) => `${pid(row, 5)} ${user(row)}  0:00 ${command(row)}`);
  if (/^-?a?u/.test(process.args[1] ?? ''))
    return table(
      'USER         PID %CPU %MEM    VSZ   RSS TTY      STAT START   TIME COMMAND',
      (row) => `${user(row)} ${pid(row)}  0.0  0.0      0     0 ?        S    ${start(row)}   0:00 ${command(row)}`,
    );
  if (process.args.slice(1).join('').includes('f'))
    return table(
      'UID          PID    PPID  C STIME TTY          TIME CMD',
      (row) => `${user(row)} ${pid(row)} ${pid(row.parent)}  0 ${start(row)} ?        00:00:00 ${command(row)}`,
    );
  return table('    PID TTY          TIME CMD', (row) => `${pid(row)} ?        00:00:00 ${programName(row)}`);
};
