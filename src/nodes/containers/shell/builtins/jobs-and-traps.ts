import { parseSignal } from '../../process/signals.ts';
import { runKill } from '../../programs/commands/kill.ts';
import { printText } from '../../programs/output.ts';
import { singleQuoted } from '../escapes.ts';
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
  const jobs =
    wanted.length === 0
      ? shell.jobs
      : shell.jobs.filter((job) => wanted.includes(String(job.process.pid)) || wanted.includes(`%${job.number}`));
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
  const targets = args.slice(1).map((arg) => {
    const job = /^%(\d+)$/.exec(arg);
    return job === null
      ? arg
      : String(shell.jobs.find((candidate) => candidate.number === Number(job[1]))?.process.pid ?? arg);
  });
  return runKill(shell.process, targets, (message) => shell.complain(`kill: ${message}`));
};

export const jobs: Builtin = async (shell) => {
  for (const job of shell.jobs) {
    const state = job.process.exitCode === undefined ? 'Running' : 'Done';
    await printText(
      shell.process,
      `[${job.number}]${job === shell.jobs.at(-1) ? '+' : ' '}  ${state.padEnd(20)} ${job.process.args.join(' ')}\n`,
    );
  }
  shell.jobs = shell.jobs.filter((job) => job.process.exitCode === undefined);
  return 0;
};
