import { closestName, type Message, message } from '../../base/index.ts';
import { type KubernetesObject, resourceRefs } from '../../kubernetes/api/index.ts';
import { type ClusterView, objectsOf, serviceKind } from './cluster-view.ts';
import type { LessonCheck, LessonResource } from './lesson-check.ts';

/** Says that an object does not exist. Names the namespace only for a kind that is known to have one. */
export function describeAbsence({ resource, name, labelSelector }: LessonResource, namespace: string): Message {
  if (resource === 'dockercontainers') return message('There is no container called “{0}” yet.', name ?? '');
  if (resource === 'dockerimages') return message('The image is not there yet.');
  if (labelSelector !== undefined && resource === 'pods')
    return message('There are no pods with the label {0} yet.', labelSelector);
  if (labelSelector !== undefined) return message('There are no {0} with the label {1} yet.', resource, labelSelector);
  const object = name === undefined ? resource : `${resource}/${name}`;
  return Object.values(resourceRefs).some((ref) => ref.resource === resource && ref.namespaced)
    ? message('There is no {0} in the namespace {1} yet.', object, namespace)
    : message('There is no {0} yet.', object);
}

/** A Service as a resource that checks can look up. */
export function serviceNamed(name: string): LessonResource {
  return { ...serviceKind, name, labelSelector: undefined };
}

/** While a check's object is missing: those with a similar name, and the one with its name in `default`. */
export function findNearMisses(check: LessonCheck, view: ClusterView): readonly KubernetesObject[] {
  const target = targetOf(check);
  // The object of an image has an encoded name, which the learner has never typed.
  if (target?.name === undefined || target.resource === 'dockerimages') return [];
  if (objectsOf(view, target, check.namespace).length > 0) return [];
  const names = [target.name];
  return [
    ...objectsOf(view, target, 'default'),
    ...view.list(target, check.namespace).filter(({ metadata }) => closestName(metadata.name, names) !== undefined),
  ];
}

/** Points out a mistyped name or a forgotten `-n`. Ignores objects that predate the step, or that it asks for. */
export function describeNearMiss(
  check: LessonCheck,
  stepChecks: readonly LessonCheck[],
  view: ClusterView,
  oldUids: readonly string[],
): Message | undefined {
  const found = findNearMisses(check, view).find(
    (object) => !oldUids.includes(object.metadata.uid) && !stepChecks.some((other) => asksFor(other, object)),
  );
  if (found === undefined) return undefined;
  const name = targetOf(check)?.name ?? '';
  return found.metadata.name === name
    ? message('“{0}” was created in the namespace {1}. Try again with {2}.', name, 'default', `-n ${check.namespace}`)
    : message('There is “{0}”, but the name has to be “{1}”.', found.metadata.name, name);
}

function asksFor(check: LessonCheck, { metadata }: KubernetesObject): boolean {
  return targetOf(check)?.name === metadata.name && (metadata.namespace ?? check.namespace) === check.namespace;
}

/** The objects that a check is about, if it names any. */
export function targetOf(check: LessonCheck): LessonResource | undefined {
  if (check.kind === 'pods') return check.workload;
  if (check.kind === 'endpoints') return serviceNamed(check.service);
  return check.kind === 'object' || check.kind === 'condition' || check.kind === 'cel' ? check.resource : undefined;
}
