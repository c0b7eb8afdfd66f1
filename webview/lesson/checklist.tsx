import type { ComponentChildren, JSX } from 'preact';
import type { LessonCheckView, LessonStepView } from '../../src/editor/protocol/index.ts';
import { InlineMarkdown } from '../shared/markdown.tsx';
import { translate } from '../shared/translate.ts';
import { AnswerField } from './fields.tsx';
import { StatusIcon } from './status-icon.tsx';

interface ChecklistProps {
  readonly checks: readonly LessonCheckView[];
  /** The learner has pressed Next too early, so the open checks stand out. */
  readonly isHeldUp: boolean;
  /** An exercise has no disabled Next: it can be skipped. */
  readonly blocksNext: boolean;
  /** The end of the caption. */
  readonly children: ComponentChildren;
}

/** The step's checks. The caption is always pinned, so its count shows a tick that is out of view. */
export function Checklist({ checks, isHeldUp, blocksNext, children }: ChecklistProps): JSX.Element {
  const passed = checks.filter(({ isPassed }) => isPassed).length;
  const isComplete = passed === checks.length;
  const state = isComplete ? 'complete' : isHeldUp ? 'held-up' : '';
  return (
    <section class={`checklist ${state}`} aria-label={translate('Done when')}>
      <p class="caption" data-pin="caption">
        <span aria-hidden="true">
          {state === 'held-up' && <StatusIcon status="warning" />}
          {translate('Done when')}
        </span>
        <span key={passed} class={passed > 0 ? 'count ticked' : 'count'} aria-hidden="true">
          {`${passed} / ${checks.length}`}
        </span>
        <span class="reason">{blocksNext && translate('“Next” needs every tick')}</span>
        {children}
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
  <li class={isPassed ? 'passed' : 'waiting'} data-pin={isPassed ? 'rest' : 'open'}>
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
