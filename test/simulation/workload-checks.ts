import {
  controllerOf,
  type CronJob,
  type DaemonSet,
  hasJobCondition,
  isJobFinished,
  isPodReady,
  isPodTerminal,
  type Job,
  type KubernetesObject,
  type Node,
  type PersistentVolume,
  type PersistentVolumeClaim,
  type Pod,
  type ResourceQuota,
  type StatefulSet,
  type VolumeAttachment,
} from '../../src/kubernetes/api/index.ts';
import { targetNodeOf } from '../../src/control-plane/controllers/daemonset/daemon-pod.ts';
import { isTracked } from '../../src/control-plane/controllers/job/index.ts';
import type { Lab } from './lab.ts';
import { isGoodTemplate } from './templates.ts';

/** What the checks of a cluster at rest share. */
export interface Rest {
  readonly pods: readonly Pod[];
  readonly nodes: readonly Node[];
  readonly claims: readonly PersistentVolumeClaim[];
  /** The names of the nodes that take any pod. */
  readonly openNodes: readonly string[];
}

type Findings = readonly (string | false)[];

/** All that is wrong with Jobs, sets, volumes and quotas that nobody has touched for a while. */
export async function workloadProblems({ admin }: Lab, rest: Rest): Promise<readonly string[]> {
  const [jobs, volumes] = await Promise.all([
    admin.list<Job>('jobs'),
    admin.list<PersistentVolume>('persistentvolumes'),
  ]);
  const problems: string[] = [];
  // As upstream: a pod holds its claim, and through it a set that waits for that claim. A suspended Job holds the
  // failed pod that carries the failures of its index.
  const isHeld = (object: KubernetesObject): boolean =>
    rest.pods.some((pod) => uses(pod, object)) ||
    ownedBy(object, rest.claims).some(isHeld) ||
    jobs.some(
      ({ metadata, spec }) =>
        metadata.uid === controllerOf(object)?.uid && spec.suspend && spec.backoffLimitPerIndex !== undefined,
    );
  const check = async <T extends KubernetesObject>(resource: string, find: (object: T) => Findings) => {
    for (const object of await admin.list<T>(resource)) {
      const { namespace = '', name, deletionTimestamp } = object.metadata;
      const found = deletionTimestamp === undefined ? find(object) : [!isHeld(object) && 'is still being deleted'];
      for (const problem of found) if (problem) problems.push(`${resource} ${namespace}/${name} ${problem}`);
    }
  };
  await check<Job>('jobs', (job) => jobProblems(job, rest));
  await check<CronJob>('cronjobs', (cronJob) => cronJobProblems(cronJob, ownedBy(cronJob, jobs)));
  await check<DaemonSet>('daemonsets', (set) => daemonSetProblems(set, rest));
  await check<StatefulSet>('statefulsets', (set) => statefulSetProblems(set, rest));
  await check<PersistentVolumeClaim>('persistentvolumeclaims', ({ spec, status }) => [
    spec.storageClassName === 'manual' &&
      status?.phase !== 'Bound' &&
      volumes.some((volume) => volume.status?.phase === 'Available') &&
      'waits, and a volume is free',
  ]);
  await check<PersistentVolume>('persistentvolumes', (volume) => volumeProblems(volume, rest));
  await check<VolumeAttachment>('volumeattachments', ({ spec }) => {
    const claim = rest.claims.find((other) => other.spec.volumeName === spec.source.persistentVolumeName);
    const isUsed = rest.pods.some((pod) => pod.spec.nodeName === spec.nodeName && claim && uses(pod, claim));
    return [!isUsed && 'is used by no pod'];
  });
  await check<ResourceQuota>('resourcequotas', ({ metadata, status }) => {
    const count = rest.pods.filter(
      (pod) => pod.metadata.namespace === metadata.namespace && !isPodTerminal(pod),
    ).length;
    return [status?.used?.['pods'] !== String(count) && `counts ${status?.used?.['pods']} of ${count} pods`];
  });
  await check<Pod>('pods', (pod) => {
    const isCounting = jobs.some((job) => job.metadata.uid === controllerOf(pod)?.uid && !isJobFinished(job));
    return [isTracked(pod) && !isCounting && 'has a finalizer that no Job needs'];
  });
  return problems;
}

/** True if a pod has no node for a good reason: its one node is closed, or nobody makes its claim again. */
export function mayWait(pod: Pod, { nodes, openNodes, claims }: Rest): boolean {
  const target = targetNodeOf(pod);
  if (target !== undefined) return !openNodes.includes(target);
  if (!pod.spec.volumes?.some((volume) => volume.persistentVolumeClaim !== undefined)) return openNodes.length === 0;
  const hasClaim = claims.some((claim) => uses(pod, claim) && claim.metadata.deletionTimestamp === undefined);
  return openNodes.length < nodes.length || (!hasClaim && controllerOf(pod)?.kind !== 'StatefulSet');
}

/**
 * True if the user has deleted the pod's claim. As upstream, a kubelet that starts anew does not mount it again, and a
 * binding that was already on its way leaves the pod with a new claim that gets no volume.
 */
export function losesClaim(pod: Pod, { claims }: Rest): boolean {
  return claims.some(
    (claim) =>
      uses(pod, claim) &&
      (claim.metadata.deletionTimestamp !== undefined ||
        claim.metadata.creationTimestamp > pod.metadata.creationTimestamp),
  );
}

