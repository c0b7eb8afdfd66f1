import type { Job, JobCondition } from '../types.ts';

/** The job's condition of this type, if its status is True. */
export function jobCondition(job: Job, type: string): JobCondition | undefined {
  return job.status?.conditions?.find((condition) => condition.type === type && condition.status === 'True');
}

/** True if the job has the condition and its status is True. */
export function hasJobCondition(job: Job, type: string): boolean {
  return hasCondition(job, type, 'True');
}

/** True if the job has completed or failed. Kubernetes: IsJobFinished. */
export function isJobFinished(job: Job): boolean {
  return hasJobCondition(job, 'Complete') || hasJobCondition(job, 'Failed');
}

/** True if the job has the condition with this status. */
export function hasCondition(job: Job, type: string, status: string): boolean {
  return job.status?.conditions?.some((condition) => condition.type === type && condition.status === status) === true;
}
