import type { CheckKind } from './shared/check-kind.ts';
import { missing, passed } from './shared/check-result.ts';
import { eventKey, eventKind, eventsAbout } from './shared/cluster-view.ts';
import type { BaseCheck } from '../lesson-check.ts';

/** New events have these reasons, in this order. Others may be between them. */
export interface OrderCheck extends BaseCheck {
  readonly reasons: readonly string[];
  readonly about: string | undefined;
}

export const orderCheck: CheckKind<OrderCheck> = {
  fields: ['about'],
  parse: (place) => ({ reasons: place.at('order').texts(), about: place.at('about').optionalText() }),
  watch: () => [eventKind],
  baseline: (check, view) => eventsAbout(view, check.namespace, check.about).map(eventKey),
  onRestart: 'resetUnlessAwaited',
  isObservation: () => true,
  evaluate(check, view, { seen }) {
    const reasons = eventsAbout(view, check.namespace, check.about)
      .filter((event) => !seen.includes(eventKey(event)))
      .map(({ reason }) => reason);
    let found = 0;
    for (const reason of reasons) if (reason === check.reasons[found]) found++;
    const next = check.reasons[found];
    if (next === undefined) return passed;
    return missing('The event “{0}” comes next. {1} of {2} are there.', next, found, check.reasons.length);
  },
};
