import { hasReason, type Job, jobCondition, jobs, parseOptionalTime } from '../../api/index.ts';
import { DisposableStore } from '../../base/index.ts';
import { objectKey, RateLimitedQueue, reconciled, type ReconcileResult } from '../../client/index.ts';
import type { StartController } from '../shared/context.ts';

/** Deletes a Job with its pods ttlSecondsAfterFinished after its end. Kubernetes: controller/ttlafterfinished. */
export const startTtlAfterFinishedController: StartController = ({ client, clock, informers, runWorkers }) => {
  const disposables = new DisposableStore();
  const informer = informers.informer(jobs);
  const queue = new RateLimitedQueue<string>(clock);

  const enqueue = (job: Job) => {
    if (expiryMs(job) !== undefined) queue.add(objectKey(job));
  };
  disposables.add(informer.addEventHandler({ onAdd: enqueue, onUpdate: (_old, job) => enqueue(job) }));
  disposables.add(runWorkers({ queue, concurrency: 5, reconcile }));
  return disposables;

  async function reconcile(key: string): Promise<ReconcileResult> {
    const job = informer.lister.getByKey(key);
    const atMs = job && expiryMs(job);
    if (job === undefined || atMs === undefined) return reconciled;
    if (atMs > clock.nowMs()) return { requeueAfterMs: atMs - clock.nowMs() };
    const { uid, resourceVersion } = job.metadata;
    try {
      const options = { propagationPolicy: 'Foreground', preconditions: { uid, resourceVersion } };
      await client.resource(jobs).delete(job.metadata, options);
    } catch (error) {
      // After a Conflict the time to live may be longer. The news of the change brings the Job back here.
      if (!hasReason(error, 'NotFound', 'Conflict')) throw error;
    }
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
