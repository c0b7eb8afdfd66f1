import { type Job, jobCondition, parseOptionalTime } from '../../../kubernetes/api/index.ts';
import type { Census } from './pod-counts.ts';
import { sizeOf } from './indexes.ts';
import { matchFailurePolicy, matchSuccessPolicy } from './policies.ts';

/** How a Job ends. The condition of this type is set at once; Complete or Failed follows when no pod runs any more. */
export interface Outcome {
  readonly type: 'SuccessCriteriaMet' | 'FailureTarget';
  readonly reason: string;
  readonly message: string;
}

/** Decides if a Job is over. An earlier decision stays, and a failure comes before a success. */
export function outcomeOf(job: Job, census: Census, nowMs: number): Outcome | undefined {
  for (const type of ['SuccessCriteriaMet', 'FailureTarget'] as const) {
    const decided = jobCondition(job, type);
    if (decided !== undefined) return { type, reason: decided.reason ?? '', message: decided.message ?? '' };
  }
  return failureOf(job, census, nowMs) ?? successOf(job, census);
}

/** When the time of a Job is up. Undefined if it has no limit, or if its clock does not run. */
export function deadlineMs({ spec, status }: Job): number | undefined {
  const startMs = parseOptionalTime(status?.startTime);
  if (spec.activeDeadlineSeconds === undefined || startMs === undefined || spec.suspend === true) return undefined;
  return startMs + spec.activeDeadlineSeconds * 1000;
}

function failureOf(job: Job, census: Census, nowMs: number): Outcome | undefined {
  const { backoffLimit = 6, maxFailedIndexes = Number.POSITIVE_INFINITY, completions = 0 } = job.spec;
  const fail = (reason: string, message: string): Outcome => ({ type: 'FailureTarget', reason, message });
  const fatal = census.newlyFailed
    .map((pod) => matchFailurePolicy(job, pod))
    .find((rule) => rule?.action === 'FailJob');
  if (fatal !== undefined) return fail('PodFailurePolicy', fatal.message);
  if (census.failed > backoffLimit || restartsOf(job, census) >= Math.max(1, backoffLimit))
    return fail('BackoffLimitExceeded', 'Job has reached the specified backoff limit');
  if (nowMs >= (deadlineMs(job) ?? Number.POSITIVE_INFINITY))
    return fail('DeadlineExceeded', 'Job was active longer than specified deadline');
  const failedIndexes = sizeOf(census.failedIndexes);
  if (failedIndexes > maxFailedIndexes)
    return fail('MaxFailedIndexesExceeded', 'Job has exceeded the specified maximal number of failed indexes');
  if (failedIndexes > 0 && failedIndexes + census.succeeded >= completions)
    return fail('FailedIndexes', 'Job has failed indexes');
  return undefined;
}

function successOf(job: Job, census: Census): Outcome | undefined {
  const message = matchSuccessPolicy(job, census.succeededIndexes);
  if (message !== undefined) return { type: 'SuccessCriteriaMet', reason: 'SuccessPolicy', message };
  // Without completions, the pods share one queue of work: one success says that it is empty.
  if (census.active.length > 0 || census.succeeded < (job.spec.completions ?? 1)) return undefined;
  return {
    type: 'SuccessCriteriaMet',
    reason: 'CompletionsReached',
    message: 'Reached expected number of succeeded pods',
  };
}

/** With restartPolicy OnFailure the pods do not fail, so the restarts of their containers count. */
function restartsOf(job: Job, census: Census): number {
  if (job.spec.template.spec?.restartPolicy !== 'OnFailure') return 0;
  return [...census.active, ...census.terminating]
    .flatMap(({ status }) => [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])])
    .reduce((sum, { restartCount }) => sum + restartCount, 0);
}
