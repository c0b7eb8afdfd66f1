/** How far one workload of a run is. Pure. */
import { fieldsOf } from '../../../../base/index.ts';
import {
  type ContainerStatus,
  controllerOf,
  isPodReady,
  type KubernetesObject,
  type ObjectRef,
  type Pod,
} from '../../../../kubernetes/api/index.ts';
import { readiness } from '../../../helm/index.ts';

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
}

/** The objects of the workload's namespace. */
export interface Surroundings {
  readonly pods: readonly Pod[];
  readonly replicaSets: readonly KubernetesObject[];
}

const revisionAnnotation = 'deployment.kubernetes.io/revision';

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

  const { uid, annotations } = live.metadata;
  const replicaSet = around.replicaSets.find(
    (each) =>
      controllerOf(each)?.uid === uid &&
      each.metadata.annotations?.[revisionAnnotation] === annotations?.[revisionAnnotation],
  );
  const owner = kind === 'Deployment' ? replicaSet?.metadata.uid : uid;
  const owned = around.pods.filter(
    (pod) => owner !== undefined && controllerOf(pod)?.uid === owner && !pod.metadata.deletionTimestamp,
  );
  const pods = kind === 'Pod' ? [live as Pod] : owned.filter((pod) => isOfPresentTemplate(pod, kind, live));
  return { ref, phase: phaseOf(kind, live, pods), pods, uids: [uid, ...(replicaSet ? [replicaSet.metadata.uid] : [])] };
}

function isOfPresentTemplate({ metadata: { labels }, status }: Pod, kind: string, workload: KubernetesObject): boolean {
  if (kind === 'Job') return true;
  if (status?.phase === 'Failed' || status?.phase === 'Succeeded') return false; // evicted, and replaced by another
  if (kind === 'StatefulSet')
    return labels?.['controller-revision-hash'] === fieldsOf(workload, 'status')['updateRevision'];
  return (
    kind !== 'DaemonSet' ||
    labels?.['pod-template-generation'] === workload.metadata.annotations?.['deprecated.daemonset.template.generation']
  );
}

function phaseOf(kind: string, live: KubernetesObject, pods: readonly Pod[]): WorkloadState['phase'] {
  const [spec, status] = [fieldsOf(live, 'spec'), fieldsOf(live, 'status')];
  if (kind === 'Pod' && status['phase'] === 'Failed') return 'failed';
  const verdict = readiness({ ...live, kind }, true).status;
  if (kind === 'Job' && verdict === 'Failed') return 'failed';
  if (kind === 'Job') return verdict === 'Current' || spec['suspend'] === true ? 'ready' : 'waiting';
  if (verdict !== 'Current') return 'waiting';
  if (kind === 'Pod' || spec['paused'] === true) return 'ready';

  // The pods and their workload come by different watches, and a status is always a little late.
  const updated = Number(status['updatedReplicas'] ?? status['updatedNumberScheduled'] ?? 0);
  return pods.length >= updated && pods.every(isPodReady) ? 'ready' : 'waiting';
}

/** The statuses of all containers of a pod. */
export const containerStatusesOf = ({ status }: Pod): readonly ContainerStatus[] => [
  ...(status?.initContainerStatuses ?? []),
  ...(status?.containerStatuses ?? []),
];
