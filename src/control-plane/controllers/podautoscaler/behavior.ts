// How fast the number of pods may follow the metrics. Kubernetes: podautoscaler, normalizeDesiredReplicas.
import type { HorizontalPodAutoscalerSpec, HPAScalingRules } from '../../../kubernetes/api/index.ts';

/** Kubernetes: --horizontal-pod-autoscaler-downscale-stabilization. */
const downWindowSeconds = 300;
/** No window or period can be longer. */
const historyMs = 3_600_000;

/** Numbers of pods, each with its time. */
export type Timeline = readonly { readonly atMs: number; readonly replicas: number }[];

/** What an autoscaler remembers. */
export interface History {
  /** What the metrics have asked for. */
  readonly recommendations: Timeline;
  /** How many pods were added, or removed if negative. */
  readonly changes: Timeline;
}

export interface Normalized {
  readonly replicas: number;
  /** The reason of the condition AbleToScale. */
  readonly stabilization: 'ReadyForNewScale' | 'ScaleUpStabilized' | 'ScaleDownStabilized';
  /** The reason of the condition ScalingLimited. */
  readonly limit: 'DesiredWithinRange' | 'TooManyReplicas' | 'TooFewReplicas' | 'ScaleUpLimit' | 'ScaleDownLimit';
}

/** Adds an entry, and forgets those that can no longer matter. */
export function remember(timeline: Timeline, replicas: number, nowMs: number): Timeline {
  return [...timeline.filter(({ atMs }) => atMs >= nowMs - historyMs), { atMs: nowMs, replicas }];
}

/** The number of pods to set now, if the metrics want `wanted`. `current` must be within the autoscaler's bounds. */
export function normalize(
  { behavior, minReplicas = 1, maxReplicas }: HorizontalPodAutoscalerSpec,
  { recommendations, changes }: History,
  current: number,
  wanted: number,
  nowMs: number,
): Normalized {
  const within = (timeline: Timeline, seconds: number) =>
    timeline.filter(({ atMs }) => atMs > nowMs - seconds * 1000).map(({ replicas }) => replicas);
  const highest = Math.max(
    wanted,
    ...within(recommendations, behavior?.scaleDown?.stabilizationWindowSeconds ?? downWindowSeconds),
  );
  const lowest = Math.min(wanted, ...within(recommendations, behavior?.scaleUp?.stabilizationWindowSeconds ?? 0));
  const stable = behavior === undefined ? highest : Math.min(Math.max(current, lowest), highest);
  const stabilization =
    stable === wanted ? 'ReadyForNewScale' : stable < wanted ? 'ScaleUpStabilized' : 'ScaleDownStabilized';

  const before = (seconds: number) => within(changes, seconds).reduce((count, change) => count - change, current);
  const upLimit = behavior?.scaleUp ? limitOf(behavior.scaleUp, 1, current, before) : Math.max(2 * current, 4);
  const downLimit = behavior?.scaleDown ? limitOf(behavior.scaleDown, -1, current, before) : 0;
  const result = (replicas: number, limit: Normalized['limit']): Normalized => ({ replicas, stabilization, limit });
  if (stable > Math.min(upLimit, maxReplicas))
    return upLimit < maxReplicas ? result(upLimit, 'ScaleUpLimit') : result(maxReplicas, 'TooManyReplicas');
  if (stable < Math.max(downLimit, minReplicas))
    return downLimit > minReplicas ? result(downLimit, 'ScaleDownLimit') : result(minReplicas, 'TooFewReplicas');
  return result(stable, 'DesiredWithinRange');
}

/** How far the policies let the number go. `before` gives the number of pods so many seconds ago. */
function limitOf(
  { policies = [], selectPolicy }: HPAScalingRules,
  direction: 1 | -1,
  current: number,
  before: (seconds: number) => number,
): number {
  if (selectPolicy === 'Disabled') return current;
  const round = direction === 1 ? Math.ceil : Math.trunc;
  const steps = policies.map(({ type, value, periodSeconds }) => {
    const start = before(periodSeconds);
    const end = type === 'Pods' ? start + direction * value : round(start * (1 + (direction * value) / 100));
    return direction * (end - current);
  });
  return current + direction * Math.max(0, selectPolicy === 'Min' ? Math.min(...steps) : Math.max(...steps));
}
