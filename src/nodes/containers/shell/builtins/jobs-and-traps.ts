import { parseSignal } from '../../process/signals.ts';
import { runKill } from '../../programs/commands/kill.ts';
import { printResult, printText } from '../../programs/output.ts';
import { singleQuoted } from '../escapes.ts';
import { findJob, processesOf } from '../job-specs.ts';
import { jobLine } from '../job-status.ts';
import type { Builtin } from '../shell.ts';

export const trap: Builtin = async (shell, args) => {
  const rest = args[1] === '--' ? args.slice(2) : args.slice(1);
  if (rest.length === 0) {
    for (const [name, action] of shell.traps)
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
    if (name === undefined) return shell.complain(`trap: ${text}: invalid signal specification`);
    shell.setTrap(name, action);
  }
  return 0;
};

export const wait: Builtin = async (shell, args) => {
  const wanted = args.slice(1).filter((arg) => arg !== '-n');
  const named = new Set(wanted.filter((arg) => arg.startsWith('%')).map((spec) => findJob(shell, spec)));
  const jobs =
    wanted.length === 0
      ? shell.jobs
      : shell.jobs.filter((job) => wanted.includes(String(job.process.pid)) || named.has(job));
  let status = wanted.length > 0 && jobs.length === 0 ? 127 : 0;
  for (const job of jobs) {
    const woken = new Promise<'woken'>((resolve) => {
      shell.wakeWait = () => resolve('woken');
    });
    const result = shell.hasPendingTrap
      ? 'woken'
      : await shell.process.block(Promise.race([job.process.exited, woken]));
    shell.wakeWait = undefined;
    if (result === 'woken') return 143; // POSIX: a trapped signal ends `wait` at once, with a status above 128
    if (wanted.length > 0) status = result;
    shell.jobs = shell.jobs.filter((other) => other !== job);
  }
  return status;
};

export const kill: Builtin = async (shell, args) => {
  const targets: string[] = [];
  let status = 0;
  for (const arg of args.slice(1)) {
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
};

/** disown [-a] [JOB…]: forgets jobs, which run on. */
export const disown: Builtin = async (shell, args) => {
  const specs = args.slice(1).filter((arg) => !arg.startsWith('-'));
  if (args.includes('-a')) shell.jobs = [];
  else
    for (const spec of specs.length > 0 ? specs : ['%%']) {
      const job = spec.startsWith('%')
        ? findJob(shell, spec)
        : shell.jobs.find(({ process }) => String(process.pid) === spec);
      if (job === undefined) return shell.complain(`disown: ${specs.length > 0 ? spec : 'current'}: no such job`);
      shell.jobs = shell.jobs.filter((other) => other !== job);
    }
  return 0;
};

export const jobs: Builtin = async (shell, args) => {
  if (args.includes('-p'))
    return printResult(
      shell.process,
      [...shell.parentJobs, ...shell.jobs].map(({ process }) => String(process.pid)),
    );
  const all = [...shell.parentJobs, ...shell.jobs];
  for (const job of all) await printText(shell.process, jobLine(job, all));
  shell.jobs = shell.jobs.filter((job) => job.process.exitCode === undefined);
  return 0;
};
