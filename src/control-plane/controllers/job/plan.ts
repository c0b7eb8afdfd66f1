import { serverText } from '../../../base/index.ts';
import {
  formatTime,
  hasJobCondition,
  isPodReady,
  type Job,
  type JobCondition,
  type JobStatus,
  type Pod,
} from '../../../kubernetes/api/index.ts';
import { planActivePods, podsPerPassMax, unscheduledPodsMax, type ActivePodChanges } from './active-pods.ts';
import { type RecentFailures, withEndedPods } from './backoff.ts';
import { type Census, takeCensus } from './pod-counts.ts';
import { isTracked } from './finalizer.ts';
import type { NewPod } from './new-pod.ts';
import { deadlineMs, type Outcome, outcomeOf } from './complete-or-failed.ts';
import { planTracking } from './uncounted-pods.ts';

type JobEvent = readonly [type: 'Normal' | 'Warning', reason: string, message: string];

/** What one pass over a Job does, in this order. Nothing else may happen if the status can't be written. */
export interface JobPlan {
  readonly status: JobStatus;
  readonly untrack: readonly Pod[];
  /** Pods to delete. They lose their finalizer first, so that their end is not counted as a failure. */
  readonly remove: readonly Pod[];
  readonly create: readonly NewPod[];
  readonly events: readonly JobEvent[];
  /** To remember for the next pass. */
  readonly recentFailures: RecentFailures;
  /** When the Job needs a pass even if nothing changes. Infinity: never. */
  readonly wakeAtMs: number;
}

/** Plans one pass over a Job that has not finished. Kubernetes: job controller, syncJob. */
export function planJob(stored: Job, pods: readonly Pod[], recent: RecentFailures, nowMs: number): JobPlan {
  const now = formatTime(nowMs);
  const census = takeCensus(stored, pods);
  const recentFailures = withEndedPods(recent, census.newlySucceeded, census.newlyFailed);
  const events: JobEvent[] = [];
  const job = withSuspension(stored, census, now, events);
  const outcome = outcomeOf(job, census, nowMs);
  const { counters, untrack } = planTracking(job, census, outcome);
  const { conditions, startTime } = job.status ?? {};
  const status: JobStatus = {
    ...(conditions === undefined ? {} : { conditions }),
    ...(startTime === undefined ? {} : { startTime }),
    ...(census.active.length === 0 ? {} : { active: census.active.length }),
    ...counters,
    ready: census.active.filter(isPodReady).length,
    terminating: census.terminating.length,
  };
  if (outcome !== undefined) {
    const noted = new Set(untrack);
    const remove = census.active.filter((pod) => noted.has(pod) || !isTracked(pod)).slice(0, podsPerPassMax);
    const ended = withOutcome({ ...job, status }, census, outcome, now, events);
    return { status: ended, untrack, remove, create: [], events, recentFailures, wakeAtMs: never };
  }
  const isDeleting = job.metadata.deletionTimestamp !== undefined;
  const changes: ActivePodChanges = isDeleting ? {} : planActivePods(job, census, recentFailures, nowMs);
  const { create = [], remove = [], retryAtMs = never } = changes;
  if (changes.isCrowded) events.push(['Warning', 'TooManyPendingPods', crowdedMessage]);
  const wakeAtMs = Math.min(retryAtMs, deadlineMs(job) ?? never);
  return { status, untrack, remove, create, events, recentFailures, wakeAtMs };
}

const never = Number.POSITIVE_INFINITY;
const crowdedMessage = serverText(
  'The lab creates no more pods for this Job while {0} of them wait for a node',
  unscheduledPodsMax,
);

/** Keeps the condition Suspended and the start time. The time of a Job starts anew each time it is resumed. */
function withSuspension(job: Job, census: Census, now: string, events: JobEvent[]): Job {
  const { startTime, ...status } = job.status ?? {};
  const isSuspended = job.spec.suspend === true;
  const isDecided = hasJobCondition(job, 'SuccessCriteriaMet') || hasJobCondition(job, 'FailureTarget');
  if (isDecided) return job;
  if (isSuspended === hasJobCondition(job, 'Suspended'))
    return isSuspended || startTime !== undefined ? job : { ...job, status: { ...status, startTime: now } };
  if (isSuspended && census.active.length > 0) return job;
  const word = isSuspended ? 'Suspended' : 'Resumed';
  const message = `Job ${word.toLowerCase()}`;
  events.push(['Normal', word, message]);
  const condition = { type: 'Suspended', status: isSuspended ? 'True' : 'False', reason: `Job${word}`, message };
  return { ...job, status: withCondition(isSuspended ? status : { ...status, startTime: now }, condition, now) };
}

/** Notes the outcome. Adds Complete or Failed if every pod has ended and is counted. */
function withOutcome(job: Job, census: Census, outcome: Outcome, now: string, events: JobEvent[]): JobStatus {
  const before = job.status ?? {};
  const condition = { ...outcome, status: 'True' };
  const decided = hasJobCondition(job, outcome.type) ? before : withCondition(before, condition, now);
  if (census.active.length + census.terminating.length + census.tracked.length > 0) return decided;
  const status = { startTime: now, ...decided };
  if (outcome.type === 'FailureTarget') {
    events.push(['Warning', outcome.reason, outcome.message]);
    return withCondition(status, { ...condition, type: 'Failed' }, now);
  }
  if (census.succeeded > (job.spec.completions ?? never))
    events.push(['Warning', 'TooManySucceededPods', 'Too many succeeded pods running after completion count reached']);
  events.push(['Normal', 'Completed', 'Job completed']);
  return withCondition({ ...status, completionTime: now }, { ...condition, type: 'Complete' }, now);
}

function withCondition(status: JobStatus, condition: JobCondition, now: string): JobStatus {
  const others = (status.conditions ?? []).filter(({ type }) => type !== condition.type);
  return { ...status, conditions: [...others, { ...condition, lastProbeTime: now, lastTransitionTime: now }] };
}
