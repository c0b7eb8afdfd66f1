import {
  disruptionAllowedCondition,
  isPodReady,
  parseTime,
  type Pod,
  type PodDisruptionBudget,
  type PodDisruptionBudgetStatus,
  withCurrentDisruptionAllowed,
  withDisruptionAllowed,
} from '../../../kubernetes/api/index.ts';
import { jsonEqual, ownValue } from '../../../base/index.ts';

/** An evicted pod must be marked as deleted within this time. Kubernetes: DeletionTimeout. */
const deletionTimeoutMs = 120_000;

type DisruptedPods = Readonly<Record<string, string>>;

/** Evictions that were allowed, but whose pods are not marked as deleted yet. */
export interface Disruptions {
  readonly pods: DisruptedPods;
  /** Pods whose eviction was allowed, but which were not deleted in time. */
  readonly overdue: readonly Pod[];
  /** When to check again (wall clock), or undefined if no eviction is in progress. */
  readonly recheckMs: number | undefined;
}

/** Kubernetes: buildDisruptedPodMap. */
export function disruptionsOf(pods: readonly Pod[], { status }: PodDisruptionBudget, nowMs: number): Disruptions {
  const known = status?.disruptedPods ?? {};
  const kept: Record<string, string> = {};
  const overdue: Pod[] = [];
  let recheckMs: number | undefined;
  for (const pod of pods) {
    const { name, deletionTimestamp } = pod.metadata;
    const since = ownValue(known, name);
    if (since === undefined || deletionTimestamp !== undefined) continue;
    const endMs = parseTime(since) + deletionTimeoutMs;
    if (endMs < nowMs) overdue.push(pod);
    else {
      kept[name] = since;
      recheckMs = Math.min(recheckMs ?? endMs, endMs);
    }
  }
  return { pods: kept, overdue, recheckMs };
}

/** Kubernetes: countHealthyPods. */
export function countHealthyPods(pods: readonly Pod[], disrupted: DisruptedPods, nowMs: number): number {
  return pods.filter((pod) => {
    if (pod.metadata.deletionTimestamp !== undefined) return false;
    const since = ownValue(disrupted, pod.metadata.name);
    return (since === undefined || parseTime(since) + deletionTimeoutMs <= nowMs) && isPodReady(pod);
  }).length;
}

/** The numbers that one pass has counted. */
export interface Counts {
  readonly currentHealthy: number;
  readonly desiredHealthy: number;
  readonly expectedPods: number;
  readonly disruptedPods: DisruptedPods;
}

/** The budget with these counts in its status, or undefined if it has them already. Kubernetes: updatePdbStatus. */
export function withCounts(
  budget: PodDisruptionBudget,
  counts: Counts,
  nowText: string,
): PodDisruptionBudget | undefined {
  const { currentHealthy, desiredHealthy, expectedPods, disruptedPods } = counts;
  const left = currentHealthy - desiredHealthy;
  // If no pods are expected yet, nothing may be evicted: the first pods must be counted before.
  const disruptionsAllowed = expectedPods <= 0 || left <= 0 ? 0 : left;
  const {
    status = {},
    metadata: { generation = 0 },
  } = budget;
  const condition = disruptionAllowedCondition(budget);
  const conditionFits =
    condition !== undefined &&
    (disruptionsAllowed > 0
      ? condition.status === 'True' && condition.reason === 'SufficientPods'
      : condition.status === 'False' && condition.reason === 'InsufficientPods');
  if (
    conditionFits &&
    status.currentHealthy === currentHealthy &&
    status.desiredHealthy === desiredHealthy &&
    status.expectedPods === expectedPods &&
    status.disruptionsAllowed === disruptionsAllowed &&
    status.observedGeneration === generation &&
    jsonEqual(status.disruptedPods ?? {}, disruptedPods)
  )
    return undefined;
  const next: PodDisruptionBudgetStatus = {
    observedGeneration: generation,
    ...(Object.keys(disruptedPods).length === 0 ? {} : { disruptedPods }),
    disruptionsAllowed,
    currentHealthy,
    desiredHealthy,
    expectedPods,
    ...(status.conditions === undefined ? {} : { conditions: status.conditions }),
  };
  return { ...budget, status: withCurrentDisruptionAllowed(next, nowText) };
}

/** Allows no evictions while the number of pods is unknown. Kubernetes: failSafe. */
export function withSyncFailure(budget: PodDisruptionBudget, message: string, nowText: string): PodDisruptionBudget {
  const status = { ...budget.status, disruptionsAllowed: 0 };
  return {
    ...budget,
    status: withDisruptionAllowed(status, { status: 'False', reason: 'SyncFailed', message }, nowText),
  };
}
