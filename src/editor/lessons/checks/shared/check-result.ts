import type { MessageValue } from '../../../../base/index.ts';
import { resourceRefs } from '../../../../kubernetes/api/index.ts';
import type { CheckResult, LessonResource } from '../../lesson-check.ts';
import type { ClusterView } from './cluster-view.ts';
import { nameWithKind } from './object-words.ts';

/** The result of a check that is met. */
export const passed: CheckResult = { passed: true };

/** The result of a check whose answer has not come yet. */
export const pending: CheckResult = { passed: false, isPending: true };

/** Why a check has not passed: an English sentence with {0}, {1}, … */
export function missing(text: string, ...values: readonly MessageValue[]): CheckResult {
  return { passed: false, missing: { text, values } };
}

/** Says that an object does not exist. Names the namespace only for a kind that is known to have one. */
export function notThere(wanted: LessonResource, namespace: string, view?: ClusterView): CheckResult {
  const { resource, name, labelSelector } = wanted;
  if (resource === 'dockerimages') return missing('The image is not there yet.');
  if (labelSelector !== undefined && resource === 'pods')
    return missing('There are no pods with the label {0} yet.', labelSelector);

  const ref = view?.refOf?.(wanted) ?? Object.values(resourceRefs).find((known) => known.resource === resource);
  const kind = ref?.kind ?? resource;
  if (labelSelector !== undefined) return missing('No {0} has the label {1} yet.', kind, labelSelector);
  const object = name === undefined ? kind : nameWithKind(ref?.kind ?? '', name);
  return ref?.namespaced
    ? missing('There is no {0} in the namespace {1} yet.', object, namespace)
    : missing('There is no {0} yet.', object);
}
