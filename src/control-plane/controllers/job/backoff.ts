import { type Job, parseOptionalTime, parseTime, type Pod, podCondition } from '../../../kubernetes/api/index.ts';
import { isIgnored } from './policies.ts';

/** Kubernetes: DefaultJobPodFailureBackOff, MaxJobPodFailureBackOff. */
const firstDelayMs = 10_000;
const delayMsMax = 600_000;
/** After this many failures the delay is at its maximum, so more need not be remembered. */
const rememberedMax = 7;

const failureCountKey = 'batch.kubernetes.io/job-index-failure-count';
const ignoredCountKey = 'batch.kubernetes.io/job-index-ignored-failure-count';

/** The pods of a Job that have failed since its last success, oldest first. As upstream, it is only in memory. */
export type RecentFailures = readonly { readonly uid: string; readonly atMs: number }[];

/** Adds pods that have ended. It does no harm to add a pod twice. Kubernetes: backoffStore.newBackoffRecord. */
export function withEndedPods(
  recent: RecentFailures,
  succeeded: readonly Pod[],
  failed: readonly Pod[],
): RecentFailures {
  const lastSuccessMs = succeeded.reduce((ms, pod) => Math.max(ms, endMs(pod)), 0);
  const added = failed
    .filter((pod) => !recent.some(({ uid }) => uid === pod.metadata.uid))
    .map((pod) => ({ uid: pod.metadata.uid, atMs: endMs(pod) }));
  return [...recent, ...added]
    .filter(({ atMs }) => atMs > lastSuccessMs)
    .sort((a, b) => a.atMs - b.atMs)
    .slice(-rememberedMax);
}

/** From when a Job may start pods again: 10 s after a failure, twice as long after each further one. */
export function retryAtMs(recent: RecentFailures): number {
  const last = recent.at(-1);
  return last === undefined ? 0 : last.atMs + delayMs(recent.length);
}

/** From when the index of a failed pod may get its next pod. */
export function indexRetryAtMs(failed: Pod): number {
  return endMs(failed) + delayMs(attemptOf(failed));
}

/** Which try of its index a pod is, from 1. */
export function attemptOf(pod: Pod): number {
  return failuresBefore(pod) + countIn(pod, ignoredCountKey) + 1;
}

/** How many failures of its index had counted when the pod was created. */
export function failuresBefore(pod: Pod): number {
  return countIn(pod, failureCountKey);
}

/** The annotations that carry the failures of an index from a failed pod to the next one. */
export function failureAnnotations(job: Job, failed: Pod | undefined): Record<string, string> {
  if (failed === undefined) return { [failureCountKey]: '0' };
  const counted = failuresBefore(failed) + (isIgnored(job, failed) ? 0 : 1);
  const ignored = attemptOf(failed) - counted;
  return { [failureCountKey]: String(counted), ...(ignored > 0 ? { [ignoredCountKey]: String(ignored) } : {}) };
}

function countIn(pod: Pod, key: string): number {
  const text = pod.metadata.annotations?.[key] ?? '';
  return /^\d{1,10}$/.test(text) ? Number(text) : 0;
}

function delayMs(failures: number): number {
  return Math.min(delayMsMax, firstDelayMs * 2 ** (failures - 1));
}

/** When a pod ended, as well as it can be known. Kubernetes: getFinishedTime. */
function endMs(pod: Pod): number {
  const ends = (pod.status?.containerStatuses ?? []).map(
    ({ state }) => parseOptionalTime(state?.terminated?.finishedAt) ?? Number.NaN,
  );
  const lastEndMs = Math.max(...ends);
  if (lastEndMs > 0) return lastEndMs;
  const ready = podCondition(pod, 'Ready');
  const unreadyMs = ready?.status === 'False' ? parseOptionalTime(ready.lastTransitionTime) : undefined;
  if (unreadyMs !== undefined) return unreadyMs;
  const { deletionTimestamp, deletionGracePeriodSeconds = 0, creationTimestamp } = pod.metadata;
  if (deletionTimestamp === undefined) return parseTime(creationTimestamp);
  return parseTime(deletionTimestamp) - deletionGracePeriodSeconds * 1000;
}
