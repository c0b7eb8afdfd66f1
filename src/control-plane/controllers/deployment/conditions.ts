import { type DeploymentCondition, type DeploymentStatus, formatTime } from '../../../kubernetes/api/index.ts';

/** Reasons of the condition Progressing, and of events. Kubernetes: deploymentutil. */
export const reasons = {
  replicaSetUpdated: 'ReplicaSetUpdated',
  newReplicaSetCreated: 'NewReplicaSetCreated',
  replicaSetCreateError: 'ReplicaSetCreateError',
  foundNewReplicaSet: 'FoundNewReplicaSet',
  newReplicaSetAvailable: 'NewReplicaSetAvailable',
  progressDeadlineExceeded: 'ProgressDeadlineExceeded',
  deploymentPaused: 'DeploymentPaused',
  deploymentResumed: 'DeploymentResumed',
  minimumReplicasAvailable: 'MinimumReplicasAvailable',
  minimumReplicasUnavailable: 'MinimumReplicasUnavailable',
} as const;

export type Conditions = readonly DeploymentCondition[];

/** A condition that starts now. */
export function newCondition(
  type: string,
  status: 'True' | 'False' | 'Unknown',
  reason: string,
  message: string,
  nowMs: number,
): DeploymentCondition {
  const now = formatTime(nowMs);
  return { type, status, lastUpdateTime: now, lastTransitionTime: now, reason, message };
}

/** The condition of this type, or undefined if there is none. */
export function conditionOf(status: DeploymentStatus | undefined, type: string): DeploymentCondition | undefined {
  return status?.conditions?.find((condition) => condition.type === type);
}

/** Adds or replaces a condition. Returns the same list if nothing changes. Kubernetes: SetDeploymentCondition. */
export function withCondition(conditions: Conditions, next: DeploymentCondition): Conditions {
  const old = conditions.find((condition) => condition.type === next.type);
  if (old !== undefined && old.status === next.status && old.reason === next.reason) return conditions;
  const { lastTransitionTime } = old ?? {};
  const kept = old?.status === next.status && lastTransitionTime !== undefined ? { ...next, lastTransitionTime } : next;
  return [...withoutCondition(conditions, next.type), kept];
}

/** The conditions without the one of this type. Returns the same list if there is none. */
export function withoutCondition(conditions: Conditions, type: string): Conditions {
  return conditions.some((condition) => condition.type === type)
    ? conditions.filter((condition) => condition.type !== type)
    : conditions;
}
