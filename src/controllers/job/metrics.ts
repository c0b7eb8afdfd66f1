import { type Job, jobCondition } from '../../api/index.ts';
import type { MetricsRegistry } from '../../base/index.ts';

/** Counts what a new status of a Job says. Kubernetes: pkg/controller/job/metrics. */
export function countStatus(metrics: MetricsRegistry, old: Job, job: Job): void {
  const mode = { completion_mode: job.spec.completionMode ?? 'NonIndexed' };
  const finishedPods = metrics.counter('job_controller_job_pods_finished_total', 'Pods of Jobs that have ended.');
  const finishedJobs = metrics.counter('job_controller_jobs_finished_total', 'Jobs that have ended.');
  for (const [result, type] of [
    ['succeeded', 'Complete'],
    ['failed', 'Failed'],
  ] as const) {
    finishedPods.with({ ...mode, result }).value += Math.max(
      0,
      (job.status?.[result] ?? 0) - (old.status?.[result] ?? 0),
    );
    const end = jobCondition(job, type);
    if (end !== undefined) finishedJobs.with({ ...mode, result, reason: end.reason ?? '' }).value++;
  }
}
