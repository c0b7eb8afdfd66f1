import type { Job, Pod } from '../../../kubernetes/api/index.ts';
import { podsToDelete } from '../shared/pods-to-delete.ts';
import { waitsForNode } from '../shared/pods.ts';
import { indexRetryAtMs, type RecentFailures, retryAtMs } from './backoff.ts';
import { type Census, waitsForTerminating } from './pod-counts.ts';
import { firstFree, indexOf, isIndexed, union, withIndexesOf } from './indexes.ts';
import { indexedPod, type NewPod, plainPod } from './new-pod.ts';

/** At most this many pods are created, deleted or counted in one pass. Kubernetes: MaxPodCreateDeletePerSync. */
export const podsPerPassMax = 500;
/** A Job starts no more pods while this many wait for a node, so that a huge parallelism can't fill the memory. */
export const unscheduledPodsMax = 1000;

/** The pods that a running Job must get or lose. */
export interface ActivePodChanges {
  readonly create?: readonly NewPod[];
  readonly remove?: readonly Pod[];
  /** More pods are wanted at this time, after a back-off. */
  readonly retryAtMs?: number;
  /** More pods are wanted, but unscheduledPodsMax is reached. */
  readonly isCrowded?: true;
}

/** Plans how a Job gets the number of active pods that it wants. Kubernetes: job controller, manageJob. */
export function planActivePods(job: Job, census: Census, recent: RecentFailures, nowMs: number): ActivePodChanges {
  const wanted = wantedActive(job, census);
  const remove = surplus(job, census.active, wanted, nowMs);
  if (remove.length > 0) return { remove: remove.slice(0, podsPerPassMax) };
  const busy = waitsForTerminating(job) ? [...census.active, ...census.terminating] : census.active;
  if (busy.length >= wanted) return {};
  const room = unscheduledPodsMax - census.active.filter(waitsForNode).length;
  if (room <= 0) return { isCrowded: true };
  if (job.spec.backoffLimitPerIndex === undefined && retryAtMs(recent) > nowMs) return { retryAtMs: retryAtMs(recent) };
  const count = Math.min(wanted - busy.length, podsPerPassMax, room);
  if (!isIndexed(job)) return { create: new Array<NewPod>(count).fill(plainPod(job)) };
  const taken = withIndexesOf(job, union(census.succeededIndexes, census.failedIndexes), busy);
  return startIndexes(job, firstFree(taken, job.spec.completions ?? 0, count), census, nowMs);
}

function wantedActive({ spec }: Job, { active, succeeded }: Census): number {
  const { completions, parallelism = 1 } = spec;
  if (spec.suspend === true) return 0;
  if (completions === undefined) return succeeded > 0 ? active.length : parallelism;
  return Math.max(0, Math.min(parallelism, completions - succeeded));
}

/** The pods without an index of their own, and then as many as are too many. Those that have done least go first. */
function surplus(job: Job, active: readonly Pod[], wanted: number, nowMs: number): readonly Pod[] {
  const least = (pods: readonly Pod[], count: number) => (count > 0 ? podsToDelete(pods, [], count, nowMs) : []);
  if (!isIndexed(job)) return least(active, active.length - wanted);
  const byIndex = new Map<number, Pod>();
  const useless = new Set<Pod>();
  for (const pod of active) {
    const index = indexOf(job, pod);
    const twin = index === undefined ? undefined : byIndex.get(index);
    const loser = index === undefined ? pod : twin && least([twin, pod], 1)[0];
    if (loser !== undefined) useless.add(loser);
    if (index !== undefined && loser !== pod) byIndex.set(index, pod);
  }
  return [...useless, ...least([...byIndex.values()], byIndex.size - wanted)];
}

function startIndexes(
  job: Job,
  indexes: readonly number[],
  { awaitingRetry }: Census,
  nowMs: number,
): ActivePodChanges {
  const create: NewPod[] = [];
  const later: number[] = [];
  for (const index of indexes) {
    const failed = awaitingRetry.get(index);
    const atMs = failed === undefined ? 0 : indexRetryAtMs(failed);
    if (atMs > nowMs) later.push(atMs);
    else create.push(indexedPod(job, index, failed));
  }
  return later.length === 0 ? { create } : { create, retryAtMs: Math.min(...later) };
}
