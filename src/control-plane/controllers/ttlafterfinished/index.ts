import { type Job, jobCondition, jobs, parseOptionalTime } from '../../../kubernetes/api/index.ts';
import { reconciled, type ReconcileResult, ignoring } from '../../../kubernetes/client/index.ts';
import type { StartController } from '../shared/context.ts';
import { ControlLoop } from '../shared/control-loop.ts';
import { observe } from '../shared/metrics.ts';

/** Deletes a Job with its pods ttlSecondsAfterFinished after its end. Kubernetes: controller/ttlafterfinished. */
export const startTtlAfterFinishedController: StartController = (context) => {
  const { client, clock, informers } = context;
  const expires = (job: Job) => expiryMs(job) !== undefined;
  return new ControlLoop(context).workOn(informers.informer(jobs), expires, deleteWhenDue, { concurrency: 5 });

  async function deleteWhenDue(job: Job): Promise<ReconcileResult> {
    const waitMs = (expiryMs(job) ?? 0) - clock.nowMs();
    if (waitMs > 0) return { requeueAfterMs: waitMs };
    const { uid, resourceVersion } = job.metadata;
    const options = { propagationPolicy: 'Foreground', preconditions: { uid, resourceVersion } };
    // After a Conflict the time to live may be longer. The news of the change brings the Job back here.
    const deleted = await ignoring(['NotFound', 'Conflict'], client.resource(jobs).delete(job.metadata, options));
    if (deleted !== undefined) observe(context, 'ttl_after_finished_controller_job_deletion_duration_seconds', -waitMs);
    return reconciled;
  }
};

function expiryMs(job: Job): number | undefined {
  const { ttlSecondsAfterFinished } = job.spec;
  if (ttlSecondsAfterFinished === undefined || job.metadata.deletionTimestamp !== undefined) return undefined;
  const end = jobCondition(job, 'Complete') ?? jobCondition(job, 'Failed');
  const endMs = parseOptionalTime(end?.lastTransitionTime);
  return endMs === undefined ? undefined : endMs + ttlSecondsAfterFinished * 1000;
}
