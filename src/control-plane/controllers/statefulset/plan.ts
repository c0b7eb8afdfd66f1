import {
  isPodReady,
  isPodTerminal,
  ordinalRange,
  type Pod,
  type StatefulSet,
  type StatefulSetStatus,
} from '../../../kubernetes/api/index.ts';
import { isPodAvailable, isStaying, waitsForNode } from '../shared/pods.ts';
import { withoutEmpty } from '../shared/patch-options.ts';
import { ordinalOf, revisionOf } from './pod-and-claim-identity.ts';

/** A StatefulSet with its pods. */
export interface StatefulState {
  readonly set: StatefulSet;
  readonly pods: readonly Pod[];
  /** The name of the revision that the pods had before the update. */
  readonly currentRevision: string;
  /** The name of the revision of the set's template. */
  readonly updateRevision: string;
  readonly nowMs: number;
}

/** What a StatefulSet does next. */
export interface StatefulPlan {
  /** Ordinals. */
  readonly create: readonly number[];
  readonly delete: readonly Pod[];
}

/** A Parallel set rests while so many pods, or claims of them, wait for a node. A million would fill the host. */
const unscheduledPodsMax = 500;
const nothing: StatefulPlan = { create: [], delete: [] };

/** Scaling comes before updating. The work grows with the pods, not with spec.replicas. Kubernetes: updateStatefulSet. */
export function planStatefulSet(state: StatefulState): StatefulPlan {
  const { start, end } = ordinalRange(state.set);
  const wanted = new Map<number, Pod>();
  const condemned: Pod[] = [];
  for (const pod of state.pods) {
    const ordinal = ordinalOf(pod);
    if (ordinal >= start && ordinal < end) wanted.set(ordinal, pod);
    else condemned.push(pod);
  }
  condemned.sort((a, b) => ordinalOf(b) - ordinalOf(a));
  if (state.set.spec.podManagementPolicy !== 'Parallel')
    return scaleInOrder(state, wanted, condemned) ?? { create: [], delete: nextToUpdate(state, wanted) };
  const create: number[] = [];
  const claimsPerPod = state.set.spec.volumeClaimTemplates?.length || 1;
  const room = Math.ceil(unscheduledPodsMax / claimsPerPod) - [...wanted.values()].filter(waitsForNode).length;
  for (let ordinal = start; ordinal < end && create.length < room; ordinal++)
    if (!wanted.has(ordinal)) create.push(ordinal);
  const doomed = new Set([...[...wanted.values()].filter(isPodTerminal), ...condemned, ...nextToUpdate(state, wanted)]);
  return { create, delete: [...doomed].filter(isStaying) };
}

/** True if a new pod with this ordinal is made from the current revision. Kubernetes: newVersionedStatefulSetPod. */
export function keepsCurrentRevision(set: StatefulSet, ordinal: number): boolean {
  const { type, rollingUpdate } = set.spec.updateStrategy ?? {};
  const kept = rollingUpdate?.partition ?? (type === 'RollingUpdate' ? (set.status?.currentReplicas ?? 0) : 0);
  return ordinal < ordinalRange(set).start + kept;
}

/** Kubernetes: computeReplicaStatus, completeRollingUpdate. */
export function statefulSetStatus(state: StatefulState, collisionCount: number): StatefulSetStatus {
  const { set, pods, updateRevision, nowMs } = state;
  const { replicas = 1, minReadySeconds = 0, updateStrategy } = set.spec;
  const countOf = (revision: string) => pods.filter((pod) => isStaying(pod) && revisionOf(pod) === revision).length;
  const ready = pods.filter(isRunningAndReady);
  const updatedReplicas = countOf(updateRevision);
  const isComplete =
    updateStrategy?.type === 'RollingUpdate' &&
    [pods.length, ready.length, updatedReplicas].every((n) => n === replicas);
  const currentRevision = isComplete ? updateRevision : state.currentRevision;
  return {
    observedGeneration: set.metadata.generation ?? 0,
    replicas: pods.length,
    ...withoutEmpty({ readyReplicas: ready.length, currentReplicas: countOf(currentRevision), updatedReplicas }),
    currentRevision,
    updateRevision,
    collisionCount,
    availableReplicas: ready.filter((pod) => isPodAvailable(pod, minReadySeconds, nowMs)).length,
  };
}

const isRunningAndReady = (pod: Pod) => pod.status?.phase === 'Running' && isPodReady(pod);

function isHealthy({ set, nowMs }: StatefulState, pod: Pod): boolean {
  return isStaying(pod) && isRunningAndReady(pod) && isPodAvailable(pod, set.spec.minReadySeconds ?? 0, nowMs);
}

/** One step at a time: up from the first ordinal, then down from the last. Undefined if the set has its size. */
function scaleInOrder(
  state: StatefulState,
  wanted: ReadonlyMap<number, Pod>,
  condemned: readonly Pod[],
): StatefulPlan | undefined {
  const { start, end } = ordinalRange(state.set);
  for (let ordinal = start; ordinal < end; ordinal++) {
    const pod = wanted.get(ordinal);
    if (pod === undefined) return { create: [ordinal], delete: [] };
    if (isPodTerminal(pod) && isStaying(pod)) return { create: [], delete: [pod] };
    if (!isHealthy(state, pod)) return nothing;
  }
  const [last, ...before] = condemned;
  if (last === undefined) return undefined;
  const mayGo = isHealthy(state, last) || (isStaying(last) && before.every((pod) => isHealthy(state, pod)));
  return mayGo ? { create: [], delete: [last] } : nothing;
}

/** The last pod with an old revision, down to the partition, if all pods after it are healthy. */
function nextToUpdate(state: StatefulState, wanted: ReadonlyMap<number, Pod>): readonly Pod[] {
  const { type, rollingUpdate } = state.set.spec.updateStrategy ?? {};
  if (type === 'OnDelete') return [];
  const { start, end } = ordinalRange(state.set);
  for (let ordinal = end - 1; ordinal >= start + (rollingUpdate?.partition ?? 0); ordinal--) {
    const pod = wanted.get(ordinal);
    if (pod !== undefined && isStaying(pod) && revisionOf(pod) !== state.updateRevision) return [pod];
    if (pod === undefined || !isHealthy(state, pod)) break;
  }
  return [];
}
