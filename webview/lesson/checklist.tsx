import type { JSX } from 'preact';
import type { LessonCheckView, LessonStepView } from '../../src/editor/protocol/index.ts';
import { InlineMarkdown } from '../shared/markdown.tsx';
import { translate } from '../shared/translate.ts';
import { AnswerField } from './fields.tsx';
import { StatusIcon } from './status-icon.tsx';

interface ChecklistProps {
  readonly checks: readonly LessonCheckView[];
  /** The learner has pressed Next too early, so the open checks stand out. */
  readonly isHeldUp: boolean;
}

/** The step's checks. They are pinned above the buttons, at the height of the terminal. */
export function Checklist({ checks, isHeldUp }: ChecklistProps): JSX.Element {
  const passed = checks.filter(({ isPassed }) => isPassed).length;
  const isComplete = passed === checks.length;
  const state = isComplete ? 'complete' : isHeldUp ? 'held-up' : '';
  return (
    <section class={`checklist ${state}`} aria-label={translate('Done when')}>
      <p class="caption" aria-hidden="true">
        <span>
          {state === 'held-up' && <StatusIcon status="warning" />}
          {state === 'held-up' ? translate('Before you go on:') : translate('Done when')}
        </span>
        <span>{`${passed} / ${checks.length}`}</span>
      </p>
      <ul class="checks">
        {checks.map((check, index) => (
          <Check key={check.id} {...check} repeatsReason={check.missing === checks[index - 1]?.missing} />
        ))}
      </ul>
    </section>
  );
}

/** Ignores the row without an id, which says what else holds the step up. */
export const hasPassedAllChecks = ({ checks }: LessonStepView): boolean =>
  checks.every(({ id, isPassed }) => isPassed || id === '');

const Check = ({
  id,
  text,
  isPassed,
  missing,
  answer,
  repeatsReason,
}: LessonCheckView & { readonly repeatsReason: boolean }) => (
  <li class={isPassed ? 'passed' : 'waiting'}>
    <span class="tick" aria-hidden="true">
      {isPassed && '✓'}
    </span>
    <div>
      <span class="sr-only">{`${isPassed ? translate('done') : translate('not yet')}: `}</span>
      <InlineMarkdown text={text} />
      {answer !== undefined && <AnswerField checkId={id} answer={answer} />}
      {missing !== undefined && (!repeatsReason || answer !== undefined) && <span class="missing">{missing}</span>}
    </div>
  </li>
);
