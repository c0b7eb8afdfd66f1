import type { CheckKind } from './shared/check-kind.ts';
import { missing, passed } from './shared/check-result.ts';
import { eventKey, eventKind, eventsAbout } from './shared/cluster-view.ts';
import type { BaseCheck } from '../lesson-check.ts';

/** There is a new event with this reason. about: `pods/web` or the beginning of the name, such as `pods/web-`. */
export interface EventCheck extends BaseCheck {
  readonly reason: string;
  readonly about: string | undefined;
  readonly contains: string | undefined;
}

export const eventCheck: CheckKind<EventCheck> = {
  fields: ['about', 'contains'],
  parse: (place) => ({
    reason: place.at('event').text(),
    about: place.at('about').optionalText(),
    contains: place.at('contains').optionalText(),
  }),
  watch: () => [eventKind],
  baseline: (check, view) => eventsAbout(view, check.namespace, check.about).map(eventKey),
  onRestart: 'resetUnlessAwaited',
  isObservation: () => true,
  evaluate(check, view, { seen }) {
    const found = eventsAbout(view, check.namespace, check.about).some(
      (event) =>
        event.reason === check.reason &&
        !seen.includes(eventKey(event)) &&
        (check.contains === undefined || event.message?.includes(check.contains) === true),
    );
    return found ? passed : missing('There is no new event “{0}” yet.', check.reason);
  },
};
