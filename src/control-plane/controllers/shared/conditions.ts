import { type Condition, formatTime } from '../../../kubernetes/api/index.ts';

/** A condition before it has its time. */
export type NewCondition = Omit<Condition, 'lastTransitionTime'>;

/** Gives each condition its time. It keeps the old one unless its status has changed. Kubernetes: SetStatusCondition. */
export function withTransitionTimes(
  conditions: readonly NewCondition[],
  old: readonly Condition[] | undefined,
  nowMs: number,
): readonly Condition[] {
  return conditions.map((condition) => {
    const same = old?.find(({ type, status }) => type === condition.type && status === condition.status);
    return { ...condition, lastTransitionTime: same?.lastTransitionTime ?? formatTime(nowMs) };
  });
}
