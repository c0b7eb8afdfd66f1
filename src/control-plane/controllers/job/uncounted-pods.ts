// Counts each pod exactly once, even if the controller ends at any moment. A pod goes through three writes:
// 1. Its uid is put into status.uncountedTerminatedPods. 2. Its finalizer is removed, so now it can vanish.
// 3. When the cache shows that, the uid is taken out and the counter goes up, in one write.
// For the success of an index, the entry in completedIndexes does the work of 1 and 3.

import type { Job, JobStatus, Pod } from '../../../kubernetes/api/index.ts';
import { withoutEmpty } from '../shared/patch-options.ts';
import { podsPerPassMax } from './active-pods.ts';
import { type Census, hasFailed, hasWork } from './pod-counts.ts';
import { formatIndexes, isIndexed } from './indexes.ts';
import type { Outcome } from './complete-or-failed.ts';
import { isIgnored } from './policies.ts';

/** The counters to write, and the pods that may lose their finalizer after that write. */
export interface Tracking {
  readonly counters: JobStatus;
  readonly untrack: readonly Pod[];
}

/** Moves each tracked pod one step on. Kubernetes: job controller, trackJobStatusAndRemoveFinalizers. */
export function planTracking(job: Job, census: Census, outcome: Outcome | undefined): Tracking {
  const status = job.status ?? {};
  const { succeeded: listedSucceeded = [], failed: listedFailed = [] } = status.uncountedTerminatedPods ?? {};
  const trackedUids = new Set(census.tracked.map((pod) => pod.metadata.uid));
  const succeeded = listedSucceeded.filter((uid) => trackedUids.has(uid));
  const failed = listedFailed.filter((uid) => trackedUids.has(uid));
  const counts = {
    succeeded: isIndexed(job) ? census.succeeded : (status.succeeded ?? 0) + listedSucceeded.length - succeeded.length,
    failed: (status.failed ?? 0) + listedFailed.length - failed.length,
  };

  const listed = new Set([...succeeded, ...failed]);
  const held = new Set(census.awaitingRetry.values());
  const isOver = outcome !== undefined || job.metadata.deletionTimestamp !== undefined;
  const untrack = census.tracked.filter((pod) => listed.has(pod.metadata.uid));
  for (const pod of census.tracked) {
    if (untrack.length >= podsPerPassMax) break;
    const { uid } = pod.metadata;
    const hasSucceeded = pod.status?.phase === 'Succeeded';
    if (listed.has(uid) || !(isOver || hasSucceeded || (hasFailed(job, pod) && !held.has(pod)))) continue;
    untrack.push(pod);
    if (hasSucceeded) {
      if (!isIndexed(job)) succeeded.push(uid);
    } else if (hasFailed(job, pod) || outcome?.type === 'FailureTarget') {
      // When a Job fails, the pods that it stops count as failed too.
      if (hasWork(job, pod) && !isIgnored(job, pod)) failed.push(uid);
    }
  }
  const completedIndexes = isIndexed(job) ? formatIndexes(census.succeededIndexes) : '';
  return {
    untrack,
    counters: {
      ...withoutEmpty({ ...counts, completedIndexes }),
      ...(job.spec.backoffLimitPerIndex === undefined ? {} : { failedIndexes: formatIndexes(census.failedIndexes) }),
      uncountedTerminatedPods: withoutEmpty({ succeeded, failed }),
    },
  };
}
