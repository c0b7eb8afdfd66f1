import { printResult } from '../../lib/output.ts';
import { findJob } from '../job-specs.ts';
import { describeCommand } from '../job-status.ts';
import type { Shell } from '../shell.ts';
import type { Job } from '../shell-state.ts';
import { defineBuiltin } from './define-builtin.ts';

export const fg = defineBuiltin({
  summary: 'Give a background job the keyboard and Ctrl-C, and wait for it',
  usage: '[JOB]',
  syntax: 'operands',
  async run(shell, _flags, [spec]) {
    const job = await namedJob(shell, 'fg', spec);
    if (job === undefined) return 1;
    await printResult(shell.process, describeCommand(job.command));
    shell.jobs = shell.jobs.filter((other) => other !== job);
    job.input?.moveToForeground();
    return (await shell.waitForeground([job.process]))[0] ?? 0;
  },
});

export const bg = defineBuiltin({
  summary: 'Continue a suspended job. No job is ever suspended in this lab',
  usage: '[JOB]',
  syntax: 'operands',
  async run(shell, _flags, [spec]) {
    const job = await namedJob(shell, 'bg', spec);
    return job === undefined ? 1 : shell.complain(`bg: job ${job.number} already in background`, 0);
  },
});

/** Says why if there is no such job. */
async function namedJob(shell: Shell, name: string, spec: string | undefined): Promise<Job | undefined> {
  const controlsJobs = shell.isInteractive || shell.options.has('m');
  const job = controlsJobs ? findJob(shell, `%${spec?.replace(/^%/, '') ?? ''}`) : undefined;
  if (job === undefined)
    await shell.complain(controlsJobs ? `${name}: ${spec ?? 'current'}: no such job` : `${name}: no job control`);
  return job;
}
