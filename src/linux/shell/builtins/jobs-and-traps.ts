import { flag, UsageError } from '../../lib/command/index.ts';
import { parseSignal } from '../../kernel/process/signals.ts';
import { runKill } from '../../commands/kill.ts';
import { printText } from '../../lib/output.ts';
import { singleQuoted } from '../escapes.ts';
import { findJob, processesOf } from '../job-specs.ts';
import { jobLine } from '../job-status.ts';
import { defineBuiltin } from './define-builtin.ts';

export const trap = defineBuiltin({
  summary: 'Run a command at a signal, at EXIT or at ERR. The command - removes it',
  usage: '[COMMAND SIGNAL...]',
  syntax: 'operands',
  flags: { prints: flag.boolean('-p', 'Show the traps') },
  async run(shell, { prints }, args) {
    const rest = args.slice(args[0] === '--' ? 1 : 0);
    if (!prints && /^-[^-]/.test(args[0] ?? '')) return shell.complain(`trap: ${args[0]}: invalid option`, 2);
    if (rest.length === 0 || prints) {
      const wanted = rest.map((text) => (text === '0' ? 'EXIT' : (parseSignal(text) ?? text.toUpperCase())));
      for (const [name, action] of shell.traps)
        if (wanted.length === 0 || wanted.includes(name))
          await printText(shell.process, `trap -- ${singleQuoted(action)} ${name}\n`);
      return 0;
    }
    const isReset = rest.length === 1 || rest[0] === '-';
    const action = isReset ? undefined : rest[0];
    for (const text of rest.length === 1 && rest[0] !== '-' ? rest : rest.slice(1)) {
      const name =
        text === '0' || text.toUpperCase() === 'EXIT'
          ? 'EXIT'
          : text === 'ERR' && shell.flavor !== 'dash'
            ? text
            : parseSignal(text);
      if (/^SIG/i.test(text) && shell.lacks('SIG in names of signals'))
        return shell.process.complain(`trap: ${text}: bad trap`);
      if (name === undefined) return shell.complain(`trap: ${text}: invalid signal specification`);
      shell.setTrap(name, action);
    }
    return 0;
  },
});

export const wait = defineBuiltin({
  summary: 'Wait until background jobs have ended',
  usage: '[PID|%JOB]...',
  flags: {
    onlyFirst: flag.boolean('-n', 'Wait only for the first that ends'),
    force: flag.noEffect('-f', 'no job can be suspended, so wait always waits for the end'),
  },
  async run(shell, { onlyFirst }, wanted) {
    const named = new Set(wanted.filter((arg) => arg.startsWith('%')).map((spec) => findJob(shell, spec)));
    const jobs =
      wanted.length === 0
        ? shell.jobs
        : shell.jobs.filter((job) => wanted.includes(String(job.process.pid)) || named.has(job));
    const tellsStatus = wanted.length > 0 || onlyFirst;
    if (jobs.length === 0) return tellsStatus ? 127 : 0;
    let status = 0;
    for (const candidates of onlyFirst ? [jobs] : jobs.map((job) => [job])) {
      const woken = new Promise<'woken'>((resolve) => {
        shell.wakeWait = () => resolve('woken');
      });
      const result = shell.hasPendingTrap
        ? 'woken'
        : await shell.process.block(Promise.race([...candidates.map((job) => job.process.exited), woken]));
      shell.wakeWait = undefined;
      if (result === 'woken') return 143; // POSIX: a trapped signal ends `wait` at once, with a status above 128
      if (tellsStatus) status = result;
      const ended = candidates.find((job) => job.process.exitCode === result);
      shell.jobs = shell.jobs.filter((other) => other !== ended);
    }
    return status;
  },
});

export const kill = defineBuiltin({
  summary: 'Send a signal to processes or jobs',
  usage: '[-SIGNAL | -s SIGNAL] PID|%JOB...',
  details: 'The default is TERM. kill -l lists the signals.',
  syntax: 'operands',
  async run(shell, _flags, args) {
    const [first = '', second = ''] = args;
    const hasPrefix = /^-SIG/.test(first) || (first === '-s' && /^SIG/.test(second));
    if (hasPrefix && shell.lacks('SIG in names of signals'))
      throw new UsageError(first === '-s' ? `invalid signal number or name: ${second}` : 'illegal option -S');
    const targets: string[] = [];
    let status = 0;
    for (const arg of args) {
      if (!arg.startsWith('%')) targets.push(arg);
      else {
        const job = findJob(shell, arg);
        const pids = job === undefined ? [] : processesOf(job).map(({ pid }) => String(pid));
        if (pids.length === 0) status = await shell.complain(`kill: ${arg}: no such job`);
        targets.push(...pids);
      }
    }
    if (status !== 0 && !/^\d+$/.test(targets.at(-1) ?? '')) return status;
    return (await runKill(shell.process, targets, (message) => shell.complain(`kill: ${message}`))) || status;
  },
});

export const disown = defineBuiltin({
  summary: 'Forget jobs, which run on',
  usage: '[JOB]...',
  flags: {
    all: flag.boolean('-a', 'All jobs'),
    running: flag.boolean('-r', 'Only running jobs'),
    keeps: flag.boolean('-h', 'Keep them listed, and let them ignore a hangup'),
  },
  async run(shell, { all, running, keeps }, operands) {
    const named =
      operands.length === 0 && (all || running)
        ? shell.jobs
        : (operands.length > 0 ? operands : ['%%']).map((spec) =>
            spec.startsWith('%')
              ? findJob(shell, spec)
              : shell.jobs.find(({ process }) => String(process.pid) === spec),
          );
    for (const [index, job] of named.entries()) {
      if (job === undefined) return shell.complain(`disown: ${operands[index] ?? 'current'}: no such job`);
      if (keeps) job.process.handle('HUP', 'ignore');
      else if (!running || job.process.exitCode === undefined) shell.jobs = shell.jobs.filter((other) => other !== job);
    }
    return 0;
  },
});

export const jobs = defineBuiltin({
  summary: 'List background jobs',
  usage: '[JOB]...',
  flags: {
    state: flag.lastOf({
      running: flag.boolean('-r', 'Only running jobs'),
      suspended: flag.boolean('-s', 'Only suspended jobs, which this lab never has'),
    }),
    format: flag.lastOf({
      long: flag.boolean('-l', 'With process IDs'),
      pid: flag.boolean('-p', 'Only process IDs'),
    }),
    changed: flag.notSimulated('-n'),
  },
  async run(shell, { state, format }, operands) {
    const all = [...shell.parentJobs, ...shell.jobs];
    const named = operands
      .map((spec) => spec.replace(/^%?/, '%'))
      .map((spec) => findJob(shell, spec) ?? all.find(({ number }) => spec === `%${number}`));
    for (const [index, job] of (operands.length === 0 ? all : named).entries()) {
      if (job === undefined) return shell.complain(`jobs: ${operands[index]}: no such job`);
      const { pid, exitCode } = job.process;
      if (state === 'suspended' || (state === 'running' && exitCode !== undefined)) continue;
      const line = format === 'pid' ? `${pid}\n` : jobLine(job, all);
      await printText(
        shell.process,
        format === 'long' ? line.replace(/^\[\d+\]. /, `$&${String(pid).padStart(5)}`) : line,
      );
      if (format !== 'pid' && exitCode !== undefined) shell.jobs = shell.jobs.filter((other) => other !== job);
    }
    return 0;
  },
});
