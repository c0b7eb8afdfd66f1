import { closestName, type Message, message } from '../../base/index.ts';
import type { KubernetesObject } from '../../kubernetes/api/index.ts';
import { type LessonCheck, targetOf } from './check-table.ts';
import { type ClusterView, objectsOf } from './checks/shared/cluster-view.ts';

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
