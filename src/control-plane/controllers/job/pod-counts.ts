import { isPodTerminal, type Job, type Pod } from '../../../kubernetes/api/index.ts';
import { isPodActive } from '../shared/pods.ts';
import { attemptOf, failuresBefore } from './backoff.ts';
import { isTracked } from './finalizer.ts';
import { hasIndex, type Indexes, indexOf, isIndexed, parseIndexes, sizeOf, withIndexesOf } from './indexes.ts';
import { isIgnored, matchFailurePolicy } from './policies.ts';

/** Where a Job stands: its status together with what its pods have done since. */
export interface Census {
  readonly active: readonly Pod[];
  readonly terminating: readonly Pod[];
  /** The pods that still have the tracking finalizer. */
  readonly tracked: readonly Pod[];
  /** Tracked pods that have ended, and that the status does not know yet. */
  readonly newlySucceeded: readonly Pod[];
  readonly newlyFailed: readonly Pod[];
  /** Totals, with what is not counted in the status yet. */
  readonly succeeded: number;
  readonly failed: number;
  readonly succeededIndexes: Indexes;
  readonly failedIndexes: Indexes;
  /**
   * With backoffLimitPerIndex: the last failed pod of each index that waits for another try. It keeps its finalizer
   * until the next pod has taken over its count of failures.
   */
  readonly awaitingRetry: ReadonlyMap<number, Pod>;
}

/** Counts. The pods may leave out those that have ended and have no finalizer any more. */
export function takeCensus(job: Job, pods: readonly Pod[]): Census {
  const { completions = 0 } = job.spec;
  const status = job.status ?? {};
  const { succeeded: listedSucceeded = [], failed: listedFailed = [] } = status.uncountedTerminatedPods ?? {};
  const listed = new Set([...listedSucceeded, ...listedFailed]);
  const tracked = pods.filter(isTracked);
  const unknown = tracked.filter((pod) => !listed.has(pod.metadata.uid) && hasWork(job, pod));
  const newlySucceeded = unknown.filter((pod) => pod.status?.phase === 'Succeeded');
  const newlyFailed = unknown.filter((pod) => hasFailed(job, pod));
  const active = pods.filter(isPodActive);

  // An index has one result. The first one stays, and of two new ones success wins.
  const failedBefore = parseIndexes(status.failedIndexes, completions);
  const outside = (indexes: Indexes) => (pod: Pod) => !hasIndex(indexes, indexOf(job, pod) ?? -1);
  const succeededBefore = parseIndexes(status.completedIndexes, completions);
  const succeededIndexes = withIndexesOf(job, succeededBefore, newlySucceeded.filter(outside(failedBefore)));
  const open = job.spec.backoffLimitPerIndex === undefined ? [] : newlyFailed.filter(outside(succeededIndexes));
  const failedIndexes = withIndexesOf(
    job,
    failedBefore,
    open.filter((pod) => failsItsIndex(job, pod)),
  );
  return {
    active,
    terminating: pods.filter((pod) => pod.metadata.deletionTimestamp !== undefined && !isPodTerminal(pod)),
    tracked,
    newlySucceeded,
    newlyFailed,
    succeeded: isIndexed(job)
      ? sizeOf(succeededIndexes)
      : (status.succeeded ?? 0) + listedSucceeded.length + newlySucceeded.length,
    failed: (status.failed ?? 0) + listedFailed.length + newlyFailed.filter((pod) => !isIgnored(job, pod)).length,
    succeededIndexes,
    failedIndexes,
    awaitingRetry: lastOfEachIndex(job, open.filter(outside(failedIndexes)), active),
  };
}

/** False for a pod of an Indexed Job without a valid index. Such a pod never counts. */
export function hasWork(job: Job, pod: Pod): boolean {
  return !isIndexed(job) || indexOf(job, pod) !== undefined;
}

/** True if a pod that is being deleted gets its replacement only after it has ended. */
export function waitsForTerminating(job: Job): boolean {
  return job.spec.podReplacementPolicy === 'Failed';
}

/** True if the pod has failed, or is being deleted and counts as failed already. Kubernetes: isPodFailed. */
export function hasFailed(job: Job, pod: Pod): boolean {
  if (isPodTerminal(pod)) return pod.status?.phase === 'Failed';
  return pod.metadata.deletionTimestamp !== undefined && !waitsForTerminating(job);
}

function failsItsIndex(job: Job, pod: Pod): boolean {
  const action = matchFailurePolicy(job, pod)?.action;
  return action === 'FailIndex' || (action !== 'Ignore' && failuresBefore(pod) >= (job.spec.backoffLimitPerIndex ?? 0));
}

function lastOfEachIndex(job: Job, failed: readonly Pod[], active: readonly Pod[]): Map<number, Pod> {
  const inOrder = [...failed].sort((a, b) => attemptOf(a) - attemptOf(b));
  const last = new Map(inOrder.map((pod) => [indexOf(job, pod) ?? -1, pod]));
  for (const pod of active) last.delete(indexOf(job, pod) ?? -1);
  return last;
}
