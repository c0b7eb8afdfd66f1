import type { JSX } from 'preact';
import type { LessonStepView, LessonView } from '../../src/editor/protocol/index.ts';
import { toPlainText } from '../shared/markdown.tsx';
import { translate } from '../shared/translate.ts';
import type { Overflow } from './pinning.ts';
import { PostButton } from './post.tsx';
import type { ReadOn } from './scrolling.ts';
import { Skip } from './skip.tsx';
import { StatusIcon } from './status-icon.tsx';

/**
 * What has to happen before the next step. Without a checklist it is always shown. Once the learner is held up, it is
 * read aloud, and shows what neither the checklist nor the advice does.
 */
export function Gaps({ step, isHeldUp }: { readonly step: LessonStepView; readonly isHeldUp: boolean }): JSX.Element {
  const isListed = (gap: string) =>
    step.advice.includes(gap) || step.checks.some(({ text, missing }) => gap === (missing ?? text));
  const isShown = (isHeldUp || step.checks.length === 0) && !step.missing.every(isListed);
  return (
    <div class="gaps" role="status">
      {(isShown || (isHeldUp && step.missing.length > 0)) && (
        <div
          key={isHeldUp}
          class={!isShown ? 'sr-only' : isHeldUp ? 'pressed' : undefined}
          data-pin={isShown ? 'caption' : undefined}
        >
          {isHeldUp && <StatusIcon status="warning" />}
          <span>{translate('Before you go on:')}</span>
          <ul>
            {step.missing.map((gap, index) => (
              <li key={index} class={isListed(gap) ? 'sr-only' : undefined}>
                {toPlainText(gap)}
              </li>
            ))}
          </ul>
        </div>
      )}
    </div>
  );
}

/** Leads to the warnings and goals that are not pinned. */
export const MoreButton = ({ state, show }: Overflow): JSX.Element | null =>
  state === 'none' ? null : (
    <button type="button" class={state === 'shown' ? 'link idle' : 'link'} data-focus="more" onClick={show}>
      {translate('Show all ↓')}
    </button>
  );

/** A part of the page that a button opens and closes. */
export interface Toggle {
  readonly isOpen: boolean;
  toggle(): void;
}

export interface ButtonsProps {
  readonly lesson: LessonView;
  readonly offersHint: boolean;
  readonly readOn: ReadOn;
  readonly showsSummary: boolean;
  goOn(click: MouseEvent): void;
}

/** What the main button says while it leads down the page. */
export const leadLabels: Readonly<Record<NonNullable<ReadOn['below']>, () => string>> = {
  task: () => translate('To the task ↓'),
  question: () => translate('To the question ↓'),
  rest: () => translate('Read on ↓'),
};

/** Back, Skip, Hint and Next. Each has a slot of its own, which stays empty while the button is not needed. */
export function Buttons({ lesson, offersHint, readOn, showsSummary, goOn }: ButtonsProps): JSX.Element {
  const { steps, step, nextLesson, nextCoreLesson } = lesson;
  const current = steps.findIndex(({ id }) => id === step.id);
  const before = showsSummary
    ? step
    : steps.slice(0, current).findLast(({ isOpen, isOptional }) => isOpen || !isOptional);
  const isLast = current === steps.length - 1;
  const isFinished = isLast && step.isDone;
  const isSummaryNext = lesson.summary !== undefined && !showsSummary;
  const offersCore = isFinished && !isSummaryNext && nextCoreLesson !== undefined;
  const onward = (isFinished && onwardLabel(lesson)) || translate('Next');
  const suggested = offersCore ? translate('Next on the core path · {0}', nextCoreLesson.title) : onward;
  const label = isSummaryNext ? translate('Show summary') : suggested;
  const hasAllHints = step.hints.length >= step.hintCount;
  const offersDemo = isLabWorkOpen(step) && hasAllHints && lesson.wayOut === 'replay' && !lesson.replay?.target.isShown;
  const leadsToWork = !step.isDone && readOn.below !== undefined;
  const isDisabled = !step.isDone && !leadsToWork;
  const isAtEnd = isFinished && !isSummaryNext;
  const offersExercise = isAtEnd && lesson.offersExercise === true;
  return (
    <div class={['slots', isAtEnd && 'at-end', offersExercise && 'with-exercise'].filter(Boolean).join(' ')}>
      {before && (
        <PostButton name="back" message={{ type: 'openStep', stepId: before.id }}>
          {translate('Back')}
        </PostButton>
      )}
      <Skip lesson={lesson} />
      <HintButton step={step} isOffered={offersHint} />
      {offersDemo && (
        <PostButton name="show" message={{ type: 'showStep', stepId: step.id }}>
          {translate('Show me')}
        </PostButton>
      )}
      {offersExercise && (
        <PostButton name="practise" message={{ type: 'practiseLesson' }}>
          {translate('Try an exercise')}
        </PostButton>
      )}
      {isAtEnd && !nextLesson ? (
        <PostButton name="next" look="button primary" message={{ type: 'openRecord' }}>
          {translate('What I have done')}
        </PostButton>
      ) : (
        <button
          type="button"
          class="button primary"
          data-focus={leadsToWork ? 'lead' : 'next'}
          aria-disabled={isDisabled || undefined}
          aria-describedby={isDisabled ? 'why-disabled' : undefined}
          title={isAtEnd ? label : undefined}
          onClick={goOn}
        >
          {readOn.below === undefined ? label : leadLabels[readOn.below]()}
        </button>
      )}
      <span id="why-disabled" hidden>
        {isDisabled && [translate('Before you go on:'), ...step.missing.map(toPlainText)].join(' ')}
      </span>
    </div>
  );
}

