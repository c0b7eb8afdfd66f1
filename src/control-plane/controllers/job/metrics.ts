// What the Job controller counts. Kubernetes: pkg/controller/job/metrics.
import { type Job, jobCondition } from '../../../kubernetes/api/index.ts';
import type { ControllerContext } from '../shared/context.ts';
import { count, observe } from '../shared/metrics.ts';
import type { JobPlan } from './plan.ts';

const modeOf = (job: Job) => ({ completion_mode: job.spec.completionMode ?? 'NonIndexed' });

/** Counts what a new status of a Job says. */
export function countStatus(context: ControllerContext, old: Job, job: Job): void {
  for (const [result, type] of [
    ['succeeded', 'Complete'],
    ['failed', 'Failed'],
  ] as const) {
    const labels = { ...modeOf(job), result };
    const ended = Math.max(0, (job.status?.[result] ?? 0) - (old.status?.[result] ?? 0));
    count(context, 'job_controller_job_pods_finished_total', labels, ended);
    const end = jobCondition(job, type);
    if (end !== undefined)
      count(context, 'job_controller_jobs_finished_total', { ...labels, reason: end.reason ?? '' });
  }
}

/** Counts one pass over a Job. Without a plan, it only found that its cache is behind. */
export function countPass(
  context: ControllerContext,
  job: Job,
  plan: JobPlan | undefined,
  result: string,
  tookMs: number,
): void {
  const labels = { ...modeOf(job), action: actionOf(plan), result };
  count(context, 'job_controller_job_syncs_total', labels);
  observe(context, 'job_controller_job_sync_duration_seconds', tookMs, labels);
}

function actionOf(plan: JobPlan | undefined): string {
  if (plan === undefined) return 'reconciling';
  if (plan.remove.length > 0) return 'pods_deleted';
  return plan.create.length > 0 ? 'pods_created' : 'tracking';
}

/** Counts the creation of a pod when it ends, and returns it. */
export function countCreation<T>(
  context: ControllerContext,
  job: Job,
  plan: JobPlan,
  creation: Promise<T>,
): Promise<T> {
  const note = (status: string) => () =>
    count(context, 'job_controller_job_pods_creation_total', { reason: creationReason(job, plan), status });
  creation.then(note('succeeded'), note('failed'));
  return creation;
}

function creationReason(job: Job, { status }: JobPlan): string {
  const failed = (status.failed ?? 0) + (status.uncountedTerminatedPods?.failed?.length ?? 0);
  if (failed > 0 && job.spec.podReplacementPolicy === 'Failed') return 'recreate_failed';
  return failed + (status.terminating ?? 0) > 0 ? 'recreate_terminating_or_failed' : 'new';
}
