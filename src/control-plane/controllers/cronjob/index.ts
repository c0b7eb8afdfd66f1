import { controllerOf, cronJobs, isJobFinished, type Job, jobs } from '../../../kubernetes/api/index.ts';
import {
  byControllerUid,
  keyOf,
  reconciled,
  type ReconcileResult,
  splitKey,
  unlessGone,
} from '../../../kubernetes/client/index.ts';
import type { StartController } from '../shared/context.ts';
import { ControlLoop } from '../shared/control-loop.ts';
import { CronJobPass } from './sync-cron-job.ts';

/** A pass comes this long after the time of a start, in case the timer is early. Kubernetes: nextScheduleDelta. */
const marginMs = 100;

/** Creates the Jobs of each CronJob on time, and deletes old ones. Kubernetes: controller/cronjob. */
export const startCronJobController: StartController = (context) => {
  const { client, clock, informers } = context;
  const startMs = clock.nowMs();
  const loop = new ControlLoop(context);
  const jobInformer = informers.informer(jobs);
  jobInformer.addControllerIndex();

  const enqueueOwner = (job: Job) => {
    const owner = controllerOf(job);
    if (owner?.kind === cronJobs.kind) loop.queue.add(keyOf(job.metadata.namespace, owner.name));
  };
  loop.onWrite(informers.informer(cronJobs), loop.enqueue);
  loop.on(jobInformer, {
    onAdd: enqueueOwner,
    onUpdate(old, job) {
      if (isJobFinished(job) || controllerOf(old)?.uid !== controllerOf(job)?.uid) [old, job].forEach(enqueueOwner);
    },
    onDelete: enqueueOwner,
  });
  return loop.run(reconcile, { concurrency: 5 });

  async function reconcile(key: string): Promise<ReconcileResult> {
    await jobInformer.waitForSync();
    // Passes are rare, and one with an old status would report Jobs twice. So the CronJob is not taken from the cache.
    const cronJob = await unlessGone(client.resource(cronJobs).get(splitKey(key)));
    if (cronJob === undefined) return reconciled;
    const children = jobInformer.lister.byIndex(byControllerUid, cronJob.metadata.uid);
    const nextMs = await new CronJobPass(context, cronJob, startMs).run(children);
    return nextMs === undefined ? reconciled : { requeueAfterMs: nextMs + marginMs - clock.nowMs() };
  }
};
