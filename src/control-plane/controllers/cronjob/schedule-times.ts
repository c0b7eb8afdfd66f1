import { type CronJob, type CronSchedule, parseTime } from '../../../kubernetes/api/index.ts';

/** More missed starts than this are worth a warning. */
const missedStartsMax = 100;
const minuteMs = 60_000;

/** What the schedule of a CronJob asks for now. */
export interface Starts {
  /** The latest start that has come and was not made. Earlier ones are never made up for. */
  readonly dueMs: number | undefined;
  /** True if that start is further back than startingDeadlineSeconds. */
  readonly isTooLate: boolean;
  readonly hasMissedMany: boolean;
  /** Undefined if the schedule names no time that will come, such as 30 February. */
  readonly nextMs: number | undefined;
}

/** True for a time that was written before the computer's date was set back. */
export const isFromFuture = (time: string | undefined, nowMs: number): boolean =>
  time !== undefined && parseTime(time) > nowMs + minuteMs;

/**
 * Takes some twenty looks at the schedule, even after years. If the last start lies in the future, the schedule counts
 * from resumedMs. Kubernetes: cronjob, mostRecentScheduleTime.
 */
export function startsOf(
  { metadata, spec, status }: CronJob,
  schedule: CronSchedule,
  nowMs: number,
  resumedMs: number = nowMs,
): Starts {
  const since = status?.lastScheduleTime ?? metadata.creationTimestamp;
  const sinceMs = isFromFuture(since, nowMs) ? resumedMs : parseTime(since);
  const firstMs = schedule.next(sinceMs);
  if (firstMs === undefined || firstMs > nowMs)
    return { dueMs: undefined, isTooLate: false, hasMissedMany: false, nextMs: firstMs };
  const dueMs = latestStart(schedule, firstMs, nowMs);
  const earliestMs = nowMs - (spec.startingDeadlineSeconds ?? Number.POSITIVE_INFINITY) * 1000;
  // As upstream, the number of missed starts is an estimate from the distance of the first two.
  const periodMs = (schedule.next(firstMs) ?? Number.POSITIVE_INFINITY) - firstMs;
  const missed = Math.floor((nowMs - Math.max(firstMs, earliestMs)) / periodMs) + 1;
  return {
    dueMs,
    isTooLate: dueMs < earliestMs,
    hasMissedMany: missed > missedStartsMax,
    nextMs: schedule.next(dueMs),
  };
}

function latestStart(schedule: CronSchedule, firstMs: number, nowMs: number): number {
  if (schedule.everyMs !== undefined) return nowMs - ((nowMs - firstMs) % schedule.everyMs);
  // Halves the minutes in question: low is a start, and there is none from high on.
  let low = firstMs / minuteMs;
  let high = Math.floor(nowMs / minuteMs) + 1;
  while (high - low > 1) {
    const middle = Math.floor((low + high) / 2);
    const found = (schedule.next(middle * minuteMs - 1) ?? Number.POSITIVE_INFINITY) / minuteMs;
    if (found < high) low = found;
    else high = middle;
  }
  return low * minuteMs;
}
