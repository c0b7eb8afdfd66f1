import type { StandingView } from '../../src/editor/protocol/index.ts';
import { translate } from '../shared/translate.ts';

/** Each state of a lesson has a sign and a name, so that nothing depends on its colour. */
export const classStates: Readonly<Record<StandingView['state'], { readonly sign: string; name(): string }>> = {
  done: { sign: '✓', name: () => translate('done') },
  shown: { sign: '▷', name: () => translate('done, with shown steps') },
  begun: { sign: '◐', name: () => translate('under way') },
  stuck: { sign: '!', name: () => translate('stopped after a hint') },
  skipped: { sign: '»', name: () => translate('skipped') },
  new: { sign: '·', name: () => translate('not begun') },
};

/** The state in words, with the step at which the pupil has stopped. */
export function sayStanding({ state, stop, shownSteps }: StandingView): string {
  const words = stop === undefined ? classStates[state].name() : `${classStates[state].name()}: ${stop}`;
  return shownSteps === undefined ? words : `${words} · ${translate('Shown steps')}: ${shownSteps}`;
}
