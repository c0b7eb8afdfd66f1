import { controllerOf, type OwnerReference, type Pod } from '../../../../kubernetes/api/index.ts';
import { missing, passed } from './check-result.ts';
import { type ClusterView, objectsOf, podKind, valueAt } from './cluster-view.ts';
import { describeDifference } from './field-words.ts';
import type { CheckResult, LessonKind, LessonResource } from '../../lesson-check.ts';
import type { Place } from '../../place.ts';
import { describeObject } from './object-words.ts';

const replicaSetKind = { group: 'apps', resource: 'replicasets' } as const;

/** What has to be watched to find the pods of a workload. */
export const workloadKinds = (workload: LessonResource | undefined): readonly LessonKind[] =>
  workload === undefined ? [] : [workload, replicaSetKind, podKind];

/** True if a workload controls a pod, directly or through a ReplicaSet. */
export function belongsTo(pod: Pod, workload: LessonResource, view: ClusterView): boolean {
  const uids = controllersOf(pod, view).map(({ uid }) => uid);
  return objectsOf(view, workload, pod.metadata.namespace ?? '').some(({ metadata }) => uids.includes(metadata.uid));
}

/** Passes if a check's workload wants this many pods. One that scales to another count can have them for a moment. */
export function evaluateReplicas(
  { workload, namespace }: { readonly workload?: LessonResource; readonly namespace: string },
  view: ClusterView,
  count: number,
): CheckResult {
  const [object] = workload ? objectsOf(view, workload, namespace) : [];
  const replicas = Number((object && valueAt(object, 'spec.replicas')) ?? count);
  if (object === undefined || replicas === count) return passed;
  return { passed: false, missing: describeDifference(object, 'spec.replicas', String(replicas), String(count)) };
}

/** The field `updated` of a check that names a workload. */
export const updatedAt = (place: Place): { readonly isUpdated?: true } =>
  place.at('updated').flag() ? { isUpdated: true } : {};

/** For a check with `updated`: passes once all pods of its workload are made from the present template. */
export function evaluateRollout(
  {
    workload,
    namespace,
    isUpdated,
  }: { readonly workload?: LessonResource; readonly namespace: string; readonly isUpdated?: true },
  view: ClusterView,
): CheckResult {
  const [object] = workload && isUpdated ? objectsOf(view, workload, namespace) : [];
  if (object === undefined) return passed;
  const statusAt = (field: string): number => Number(valueAt(object, `status.${field}`) ?? 0);
  const isStatusNew = statusAt('observedGeneration') >= (object.metadata.generation ?? 0);
  return isStatusNew && statusAt('updatedReplicas') === statusAt('replicas')
    ? passed
    : missing('The {0} still has pods from before the last change.', describeObject(object));
}

/** What has to be deleted so that a pod stays away, such as `deployment/web`. */
export function topOwnerName(pod: Pod, view: ClusterView): string {
  const { kind = 'Pod', name = pod.metadata.name } = controllersOf(pod, view).at(-1) ?? {};
  return `${kind.toLowerCase()}/${name}`;
}

function controllersOf(pod: Pod, view: ClusterView): readonly OwnerReference[] {
  const direct = controllerOf(pod);
  const set = view
    .list(replicaSetKind, pod.metadata.namespace ?? '')
    .find(({ metadata }) => metadata.uid === direct?.uid);
  return [direct, set && controllerOf(set)].filter((owner) => owner !== undefined);
}