const ownedBy = <T extends KubernetesObject>({ metadata }: KubernetesObject, objects: readonly T[]) =>
  objects.filter((object) => controllerOf(object)?.uid === metadata.uid);
const uses = ({ metadata, spec }: Pod, claim: KubernetesObject) =>
  metadata.namespace === claim.metadata.namespace &&
  (spec.volumes ?? []).some(({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName === claim.metadata.name);

function jobProblems(job: Job, { pods, openNodes }: Rest): Findings {
  const running = ownedBy(job, pods).filter((pod) => !isPodTerminal(pod)).length;
  const isStopped = isJobFinished(job) || hasJobCondition(job, 'Suspended');
  return [
    !isStopped && openNodes.length > 0 && `does not end: ${JSON.stringify(job.status)}`,
    isStopped && running > 0 && `still has ${running} pods that run`,
    isJobFinished(job) && job.spec.ttlSecondsAfterFinished !== undefined && 'has outlived its time',
  ];
}

function cronJobProblems({ spec, status }: CronJob, jobs: readonly Job[]): Findings {
  const count = (type: string) => jobs.filter((job) => hasJobCondition(job, type)).length;
  const isRunning = (uid?: string) => jobs.some((job) => job.metadata.uid === uid && !isJobFinished(job));
  return [
    count('Complete') > (spec.successfulJobsHistoryLimit ?? 0) && 'keeps too many complete Jobs',
    count('Failed') > (spec.failedJobsHistoryLimit ?? 0) && 'keeps too many failed Jobs',
    ...(status?.active ?? []).map(({ uid, name }) => !isRunning(uid) && `calls ${name} active`),
  ];
}

function daemonSetProblems(set: DaemonSet, { pods, nodes, openNodes }: Rest): Findings {
  const own = ownedBy(set, pods);
  // An update stops at a new pod that does not get ready. With surge, that pod stands beside the old one.
  const isSmooth = own.every(isPodReady) && isGoodTemplate(set.spec.template.spec);
  const podsMax = isSmooth ? 1 : 1 + Number(set.spec.updateStrategy?.rollingUpdate?.maxSurge);
  const { observedGeneration, desiredNumberScheduled, numberReady, updatedNumberScheduled = 0 } = set.status ?? {};
  return [
    observedGeneration !== set.metadata.generation && 'has not been observed',
    ...nodes.map(({ metadata: { name } }) => {
      const count = own.filter((pod) => targetNodeOf(pod) === name).length;
      return (count > podsMax || (count === 0 && openNodes.includes(name))) && `has ${count} pods on ${name}`;
    }),
    isSmooth &&
      (numberReady !== desiredNumberScheduled || updatedNumberScheduled !== desiredNumberScheduled) &&
      `is not rolled out: ${JSON.stringify(set.status)}`,
  ];
}

function statefulSetProblems(set: StatefulSet, { pods, claims }: Rest): Findings {
  const { name } = set.metadata;
  const { replicas = 1, podManagementPolicy, persistentVolumeClaimRetentionPolicy } = set.spec;
  const own = ownedBy(set, pods);
  const names = own.map(({ metadata }) => metadata.name).join();
  const wanted = Array.from({ length: replicas }, (_, ordinal) => `${name}-${ordinal}`);
  // A pod that the user has taken from the set still holds its name.
  const isBlocked = pods.some(
    (pod) =>
      pod.metadata.namespace === set.metadata.namespace && wanted.includes(pod.metadata.name) && !own.includes(pod),
  );
  if (isBlocked) return [];
  const isSmooth = own.every(isPodReady) && own.every(({ spec }) => isGoodTemplate(spec));
  const { observedGeneration, readyReplicas = 0, updatedReplicas = 0 } = set.status ?? {};
  return [
    observedGeneration !== set.metadata.generation && 'has not been observed',
    (isSmooth || podManagementPolicy === 'Parallel') &&
      names !== wanted.join() &&
      `wants ${replicas} pods and has [${names}]`,
    isSmooth &&
      (readyReplicas !== replicas || updatedReplicas !== replicas) &&
      `is not rolled out: ${JSON.stringify(set.status)}`,
    ...own.map((pod) => {
      const claim = claims.find((other) => uses(pod, other));
      if (claim?.metadata.name !== `data-${pod.metadata.name}`) return `has no claim for ${pod.metadata.name}`;
      const goesWithSet = claim.metadata.ownerReferences?.some(({ uid }) => uid === set.metadata.uid) === true;
      const shouldGo = persistentVolumeClaimRetentionPolicy?.whenDeleted === 'Delete';
      return isSmooth && goesWithSet !== shouldGo && `does not keep to its policy for the claim ${claim.metadata.name}`;
    }),
  ];
}

function volumeProblems({ metadata, spec, status }: PersistentVolume, { claims }: Rest): Findings {
  const claim = claims.find((other) => other.metadata.uid === spec.claimRef?.uid);
  const phase = spec.claimRef === undefined ? 'Available' : claim === undefined ? 'Released' : 'Bound';
  return [
    status?.phase !== phase && `is ${status?.phase}, not ${phase}`,
    claim !== undefined && claim.spec.volumeName !== metadata.name && 'is kept for a claim that has another volume',
    phase === 'Released' && spec.persistentVolumeReclaimPolicy === 'Delete' && 'was not deleted with its claim',
  ];
}