/** At a lesson's end, Next follows the core path. This button opens the lesson that would come next otherwise. */
export const OffCoreButton = ({ lesson }: { readonly lesson: LessonView }): JSX.Element | null =>
  lesson.nextCoreLesson === undefined || lesson.nextLesson === undefined ? null : (
    <div class="branch" data-pin="open">
      <PostButton
        name="off-core"
        look="button off-core"
        message={{ type: 'openLesson', lessonId: lesson.nextLesson.id }}
      >
        {onwardLabel(lesson)}
      </PostButton>
    </div>
  );

/** The actions that are rarely needed. They end the page, and are not pinned. */
export function QuietActions({ lesson, notes }: { readonly lesson: LessonView; readonly notes: Toggle }): JSX.Element {
  const { step, steps } = lesson;
  const isFinished = step.id === steps.at(-1)?.id && step.isDone;
  return (
    <>
      <button type="button" class="notes" aria-expanded={notes.isOpen} onClick={notes.toggle}>
        {translate('My notes')}
      </button>
      {isLabWorkOpen(step) && <RetryButton lesson={lesson} />}
      {isFinished && !lesson.hasOwnLab && <CleanUp isCleanedUp={lesson.isCleanedUp} />}
    </>
  );
}

/** True while the learner has something to do in the lab. Only then can the step be retried. */
export const isLabWorkOpen = (step: LessonStepView): boolean =>
  !step.isDone && (step.checks.length > 0 || step.commands.length > 0 || step.needsTerminal);

/** The last resort of a learner whose lab or files are beyond repair. */
export const RetryButton = ({ lesson }: Pick<ButtonsProps, 'lesson'>): JSX.Element | null =>
  lesson.wayOut === undefined ? null : (
    <PostButton name="retry" look="quiet-action" message={{ type: 'retry' }}>
      {translate('Retry this step')}
    </PostButton>
  );

/** It is there while a hint is left. */
export function HintButton({
  step,
  isOffered,
}: {
  readonly step: LessonStepView;
  readonly isOffered: boolean;
}): JSX.Element | null {
  if (step.isDone || step.hints.length >= step.hintCount) return null;
  return (
    <PostButton
      name="hint"
      look={isOffered ? 'button offered' : 'button'}
      label={isOffered ? translate('Do you want a hint?') : translate('Hint')}
      message={{ type: 'revealHint' }}
    >
      {isOffered ? `${translate('Hint')}?` : translate('Hint')}
    </PostButton>
  );
}

function onwardLabel({ nextLesson, chapter }: LessonView): string | undefined {
  if (nextLesson === undefined) return undefined;
  return chapter?.nextTitle === undefined
    ? translate('Next lesson · {0}', nextLesson.title)
    : translate('Next chapter · {0}', chapter.nextTitle);
}

const CleanUp = ({ isCleanedUp }: Pick<LessonView, 'isCleanedUp'>) =>
  isCleanedUp ? (
    <span class="muted">{translate('Cleaned up')}</span>
  ) : (
    <PostButton name="clean" look="quiet-action" message={{ type: 'cleanUp' }}>
      {translate('Clean up')}
    </PostButton>
  );
