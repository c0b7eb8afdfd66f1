import type { Message } from '../../../base/index.ts';
import { resourceAt } from './shared/check-fields.ts';
import type { CheckKind } from './shared/check-kind.ts';
import { missing, notThere, passed } from './shared/check-result.ts';
import { nameReader, objectsOf, valueAt } from './shared/cluster-view.ts';
import type { BaseCheck, CheckResult, LessonResource } from '../lesson-check.ts';
import { describeObject } from './shared/object-words.ts';

/** A condition in the object's status has this status. */
export interface ConditionCheck extends BaseCheck {
  readonly resource: LessonResource;
  readonly condition: string;
  readonly status: string;
}

/** What it means that an object lacks a well-known condition, by its type and the wanted status. */
const awaitedStates: ReadonlyMap<string, (subject: Message) => CheckResult> = new Map([
  ['Ready=True', (subject: Message) => missing('The {0} is not ready yet.', subject)],
  ['Ready=Unknown', (subject: Message) => missing('The {0} does not count as unreachable yet.', subject)],
  ['Available=True', (subject: Message) => missing('The {0} does not have enough available pods yet.', subject)],
  ['Complete=True', (subject: Message) => missing('The {0} has not completed yet.', subject)],
  ['Failed=True', (subject: Message) => missing('The {0} has not failed yet.', subject)],
  ['PodScheduled=False', (subject: Message) => missing('The {0} is not waiting for a node.', subject)],
]);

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
    if (status === check.status) return passed;
    const subject = describeObject(object);
    const known = awaitedStates.get(`${check.condition}=${check.status}`);
    if (known !== undefined) return known(subject);
    if (check.status === 'True') return missing('The {0} does not report “{1}” yet.', subject, check.condition);
    return status === 'True'
      ? missing('The {0} still reports “{1}”.', subject, check.condition)
      : missing('The {0} has not reached this state yet.', subject);
  },
};
