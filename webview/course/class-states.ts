import type { CodeResult, PupilView, StandingView } from '../../src/editor/protocol/index.ts';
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

/** A result for a code has the sign and the colour of this state. */
export const stateOfResult: Readonly<Record<CodeResult['state'], StandingView['state']>> = {
  solved: 'done',
  unsolved: 'begun',
  running: 'begun',
  none: 'new',
};

/** The state in words, with the step at which the pupil has stopped, and its failing goal. */
export function sayStanding({ state, stop, failingGoal, shownSteps }: StandingView): string {
  const words = stop === undefined ? classStates[state].name() : `${classStates[state].name()}: ${stop}`;
  const shown = shownSteps && `${translate('Shown steps')}: ${shownSteps}`;
  return [words, sayGoal(failingGoal), shown].filter(Boolean).join(' · ');
}

/** Where a pupil needs the teacher most. Empty if no lesson is under way. */
export const sayMainStop = ({ mainStop }: PupilView): string =>
  [mainStop?.place, sayGoal(mainStop?.failingGoal)].filter(Boolean).join(' · ');

const sayGoal = (goal: string | undefined): string | undefined => goal && `${translate('Failing goal')}: ${goal}`;
