// Reads all writes of a cluster's life in their order, across crashes, and checks what has to hold after each one.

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
  type PersistentVolume,
  type PersistentVolumeClaim,
  type Pod,
  type ResourceQuota,
  type StatefulSet,
  type VolumeAttachment,
} from '../../src/kubernetes/api/index.ts';
import { targetNodeOf } from '../../src/control-plane/controllers/daemonset/daemon-pod.ts';
import { completionIndexKey } from '../../src/control-plane/controllers/job/indexes.ts';
import { isTracked } from '../../src/control-plane/controllers/job/index.ts';
import { isPodActive } from '../../src/control-plane/controllers/shared/pods.ts';
import type { Write } from './store-model.ts';

interface Kinds {
  pods: Pod;
  jobs: Job;
  cronjobs: CronJob;
  daemonsets: DaemonSet;
  statefulsets: StatefulSet;
  resourcequotas: ResourceQuota;
  persistentvolumes: PersistentVolume;
  persistentvolumeclaims: PersistentVolumeClaim;
  volumeattachments: VolumeAttachment;
}

/**
 * All that went wrong on the way. If answers can be lost or caches cut off, a controller may create one pod too many,
 * as upstream's do. So the limits on new pods and Jobs are checked only in a life without faults.
 */
export function problemsInHistory(writes: Iterable<Write>, hasFaults: boolean): readonly string[] {
  const state = new State();
  const counts = new JobCounts(state);
  const problems: string[] = [];
  for (const { key, revision, text } of writes) {
    const resource = key.split('/')[2] ?? '';
    const objects = state.byResource.get(resource);
    if (objects === undefined) continue;
    const old = objects.get(key);
    const now = text && (JSON.parse(text()) as KubernetesObject);
    if (now === undefined) objects.delete(key);
    else objects.set(key, now);
    const found: (string | false | undefined)[] = [];
    if (resource === 'pods' && old !== undefined) counts.podChanged(old as Pod, now as Pod | undefined);
    if (resource === 'jobs' && now !== undefined) found.push(counts.problemOf(now as Job));
    if (resource.startsWith('persistentvolume') || resource === 'volumeattachments')
      found.push(...storageProblems(state));
    if (!hasFaults && old === undefined) {
      if (resource === 'pods') found.push(...newPodProblems(state, now as Pod));
      if (resource === 'jobs') found.push(newJobProblem(state, now as Job));
    }
    for (const problem of found) if (problem) problems.push(`at revision ${revision}, ${key}: ${problem}`);
  }
  return problems;
}

class State {
  readonly byResource = new Map<string, Map<string, KubernetesObject>>(
    `pods jobs cronjobs daemonsets statefulsets resourcequotas persistentvolumes persistentvolumeclaims volumeattachments`
      .split(' ')
      .map((resource) => [resource, new Map()]),
  );

  all<R extends keyof Kinds>(resource: R): Kinds[R][] {
    return [...(this.byResource.get(resource)?.values() ?? [])] as Kinds[R][];
  }

  ownerOf<R extends keyof Kinds>(resource: R, object: KubernetesObject): Kinds[R] | undefined {
    return this.all(resource).find(({ metadata }) => metadata.uid === controllerOf(object)?.uid);
  }

  /** The objects with the same controller, the object itself included. */
  siblingsOf<R extends keyof Kinds>(resource: R, object: KubernetesObject): Kinds[R][] {
    return this.all(resource).filter((other) => controllerOf(other)?.uid === controllerOf(object)?.uid);
  }
}

/** Counts beside the Job controller: each pod once, as it is when it loses its finalizer. */
class JobCounts {
  private readonly state: State;
  private readonly byJob = new Map<string, { readonly successes: Set<string>; failures: number }>();

  constructor(state: State) {
    this.state = state;
  }

  podChanged(old: Pod, now: Pod | undefined): void {
    const job = this.state.ownerOf('jobs', old);
    if (job === undefined || !isTracked(old) || (now !== undefined && isTracked(now))) return;
    const { uid, deletionTimestamp, annotations } = old.metadata;
    const count = this.countOf(job);
    const isGivenUp =
      hasJobCondition(job, 'FailureTarget') ||
      (deletionTimestamp !== undefined && job.spec.podReplacementPolicy !== 'Failed');
    // A pod that was given up may still succeed. Then what the controller saw first counts.
    const isNotedAsFailed = isGivenUp && job.status?.uncountedTerminatedPods?.failed?.includes(uid) === true;
    if (old.status?.phase === 'Succeeded' && !isNotedAsFailed)
      count.successes.add(annotations?.[completionIndexKey] ?? uid);
    else if (old.status?.phase === 'Failed' || isGivenUp) count.failures++;
  }

