import {
  controllerOf,
  hasReason,
  isJobFinished,
  isPodTerminal,
  type Job,
  jobs,
  type Pod,
  pods,
  sameValue,
  selectorOf,
} from '../../../kubernetes/api/index.ts';
import {
  byControllerUid,
  objectKey,
  objectReference,
  orphansIn,
  reconciled,
  type ReconcileResult,
} from '../../../kubernetes/client/index.ts';
import type { StartController } from '../shared/context.ts';
import { ControlLoop } from '../shared/control-loop.ts';
import { Expectations } from '../shared/expectations.ts';
import { claimObjects } from '../shared/owners.ts';
import { createPodControl } from '../shared/pod-control.ts';
import { isPodActive } from '../shared/pods.ts';
import { ReplacedVersions } from '../shared/replaced-versions.ts';
import type { RecentFailures } from './backoff.ts';
import { isOurs, isTracked, trackingFinalizer, untrack } from './finalizer.ts';
import { countCreation, countPass, countStatus } from './metrics.ts';
import { type JobPlan, planJob } from './plan.ts';

/** News of pods is collected for this time. Kubernetes: SyncJobBatchPeriod. */
const batchMs = 1000;
/** How often a Job looks again while its cache lacks a pod that it has created or deleted. */
const cacheWaitMs = 30_000;
/** Pods have 1 s to 1 min between tries after the API server has refused them. Kubernetes: DefaultJobApiBackOff. */
const rateLimits = { baseDelayMs: 1000, maxDelayMs: 60_000, tokensPerSecond: 10, burst: 100 };
const byOpenJob = 'openJob';

/** Runs pods until each Job has enough successes, or has failed. Kubernetes: controller/job. */
export const startJobController: StartController = (context) => {
  const { client, clock, informers, recorder } = context;
  const loop = new ControlLoop(context, rateLimits);
  const jobInformer = informers.informer(jobs);
  const podInformer = informers.informer(pods);
  podInformer.addControllerIndex();
  podInformer.addIndex(byOpenJob, openJobUid);
  const expectations = new Expectations(clock);
  const replaced = new ReplacedVersions();
  const recentFailures = new Map<string, RecentFailures>();
  const podClient = client.resource(pods);
  const podControl = createPodControl(jobs, podClient, recorder);

  loop.on(jobInformer, {
    onAdd(job) {
      if (isOurs(job)) loop.enqueue(job);
    },
    onUpdate(old, job) {
      const isUrgent = replaced.arrived(objectKey(job)) || old.metadata.generation !== job.metadata.generation;
      loop.queue.addAfter(objectKey(job), isUrgent ? 0 : batchMs);
    },
    onDelete(job) {
      replaced.arrived(objectKey(job));
      replaced.forget(job);
      expectations.forget(job.metadata.uid);
      recentFailures.delete(job.metadata.uid);
    },
  });
  loop.on(podInformer, expectations.podHandler);
  loop.on(podInformer, {
    onAdd: (pod) => onPod(pod, 0),
    onUpdate(old, pod) {
      if (controllerOf(old)?.uid !== controllerOf(pod)?.uid) onPod(old, batchMs);
      // A pod that has lost its finalizer can be counted at once.
      onPod(pod, isTracked(old) && !isTracked(pod) ? 0 : batchMs);
    },
    onDelete: (pod) => onPod(pod, batchMs),
  });
  return loop.run(reconcile, { concurrency: 5 });

  function onPod(pod: Pod, delayMs: number): void {
    const { namespace = '', labels } = pod.metadata;
    const owner = controllerOf(pod);
    if (owner === undefined) {
      for (const job of jobInformer.lister.listNamespace(namespace))
        if (!isJobFinished(job) && selectorOf(job.spec.selector).matches(labels))
          loop.queue.addAfter(objectKey(job), batchMs);
    } else if (owner.kind === jobs.kind) loop.queue.addAfter(`${namespace}/${owner.name}`, delayMs);
  }

  async function reconcile(key: string): Promise<ReconcileResult> {
    await podInformer.waitForSync();
    const job = jobInformer.lister.getByKey(key);
    if (job === undefined || !isOurs(job) || isJobFinished(job) || replaced.isBehind(key, job)) return reconciled;
    const { uid } = job.metadata;
    if (!expectations.satisfied(uid)) {
      countPass(context, job, undefined, 'success', 0);
      return { requeueAfterMs: cacheWaitMs };
    }
    const startedMs = clock.elapsedMs();
    const plan = planJob(job, await claimPods(job), recentFailures.get(uid) ?? [], clock.nowMs());
    try {
      await carryOut(job, plan);
      countPass(context, job, plan, 'success', clock.elapsedMs() - startedMs);
    } catch (error) {
      countPass(context, job, plan, 'error', clock.elapsedMs() - startedMs);
      if (!hasReason(error, 'NotFound', 'Conflict')) throw error;
      return { requeueAfterMs: batchMs };
    }
    return reconciled;
  }

  async function carryOut(job: Job, plan: JobPlan): Promise<void> {
    if (!sameValue(plan.status, job.status)) {
      const written = await client.resource(jobs).updateStatus({ ...job, status: plan.status });
      replaced.replaced(job, written);
      countStatus(context, job, written);
    }
    recentFailures.set(job.metadata.uid, plan.recentFailures);
    if (plan.wakeAtMs < Number.POSITIVE_INFINITY) loop.queue.addAfter(objectKey(job), plan.wakeAtMs - clock.nowMs());
    for (const event of plan.events) recorder.event(objectReference(jobs, job), ...event);
    const untracked = new Set([...plan.untrack, ...plan.remove.filter(isTracked)]);
    // An active pod may have ended a moment ago. It must keep its finalizer then, so that its result is not lost.
    await Promise.all([...untracked].map((pod) => untrack(podClient, pod, { ifUnchanged: isPodActive(pod) })));
    await expectations.changePods(job.metadata.uid, {
      creations: plan.create.map(
        (pod) => () => countCreation(context, job, plan, podControl.create(job, pod.template, pod.generateName)),
      ),
      doomed: plan.remove,
      deletePod: (pod) => podControl.delete(job, pod),
    });
  }

  function claimPods(job: Job): Promise<Pod[]> {
    const { namespace, uid } = job.metadata;
    const selector = selectorOf(job.spec.selector);
    return claimObjects({
      owner: job,
      owners: client.resource(jobs),
      objects: podClient,
      candidates: [
        ...podInformer.lister.byIndex(byOpenJob, uid),
        ...podInformer.lister.byIndex(byControllerUid, orphansIn(namespace)),
      ],
      matches: (pod) => selector.matches(pod.metadata.labels),
      finalizer: trackingFinalizer,
    });
  }
};

/**
 * The uid of a pod's Job, unless the Job is done with the pod: it has ended, is counted, and still has the Job's label.
 * So a pass costs the same after the first completion and after the ten thousandth.
 */
function openJobUid(pod: Pod): string | undefined {
  const owner = controllerOf(pod);
  if (owner?.kind !== jobs.kind) return undefined;
  const hasLabel = pod.metadata.labels?.['batch.kubernetes.io/controller-uid'] === owner.uid;
  return isPodTerminal(pod) && !isTracked(pod) && hasLabel ? undefined : owner.uid;
}
