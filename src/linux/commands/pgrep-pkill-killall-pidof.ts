// Commands that find processes by their names.
import type { ListedProcess } from '../kernel/process/node-processes.ts';
import type { Process, Program } from '../kernel/process/process.ts';
import { parseSignal } from '../kernel/process/signals.ts';
import { printLines, printResult } from '../lib/output.ts';
import { optionsOf, parseOptions } from '../lib/parse-options.ts';
import { compileExpression } from '../lib/regex/expression.ts';
import { PatternError } from '../lib/regex/posix.ts';
import { doWork } from '../lib/cpu-and-memory.ts';
import { runKill } from './kill.ts';
import { unapplied, programName } from '../lib/error-messages.ts';

const othersOf = (process: Process) => process.system.listProcesses().filter((other) => other !== process);

/** Takes a signal such as -9, -HUP or -0 out of the arguments. */
function splitSignal({ args: [, ...args] }: Process): { readonly signal: string; readonly rest: readonly string[] } {
  const signal = args.find((arg) => arg === '-0' || (arg.startsWith('-') && parseSignal(arg.slice(1)) !== undefined));
  return { signal: signal ?? '-TERM', rest: args.filter((arg) => arg !== signal) };
}

function send(process: Process, signal: string, targets: readonly ListedProcess[]): Promise<number> {
  const pids = targets.map(({ pid }) => String(pid));
  return runKill(process, [signal, ...pids], (message) => process.complain(`${programName(process)}: ${message}`));
}

/** pgrep(1) prints the processes that match a pattern. Under the name pkill, it signals them. */
export const pgrep: Program = async (process) => {
  const name = programName(process);
  const { signal, rest } = splitSignal(process);
  const options = parseOptions(rest, 'flaxonc', {
    full: 'f',
    'list-name': 'l',
    'list-full': 'a',
    exact: 'x',
    count: 'c',
  });
  const [pattern] = options.operands;
  if (pattern === undefined) return process.complain(`Usage: ${name} [-flaxonc] PATTERN`, 2);
  const commandLine = (other: ListedProcess) => other.shownArgs.join(' ');
  let found: ListedProcess[] = [];
  try {
    const whole = options.has('x') ? 'line' : undefined;
    const expression = await compileExpression(process, pattern, { syntax: 'extended', whole });
    for (const other of othersOf(process))
      if (await doWork(process, expression.test(options.has('f') ? commandLine(other) : programName(other))))
        found.push(other);
  } catch (error) {
    if (!(error instanceof PatternError)) throw error;
    return process.complain(`${name}: bad regex '${pattern}': ${error.message}`, 2);
  }
  if (options.has('o')) found = found.slice(0, 1);
  if (options.has('n')) found = found.slice(-1);
  const label = options.has('a') ? commandLine : options.has('l') ? programName : undefined;
  const lines = found.map((other) => (label === undefined ? `${other.pid}` : `${other.pid} ${label(other)}`));
  if (options.has('c')) await printLines(process, [`${found.length}`]);
  else if (name !== 'pkill') await printLines(process, lines);
  if (found.length === 0) return 1;
  return name === 'pkill' ? send(process, signal, found) : 0;
};

/** killall(1) signals the processes with exactly these names. */
export const killall: Program = async (process) => {
  const { signal, rest } = splitSignal(process);
  const options = parseOptions(rest, 'qs:');
  if (options.operands.length === 0) return process.complain('killall: you need to specify whom to kill');
  let status = 0;
  for (const name of options.operands) {
    const found = othersOf(process).filter((other) => programName(other) === name);
    if (found.length > 0) status |= await send(process, options.has('s') ? `-${options.value('s')}` : signal, found);
    else status = options.has('q') ? 1 : await process.complain(`killall: ${name}: no process killed`);
  }
  return status;
};

export const pidof: Program = (process) => {
  const options = optionsOf(process, 's', {}, {}, unapplied(process, 'c n x z'));
  const found = othersOf(process).filter((other) => options.operands.includes(programName(other)));
  const pids = found.map(({ pid }) => pid).reverse();
  return pids.length === 0 ? 1 : printResult(process, (options.has('s') ? pids.slice(0, 1) : pids).join(' '));
};
