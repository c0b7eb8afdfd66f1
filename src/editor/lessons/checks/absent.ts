import { resourceAt } from './shared/check-fields.ts';
import type { CheckKind } from './shared/check-kind.ts';
import { missing, passed } from './shared/check-result.ts';
import { objectsOf } from './shared/cluster-view.ts';
import type { BaseCheck, LessonResource } from '../lesson-check.ts';
import { describeObject } from './shared/object-words.ts';

/** No such object exists. */
export interface AbsentCheck extends BaseCheck {
  readonly resource: LessonResource;
}

export const absentCheck: CheckKind<AbsentCheck> = {
  fields: [],
  parse: (place) => ({ resource: resourceAt(place.at('absent')) }),
  watch: ({ resource }) => [resource],
  removes: ({ resource }) => [resource],
  evaluate(check, view) {
    const [object] = objectsOf(view, check.resource, check.namespace);
    return object === undefined ? passed : missing('The {0} is still there.', describeObject(object));
  },
};
