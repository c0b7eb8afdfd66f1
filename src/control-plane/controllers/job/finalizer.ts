import {
  controllerOf,
  isJobFinished,
  type Job,
  jobs,
  type KubernetesObject,
  namespaces,
  type Pod,
  pods,
} from '../../../kubernetes/api/index.ts';
import { reconciled, type ResourceClient, ignoring, unlessGone } from '../../../kubernetes/client/index.ts';
import type { StartController } from '../shared/context.ts';
import { ControlLoop } from '../shared/control-loop.ts';
import { strategic } from '../shared/patch-options.ts';

/** Keeps a pod until its Job has noted how it ended. */
export const trackingFinalizer = 'batch.kubernetes.io/job-tracking';
const byTrackingJob = 'trackingJob';

/** True if the pod has the tracking finalizer. */
export function isTracked(pod: KubernetesObject): boolean {
  return pod.metadata.finalizers?.includes(trackingFinalizer) === true;
}

/** False if spec.managedBy leaves the Job to another controller. */
export function isOurs({ spec }: Job): boolean {
  return spec.managedBy === undefined || spec.managedBy === 'kubernetes.io/job-controller';
}

/** Removes the tracking finalizer. With ifUnchanged, it rejects with a Conflict if the pod has a newer version. */
export async function untrack(
  client: ResourceClient<Pod>,
  pod: Pod,
  { ifUnchanged }: { readonly ifUnchanged: boolean },
): Promise<void> {
  const metadata = {
    '$deleteFromPrimitiveList/finalizers': [trackingFinalizer],
    ...(ifUnchanged ? { resourceVersion: pod.metadata.resourceVersion } : {}),
  };
  await unlessGone(client.patch(pod.metadata, { metadata }, strategic));
}

/**
 * Removes the tracking finalizer from pods that no Job will count: their Job is gone or finished, or has released
 * them. Kubernetes: job controller, syncOrphanPod.
 * A Job with backoffLimitPerIndex keeps a failed pod until it has made the next one. A namespace that is being deleted
 * takes no new pod, and deletes its Jobs only after its pods. So such pods are freed too.
 */
export const startFinalizerCleaner: StartController = (context) => {
  const { client, informers } = context;
  const loop = new ControlLoop(context);
  const jobInformer = informers.informer(jobs);
  const podInformer = informers.informer(pods);
  const namespaceInformer = informers.informer(namespaces);
  podInformer.addIndex(byTrackingJob, (pod) => (isTracked(pod) ? controllerOf(pod)?.uid : undefined));

  const onPod = (pod: Pod) => {
    if (isForgotten(pod)) loop.enqueue(pod);
  };
  const onJobEnd = (job: Job) => {
    for (const pod of podInformer.lister.byIndex(byTrackingJob, job.metadata.uid)) onPod(pod);
  };
  loop.onWrite(podInformer, onPod);
  loop.on(jobInformer, { onUpdate: (_old, job) => isJobFinished(job) && onJobEnd(job), onDelete: onJobEnd });
  loop.onWrite(namespaceInformer, ({ metadata: { name } }) => {
    if (isEnding(name)) for (const job of jobInformer.lister.listNamespace(name)) onJobEnd(job);
  });
  return loop.run(reconcile, { concurrency: 5 });

  function isEnding(namespace = ''): boolean {
    return namespaceInformer.lister.getByKey(namespace)?.metadata.deletionTimestamp !== undefined;
  }

  function isForgotten(pod: Pod): boolean {
    if (!isTracked(pod)) return false;
    const owner = controllerOf(pod);
    if (owner === undefined) return true;
    if (owner.kind !== jobs.kind) return false;
    const job = jobInformer.lister.get(pod.metadata.namespace, owner.name);
    if (job?.metadata.uid !== owner.uid) return true;
    const cannotReplace = job.spec.backoffLimitPerIndex !== undefined && isEnding(job.metadata.namespace);
    return isOurs(job) && (isJobFinished(job) || cannotReplace);
  }

  async function reconcile(key: string) {
    await jobInformer.waitForSync();
    const pod = podInformer.lister.getByKey(key);
    if (pod === undefined || !isForgotten(pod)) return reconciled;
    // A Job may just have adopted the pod. The news of the change brings it back here if not.
    await ignoring(['Conflict'], untrack(client.resource(pods), pod, { ifUnchanged: true }));
    return reconciled;
  }
};
