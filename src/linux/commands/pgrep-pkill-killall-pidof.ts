// Commands that find processes by their names.
import type { ListedProcess } from '../kernel/process/node-processes.ts';
import type { Process } from '../kernel/process/process.ts';
import { parseSignal } from '../kernel/process/signals.ts';
import { printLines, printResult } from '../lib/output.ts';
import { defineCommand, flag } from '../lib/command/index.ts';
import { compileExpression } from '../lib/regex/expression.ts';
import { PatternError } from '../lib/regex/posix.ts';
import { doWork } from '../lib/cpu-and-memory.ts';
import { runKill } from './kill.ts';
import { programName } from '../lib/error-messages.ts';

const othersOf = (process: Process) => process.system.listProcesses().filter((other) => other !== process);

const commandLine = (other: ListedProcess): string => other.shownArgs.join(' ');

const signalHelp = 'SIGNAL is a name or a number, as in -HUP or -9 (default: TERM).';

/** Finds a signal such as -9, -HUP or -0 among the arguments. */
const signalIn = (args: readonly string[]): string =>
  args.find((arg) => arg === '-0' || (arg.startsWith('-') && parseSignal(arg.slice(1)) !== undefined)) ?? '-TERM';

function withoutSignal(args: readonly string[]): readonly string[] {
  const signal = signalIn(args);
  return args.filter((arg) => arg !== signal);
}

function send(process: Process, signal: string, targets: readonly ListedProcess[]): Promise<number> {
  const pids = targets.map(({ pid }) => String(pid));
  return runKill(process, [signal, ...pids], (message) => process.complain(`${programName(process)}: ${message}`));
}

/** Finds the processes that match a pattern. For a wrong one, it complains and resolves with the exit code. */
type Search = (process: Process, pattern: string | undefined) => Promise<readonly ListedProcess[] | number>;

const search = flag.group(
  {
    isFull: flag.boolean('-f --full', 'Match the whole command line, not only the name'),
    isExact: flag.boolean('-x --exact', 'The pattern must match from start to end'),
    onlyOldest: flag.boolean('-o', 'Only the oldest match'),
    onlyNewest: flag.boolean('-n', 'Only the newest match'),
  },
  ({ isFull, isExact, onlyOldest, onlyNewest }): Search =>
    async (process, pattern) => {
      const name = programName(process);
      if (pattern === undefined) return process.complain(`Usage: ${name} [-flaxonc] PATTERN`, 2);
      const found: ListedProcess[] = [];
      try {
        const whole = isExact ? 'line' : undefined;
        const expression = await compileExpression(process, pattern, { syntax: 'extended', whole });
        for (const other of othersOf(process))
          if (await doWork(process, expression.test(isFull ? commandLine(other) : programName(other))))
            found.push(other);
      } catch (error) {
        if (!(error instanceof PatternError)) throw error;
        return process.complain(`${name}: bad regex '${pattern}': ${error.message}`, 2);
      }
      return onlyOldest ? found.slice(0, 1) : onlyNewest ? found.slice(-1) : found;
    },
);
const counts = flag.boolean('-c --count', 'Print how many processes match');

export const pgrep = defineCommand({
  summary: 'Print the IDs of the processes that match a regular expression',
  usage: 'PATTERN',
  helpFlags: '-h',
  usageExitCode: { gnu: 2, busybox: 1 },
  rewrite: withoutSignal,
  flags: {
    search,
    counts,
    showsName: flag.boolean('-l --list-name', 'Add the name'),
    showsCommand: flag.boolean('-a --list-full', 'Add the command line'),
  },
  async run(process, { search, counts, showsName, showsCommand }, operands) {
    const found = await search(process, operands[0]);
    if (typeof found === 'number') return found;
    const label = showsCommand ? commandLine : showsName ? programName : undefined;
    const lines = found.map((other) => (label === undefined ? `${other.pid}` : `${other.pid} ${label(other)}`));
    await printLines(process, counts ? [`${found.length}`] : lines);
    return found.length === 0 ? 1 : 0;
  },
});

export const pkill = defineCommand({
  summary: 'Send a signal to the processes that match a regular expression',
  usage: '[-SIGNAL] PATTERN',
  helpFlags: '-h',
  usageExitCode: { gnu: 2, busybox: 1 },
  details: signalHelp,
  rewrite: withoutSignal,
  flags: {
    search,
    counts,
    labels: flag.noEffect('-l --list-name, -a --list-full', 'pkill lists nothing'),
  },
  async run(process, { search, counts }, operands) {
    const found = await search(process, operands[0]);
    if (typeof found === 'number') return found;
    if (counts) await printLines(process, [`${found.length}`]);
    return found.length === 0 ? 1 : send(process, signalIn(process.args), found);
  },
});

export const killall = defineCommand({
  summary: 'Send a signal to the processes with exactly these names',
  usage: '[-SIGNAL] NAME...',
  details: signalHelp,
  rewrite: withoutSignal,
  flags: {
    signalName: flag.text('-s SIGNAL', 'The signal to send'),
    isQuiet: flag.boolean('-q', 'Say nothing if no process has the name'),
  },
  async run(process, { signalName, isQuiet }, operands) {
    const signal = signalName === undefined ? signalIn(process.args) : `-${signalName}`;
    if (operands.length === 0) return process.complain('killall: you need to specify whom to kill');
    let status = 0;
    for (const name of operands) {
      const found = othersOf(process).filter((other) => programName(other) === name);
      if (found.length > 0) status |= await send(process, signal, found);
      else status = isQuiet ? 1 : await process.complain(`killall: ${name}: no process killed`);
    }
    return status;
  },
});

export const pidof = defineCommand({
  summary: 'Print the IDs of the processes with exactly these names',
  usage: 'NAME...',
  helpFlags: '-h',
  flags: {
    onlyNewest: flag.boolean('-s', 'Only the newest one'),
    lacking: flag.notSimulated('-c, -n, -x, -z'),
  },
  run(process, { onlyNewest }, operands) {
    const found = othersOf(process).filter((other) => operands.includes(programName(other)));
    const pids = found.map(({ pid }) => pid).reverse();
    return pids.length === 0 ? 1 : printResult(process, (onlyNewest ? pids.slice(0, 1) : pids).join(' '));
  },
});
