import { resourceAt } from './shared/check-fields.ts';
import type { CheckKind } from './shared/check-kind.ts';
import { missing, notThere, passed } from './shared/check-result.ts';
import { nameReader, objectsOf, valueAt } from './shared/cluster-view.ts';
import type { BaseCheck, LessonResource } from '../lesson-check.ts';
import { describeObject } from './shared/object-words.ts';

/** A condition in the object's status has this status. */
export interface ConditionCheck extends BaseCheck {
  readonly resource: LessonResource;
  readonly condition: string;
  readonly status: string;
}

export const conditionCheck: CheckKind<ConditionCheck> = {
  fields: ['of', 'status'],
  parse: (place) => ({
    condition: place.at('condition').text(),
    resource: resourceAt(place.at('of')),
    status: place.at('status').optionalText() ?? 'True',
  }),
  watch: ({ resource }) => [resource],
  target: ({ resource }) => resource,
  isPointedAt: true,
  slotReader: ({ resource, namespace }) => nameReader(resource, namespace),
  evaluate(check, view) {
    const [object] = objectsOf(view, check.resource, check.namespace);
    if (object === undefined) return notThere(check.resource, check.namespace, view);
    const conditions = valueAt(object, 'status.conditions') as
      | readonly { readonly type: string; readonly status: string }[]
      | undefined;
    const status = conditions?.find(({ type }) => type === check.condition)?.status;
    if (check.condition === 'Ready' && check.status === 'True' && status !== 'True')
      return missing('The {0} is not ready yet.', describeObject(object));
    if (status === undefined)
      return missing('The {0} has no condition {1} yet.', describeObject(object), check.condition);
    return status === check.status
      ? passed
      : missing(
          'The condition {1} of the {0} is {2}. It should be {3}.',
          describeObject(object),
          check.condition,
          status,
          check.status,
        );
  },
};
