import type { ListedProcess } from '../kernel/process/node-processes.ts';
import type { Process } from '../kernel/process/process.ts';
import { parseSignal, signalNumbers } from '../kernel/process/signals.ts';
import { maySignal } from '../kernel/process/user.ts';
import { printResult } from '../lib/output.ts';
import { defineCommand } from '../lib/command/index.ts';

export const kill = defineCommand({
  summary: 'Send a signal to processes',
  usage: '[-SIGNAL | -s SIGNAL] PID...',
  syntax: 'operands',
  details: `SIGNAL is a name or a number (default: TERM). 0 only checks that PID exists.
The PID 0 stands for the caller's process group.
"kill -l" lists the signals, and "kill -l SIGNAL" translates one.`,
  run(process, _, operands) {
    return runKill(process, operands, (message) => process.complain(`kill: ${message}`));
  },
});

/** Sends a signal to processes of this container. `complain` reports a problem, and resolves with the exit code. */
export async function runKill(
  process: Process,
  args: readonly string[],
  complain: (message: string) => Promise<number>,
): Promise<number> {
  const [first = '', ...rest] = args;
  if (first === '-l' && rest[0] !== undefined) {
    const isNumber = /^\d+$/.test(rest[0]);
    const named = parseSignal(isNumber ? `${Number(rest[0]) % 128}` : rest[0]);
    if (named === undefined) return complain(`unknown signal '${rest[0]}'`);
    return printResult(process, isNumber ? named : `${signalNumbers[named]}`);
  }
  if (first === '-l') return printResult(process, Object.keys(signalNumbers));
  let name = 'TERM';
  if (first === '-s' || first === '-n') name = rest.shift() ?? '';
  else if (first.startsWith('-') && first !== '--') name = first.slice(1);
  const pids = first.startsWith('-') ? rest : args;
  if (name === '0') {
    const missing = pids.find((pid) => pid !== '0' && process.system.findListed(Number(pid)) === undefined);
    return missing === undefined ? 0 : complain(`can't kill pid ${missing}: No such process`);
  }
  const signal = parseSignal(name);
  if (signal === undefined) return complain(`bad signal name '${name}'`);
  if (pids.length === 0) return complain('you need to specify whom to kill');
  let status = 0;
  const isAllowed = (target: ListedProcess) => maySignal(process.system.spec.user, target.system.spec.user);
  for (const text of pids) {
    const pid = Number(text);
    const target = process.system.findListed(pid);
    if (!Number.isInteger(pid)) status = await complain(`invalid number '${text}'`);
    else if (pid < 0 || text === '0') {
      const group = pid === 0 ? process.group : -pid;
      for (const member of process.system.processes.filter(isAllowed))
        if (pid === -1 ? member.pid !== 1 && member !== process : member.group === group)
          member.signalFrom(process, signal);
    } else if (target === undefined) status = await complain(`can't kill pid ${pid}: No such process`);
    else if (target.signalFrom === undefined || !isAllowed(target))
      status = await complain(`can't kill pid ${pid}: Operation not permitted`);
    else target.signalFrom(process, signal);
  }
  return status;
}
