/** How far one workload of a run is. Pure. */
import { fieldsOf, numberOf } from '../../base/index.ts';
import {
  type ContainerStatus,
  controllerOf,
  type Deployment,
  isPodReady,
  type KubernetesObject,
  type ObjectRef,
  type Pod,
  type PodTemplateSpec,
  type ReplicaSet,
  sameTemplate,
  sortFamily,
} from '../../kubernetes/api/index.ts';
import { readiness } from '../../tools/helm/index.ts';

/** The kinds that a run waits for, with their API versions. */
export const awaitedKinds: ReadonlyMap<string, string> = new Map([
  ['Deployment', 'apps/v1'],
  ['StatefulSet', 'apps/v1'],
  ['DaemonSet', 'apps/v1'],
  ['Job', 'batch/v1'],
  ['Pod', 'v1'],
]);

/** A workload at one moment. */
export interface WorkloadState {
  readonly ref: ObjectRef;
  /** failed: a Job or a pod has given up. */
  readonly phase: 'ready' | 'waiting' | 'failed';
  /** Those of its present template. An old pod that crashes is what the run replaces. */
  readonly pods: readonly Pod[];
  /** Of the workload, and of its present ReplicaSet. */
  readonly uids: readonly string[];
  /** The workload as the watch has shown it. */
  readonly live?: KubernetesObject;
  /** Set if it has come as far as it will, and the present template has not reached all pods. */
  readonly held?: HeldRollout;
}

/** What keeps a controller from replacing pods. */
type Hold = 'paused' | 'OnDelete' | 'partition';

/** A rollout that only the user can complete. */
export interface HeldRollout {
  readonly by: Hold;
  readonly oldPods: readonly Pod[];
}

/** The objects of the workload's namespace. */
export interface Surroundings {
  readonly pods: readonly Pod[];
  readonly replicaSets: readonly ReplicaSet[];
  readonly revisions: readonly KubernetesObject[];
}

const revisionLabel = 'controller-revision-hash';

/** `live` is undefined until the watch has seen the run's write. */
export function stateOfWorkload(
  ref: ObjectRef,
  live: KubernetesObject | undefined,
  around: Surroundings,
): WorkloadState {
  const { kind } = ref;
  const status = fieldsOf(live, 'status');
  const isObserved = kind === 'Job' || kind === 'Pod' || status['observedGeneration'] === live?.metadata.generation;
  if (live === undefined || !isObserved) return { ref, phase: 'waiting', pods: [], uids: [] };

  const { uid } = live.metadata;
  const isOwn = (object: KubernetesObject): boolean => controllerOf(object)?.uid === uid;
  const replicaSets = around.replicaSets.filter(isOwn);
  const current = kind === 'Deployment' ? sortFamily(live as Deployment, replicaSets).current : undefined;
  const uids = [uid, ...(current ? [current.metadata.uid] : [])];
  const owners = new Set([uid, ...replicaSets.map(({ metadata }) => metadata.uid)]);
  const owned = around.pods.filter(
    (pod) => owners.has(controllerOf(pod)?.uid ?? '') && !pod.metadata.deletionTimestamp,
  );
  if (kind === 'Job' || kind === 'Pod')
    return { ref, live, uids, phase: phaseOfTask(kind, live), pods: kind === 'Pod' ? [live as Pod] : owned };

  // An evicted pod is replaced by another.
  const active = owned.filter(({ status }) => status?.phase !== 'Failed' && status?.phase !== 'Succeeded');
  const revisions = around.revisions.filter(isOwn);
  const pods = active.filter((pod) =>
    kind === 'Deployment' ? uids.includes(controllerOf(pod)?.uid ?? '') : hasRevision(pod, kind, live, revisions),
  );
  const oldPods = active.filter((pod) => !pods.includes(pod));
  return { ref, live, uids, pods, ...progressOf(kind, live, pods, oldPods, kind !== 'Deployment' || !!current) };
}

/** True if a pod has the present template of its StatefulSet or DaemonSet. */
function hasRevision(
  { metadata: { labels } }: Pod,
  kind: string,
  workload: KubernetesObject,
  revisions: readonly KubernetesObject[],
): boolean {
  if (kind === 'StatefulSet') return labels?.[revisionLabel] === fieldsOf(workload, 'status')['updateRevision'];
  // Not by the template's generation, because an undone edit leaves the pods of the earlier one.
  const revision = revisions.find(({ metadata }) => metadata.labels?.[revisionLabel] === labels?.[revisionLabel]);
  return sameTemplate(
    fieldsOf(revision, 'data', 'spec', 'template') as PodTemplateSpec,
    fieldsOf(workload, 'spec', 'template') as PodTemplateSpec,
  );
}

function phaseOfTask(kind: 'Job' | 'Pod', live: KubernetesObject): WorkloadState['phase'] {
  const verdict = readiness({ ...live, kind }, true).status;
  if (kind === 'Job' ? verdict === 'Failed' : fieldsOf(live, 'status')['phase'] === 'Failed') return 'failed';
  return verdict === 'Current' || fieldsOf(live, 'spec')['suspend'] === true ? 'ready' : 'waiting';
}

function progressOf(
  kind: string,
  live: KubernetesObject,
  pods: readonly Pod[],
  oldPods: readonly Pod[],
  canCreatePods: boolean,
): Pick<WorkloadState, 'phase' | 'held'> {
  const status = fieldsOf(live, 'status');
  const wanted = wantedPodsOf(live);
  const total = numberOf(status['replicas'] ?? status['currentNumberScheduled']) ?? 0;
  const updated = numberOf(status['updatedReplicas'] ?? status['updatedNumberScheduled']) ?? 0;
  const by = holdOf(live);
  const isCurrent = readiness({ ...live, kind }, true).status === 'Current';

  // The pods and their workload come by different watches, and a status is always a little late.
  if (pods.length < updated || !pods.every(isPodReady)) return { phase: 'waiting' };
  if (by === undefined) return { phase: isCurrent ? 'ready' : 'waiting' };
  if (oldPods.length !== total - updated) return { phase: 'waiting' };
  // A broken old pod must not hide why it stays.
  const isHeld = (oldPods.length > 0 || (!canCreatePods && wanted > 0)) && (by !== 'partition' || isCurrent);
  if (isHeld) return { phase: 'ready', held: { by, oldPods } };
  return { phase: isCurrent && pods.length >= wanted ? 'ready' : 'waiting' };
}

/** How many pods a workload asks for. A bare pod is one, and a DaemonSet has none until its controller has counted. */
export function wantedPodsOf(workload: KubernetesObject): number {
  const { replicas, containers } = fieldsOf(workload, 'spec');
  return containers ? 1 : (numberOf(replicas ?? fieldsOf(workload, 'status')['desiredNumberScheduled']) ?? 0);
}

/** Undefined if a new template replaces all pods. */
export function holdOf(workload: KubernetesObject): Hold | undefined {
  const strategy = fieldsOf(workload, 'spec', 'updateStrategy');
  if (fieldsOf(workload, 'spec')['paused'] === true) return 'paused';
  if (strategy['type'] === 'OnDelete') return 'OnDelete';
  return fieldsOf(strategy, 'rollingUpdate')['partition'] ? 'partition' : undefined;
}

/** The statuses of all containers of a pod. */
export const containerStatusesOf = ({ status }: Pod): readonly ContainerStatus[] => [
  ...(status?.initContainerStatuses ?? []),
  ...(status?.containerStatuses ?? []),
];
