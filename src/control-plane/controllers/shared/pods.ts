import {
  formatTime,
  observedGenerationOf,
  isPodReady,
  isPodTerminal,
  parseOptionalTime,
  type Pod,
  podCondition,
  type PodCondition,
  pods,
} from '../../../kubernetes/api/index.ts';
import type { Informer, InformerFactory } from '../../../kubernetes/client/index.ts';

/** True if the pod has been ready for at least minReadySeconds. Kubernetes: podutil.IsPodAvailable. */
export function isPodAvailable(pod: Pod, minReadySeconds: number, nowMs: number): boolean {
  const ready = podCondition(pod, 'Ready');
  if (ready?.status !== 'True') return false;
  if (minReadySeconds === 0) return true;
  const since = parseOptionalTime(ready.lastTransitionTime);
  return since !== undefined && since + minReadySeconds * 1000 <= nowMs;
}

/** True if the pod is not being deleted. */
export const isStaying = (pod: Pod): boolean => pod.metadata.deletionTimestamp === undefined;

/** True if a pod counts as a replica: it has not ended and is not being deleted. Kubernetes: controller.IsPodActive. */
export function isPodActive(pod: Pod): boolean {
  return isStaying(pod) && !isPodTerminal(pod);
}

/** When the next of these pods will have been ready for minReadySeconds. Undefined if no pod waits for that. */
export function availableInMs(replicas: readonly Pod[], minReadySeconds: number, nowMs: number): number | undefined {
  if (minReadySeconds === 0) return undefined;
  let waitMs: number | undefined;
  for (const pod of replicas) {
    if (!isPodReady(pod) || isPodAvailable(pod, minReadySeconds, nowMs)) continue;
    const since = parseOptionalTime(podCondition(pod, 'Ready')?.lastTransitionTime) ?? nowMs;
    waitMs = Math.min(waitMs ?? Number.POSITIVE_INFINITY, since + minReadySeconds * 1000 - nowMs);
  }
  return waitMs;
}

/** True until a kubelet has taken the pod. A pod may name a node that does not exist. */
export function waitsForNode({ status }: Pod): boolean {
  return status?.startTime === undefined && (status?.phase ?? 'Pending') === 'Pending';
}

/** The index of pods by their node. Those without one are under ''. */
export const byNode = 'nodeName';

/** The informer of all pods, with the index byNode. */
export function podsWithNodeIndex(informers: InformerFactory): Informer<Pod> {
  const informer = informers.informer(pods);
  informer.addIndex(byNode, (pod) => pod.spec.nodeName ?? '');
  return informer;
}

/** The condition that tells why a pod is about to be deleted. */
export function disruptionTarget(pod: Pod, reason: string, message: string, nowMs: number): PodCondition {
  return {
    type: 'DisruptionTarget',
    status: 'True',
    reason,
    message,
    lastTransitionTime: formatTime(nowMs),
    ...observedGenerationOf(pod),
  };
}
