import type { CheckKind } from './shared/check-kind.ts';
import { missing, passed } from './shared/check-result.ts';
import { podKind, coreObject } from './shared/cluster-view.ts';
import type { BaseCheck } from '../lesson-check.ts';

/** The Service `prometheus` of the namespace finds at least one series for the query. */
export interface PromqlCheck extends BaseCheck {
  readonly query: string;
}

export const promqlCheck: CheckKind<PromqlCheck> = {
  fields: [],
  parse: (place) => ({ query: place.at('promql').text() }),
  watch: () => [podKind],
  poll: async ({ id, namespace, query }, { reach, answers }) =>
    answers.set(id, String(await reach.countSeries(namespace, query))),
  needs: () => [coreObject('services', 'prometheus')],
  evaluate(check, view) {
    if (check.query.includes('…')) return missing('Your answer is missing.');
    if (view.answer(check.id) === undefined) return missing('Prometheus does not answer yet.');
    return view.answer(check.id) === '0' ? missing('Prometheus does not show this yet.') : passed;
  },
};