  problemOf(job: Job): string | undefined {
    if (!isJobFinished(job) || job.metadata.deletionTimestamp !== undefined) return undefined;
    const { successes, failures } = this.countOf(job);
    const { succeeded = 0, failed = 0 } = job.status ?? {};
    if (succeeded === successes.size && failed === failures) return undefined;
    return `counts ${succeeded} succeeded and ${failed} failed, but it was ${successes.size} and ${failures}`;
  }

  private countOf({ metadata: { uid } }: Job) {
    const count = this.byJob.get(uid) ?? { successes: new Set<string>(), failures: 0 };
    this.byJob.set(uid, count);
    return count;
  }
}

function newPodProblems(state: State, pod: Pod): readonly (string | false | undefined)[] {
  const active = state.siblingsOf('pods', pod).filter(isPodActive);
  const job = state.ownerOf('jobs', pod);
  const daemonSet = state.ownerOf('daemonsets', pod);
  const statefulSet = state.ownerOf('statefulsets', pod);
  const onNode = active.filter((other) => targetNodeOf(other) === targetNodeOf(pod)).length;
  const ordinalOf = ({ metadata }: Pod) => Number(metadata.name.split('-').at(-1));
  const readyBefore = active.filter((other) => ordinalOf(other) < ordinalOf(pod) && isPodReady(other)).length;
  const isHere = ({ metadata }: KubernetesObject) => metadata.namespace === pod.metadata.namespace;
  const quota = state.all('resourcequotas').find(isHere);
  // A new quota holds only from its first count on, and a pod may have been admitted just before that.
  const quotaAgeMs = Date.parse(pod.metadata.creationTimestamp) - Date.parse(quota?.metadata.creationTimestamp ?? '');
  const podsMax = quotaAgeMs > 1000 ? Number(quota?.status?.hard?.['pods']) : Number.POSITIVE_INFINITY;
  const counted = state
    .all('pods')
    .filter((other) => isHere(other) && !isPodTerminal(other) && !other.metadata.deletionTimestamp);
  return [
    job && active.length > (job.spec.parallelism ?? 1) && `its Job has ${active.length} active pods`,
    daemonSet &&
      onNode > 1 + Number(daemonSet.spec.updateStrategy?.rollingUpdate?.maxSurge) &&
      `its node has ${onNode} pods of the DaemonSet`,
    statefulSet?.spec.podManagementPolicy === 'OrderedReady' &&
      readyBefore !== ordinalOf(pod) &&
      `only ${readyBefore} pods before it are ready`,
    counted.length > podsMax && `its namespace has ${counted.length} pods, and the quota allows ${podsMax}`,
  ];
}

function newJobProblem(state: State, job: Job): string | false {
  const policy = state.ownerOf('cronjobs', job)?.spec.concurrencyPolicy ?? 'Allow';
  const running = state.siblingsOf('jobs', job).filter((other) => !isJobFinished(other)).length;
  return policy !== 'Allow' && running > 1 && `its CronJob has ${running} Jobs in spite of ${policy}`;
}

/** No volume has two claims, a bound claim keeps its volume, and no volume is attached to two nodes. */
function storageProblems(state: State): readonly string[] {
  const twice = (names: readonly (string | undefined)[]) => names.filter((name, at) => names.indexOf(name) < at);
  const bound = state.all('persistentvolumeclaims').filter(({ status }) => status?.phase === 'Bound');
  const attached = state.all('volumeattachments').filter(({ status }) => status?.attached === true);
  const volumes = new Map(state.all('persistentvolumes').map((volume) => [volume.metadata.name, volume]));
  return [
    ...twice(bound.map(({ spec }) => spec.volumeName)).map((name) => `the volume ${name} has two claims`),
    ...bound
      .filter(({ metadata, spec }) => volumes.get(spec.volumeName ?? '')?.spec.claimRef?.uid !== metadata.uid)
      .map(({ metadata }) => `the claim ${metadata.name} is Bound, but its volume is gone or belongs to another`),
    ...twice(attached.map(({ spec }) => spec.source.persistentVolumeName)).map(
      (name) => `the volume ${name} is attached to two nodes`,
    ),
  ];
}
