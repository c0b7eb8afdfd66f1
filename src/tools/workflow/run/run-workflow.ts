import { workflowDifferences, messageOf } from '../../../base/index.ts';
import type { WorkflowResult } from '../../../formats/messages/index.ts';
import { expand, expandText, holds, type Scope } from '../file/expressions.ts';
import { githubDifferences, startsOnBranch } from '../file/github-differences.ts';
import { type Combination, combinationsOf } from '../file/matrix.ts';
import type { Job } from '../file/workflow.ts';
import { type JobEnd, runJob } from './run-job.ts';
import { plainName } from './run-step.ts';
import type { Run } from './run.ts';

/** Runs the jobs of a workflow, one after the other. */
export async function runWorkflow(run: Run): Promise<WorkflowResult> {
  warnOfDifferences(run);
  const ends = new Map<string, JobEnd>();
  /** The jobs that have failed, and all that need them. */
  const afterFailure = new Set<string>();
  for (const job of run.workflow.jobs) {
    const needs = job.needs.map((id) => [id, ends.get(id)] as const);
    const isAfterFailure = job.needs.some((id) => afterFailure.has(id));
    const isReady = needs.every(([, end]) => end?.result === 'success');
    const status = run.signal.aborted ? 'cancelled' : isAfterFailure ? 'failure' : isReady ? 'success' : 'skipped';
    const end = await runCombinations(run, job, {
      status,
      contexts: { ...run.contexts, needs: Object.fromEntries(needs) },
    });
    ends.set(job.id, end);
    if (isAfterFailure || end.result === 'failure') afterFailure.add(job.id);
  }
  return run.signal.aborted ? 'cancelled' : afterFailure.size > 0 ? 'failure' : 'success';
}

function warnOfDifferences({ workflow, contexts: { github }, log }: Run): void {
  const branch = github['event_name'] === 'push' ? github.ref_name : '';
  if (branch !== '' && !startsOnBranch(workflow.events['push'] ?? {}, branch))
    log.of({}).annotate('warning', workflowDifferences.filteredBranch(branch).text);
  for (const { line, message } of githubDifferences(workflow)) log.of({}, line).annotate('warning', message);
}

async function runCombinations(run: Run, job: Job, scope: Scope): Promise<JobEnd> {
  const { clock } = run.machine;
  const steps = job.steps.map((step) => ({ name: plainName(step), line: step.line }));
  /** Reports the beginning and the end of some work, and its error. */
  const report = async (key: string, name: string, work: () => Promise<JobEnd>) => {
    const startMs = clock.elapsedMs();
    run.log.tell({ type: 'job', job: key, name, line: job.line, steps });
    const end = await work().catch((error: unknown): JobEnd => {
      run.log.of({ job: key }, job.line).annotate('error', messageOf(error));
      return { result: run.signal.aborted ? 'cancelled' : 'failure', outputs: {} };
    });
    run.log.tell({ type: 'end', job: key, name, result: end.result, durationMs: clock.elapsedMs() - startMs });
    return end;
  };
  const without = (result: WorkflowResult) => async () => ({ result, outputs: {} });
  let all: JobEnd = { result: 'success', outputs: {} };
  try {
    if (run.signal.aborted || !holds(job.if, scope))
      return await report(job.id, String(job.name ?? job.id), without('skipped'));
    const combinations = combinationsOf(expand(job.strategy?.matrix, scope));
    const failsFast = expand(job.strategy?.['fail-fast'], scope) !== false;
    for (const [index, matrix] of combinations.entries()) {
      const strategy = { 'fail-fast': failsFast, 'job-index': index, 'job-total': combinations.length };
      const own = { contexts: { ...scope.contexts, matrix, strategy } };
      const key = combinations.length === 1 ? job.id : `${job.id}.${index + 1}`;
      const isStopped = run.signal.aborted || (failsFast && all.result === 'failure');
      const work = isStopped ? without('cancelled') : () => runJob(run, job, key, own);
      const end = await report(key, nameOf(job, matrix, own), work);
      const isForgiven = end.result === 'failure' && expand(job['continue-on-error'], own) === true;
      const result = all.result === 'success' && !isForgiven ? end.result : all.result;
      all = { result, outputs: { ...all.outputs, ...end.outputs } };
    }
    return all;
  } catch (error) {
    // The job's own expressions are wrong. It is reported like a job that has failed.
    return report(job.id, job.id, () => Promise.reject(error));
  }
}

/** GitHub adds the values of the matrix, unless the name has an expression. */
function nameOf(job: Job, matrix: Combination, scope: Scope): string {
  const written = String(job.name ?? job.id);
  const values = Object.values(matrix).flatMap((value) =>
    typeof value === 'object' ? Object.values(value ?? {}) : value,
  );
  return written.includes('${{') || values.length === 0
    ? expandText(written, scope)
    : `${written} (${values.join(', ')})`;
}
