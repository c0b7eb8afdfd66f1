import type { JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { LessonStepView, LessonView } from '../../src/editor/protocol/index.ts';
import { toPlainText } from '../shared/markdown.tsx';
import { translate } from '../shared/translate.ts';
import { PostButton } from './post.tsx';
import type { ReadOn } from './scrolling.ts';
import { Skip } from './skip.tsx';
import { StatusIcon } from './status-icon.tsx';

/** What has to happen before the next step. What the checklist or the advice shows already is only read aloud. */
export function Gaps({ step, isHeldUp }: { readonly step: LessonStepView; readonly isHeldUp: boolean }): JSX.Element {
  const isListed = (gap: string) =>
    step.advice.includes(gap) || step.checks.some(({ text, missing }) => gap === (missing ?? text));
  return (
    <div class="gaps" role="status">
      {isHeldUp && step.missing.length > 0 && (
        <div class={step.missing.every(isListed) ? 'sr-only' : undefined}>
          <h2 class="sr-only">{translate('Before you go on:')}</h2>
          <ul>
            {step.missing.map((gap, index) => (
              <li key={index} class={isListed(gap) ? 'sr-only' : undefined}>
                <StatusIcon status="warning" />
                {toPlainText(gap)}
              </li>
            ))}
          </ul>
        </div>
      )}
    </div>
  );
}

/** A part of the page that a button opens and closes. */
export interface Toggle {
  readonly isOpen: boolean;
  toggle(): void;
}

export interface ButtonsProps {
  readonly lesson: LessonView;
  readonly offersHint: boolean;
  readonly readOn: ReadOn;
  readonly notes: Toggle;
  readonly showsSummary: boolean;
  goOn(click: MouseEvent): void;
}

/** What the main button says while it leads down the page. */
export const leadLabels: Readonly<Record<NonNullable<ReadOn['below']>, () => string>> = {
  task: () => translate('To the task ↓'),
  question: () => translate('To the question ↓'),
  rest: () => translate('Read on ↓'),
};

/** Back, the notes, Hint and Next. */
export function Buttons({ lesson, offersHint, readOn, notes, showsSummary, goOn }: ButtonsProps): JSX.Element {
  const { steps, step, isCleanedUp, nextLesson, nextCoreLesson } = lesson;
  const current = steps.findIndex(({ id }) => id === step.id);
  const before = showsSummary
    ? step
    : steps.slice(0, current).findLast(({ isOpen, isOptional }) => isOpen || !isOptional);
  const isLast = current === steps.length - 1;
  const isFinished = isLast && step.isDone;
  const isSummaryNext = lesson.summary !== undefined && !showsSummary;
  const offersCore = isFinished && !isSummaryNext && nextCoreLesson !== undefined;
  const onward =
    isFinished && nextLesson ? onwardLabel(nextLesson.title, lesson.chapter?.nextTitle) : translate('Next');
  const suggested = offersCore ? translate('Next on the core path · {0}', nextCoreLesson.title) : onward;
  const label = isSummaryNext ? translate('Show summary') : suggested;
  const needsLab = isLabWorkOpen(step);
  const hasAllHints = step.hints.length >= step.hintCount;
  const offersDemo = needsLab && hasAllHints && lesson.wayOut === 'replay' && !lesson.replay?.target.isShown;
  const leadsToWork = !step.isDone && readOn.below !== undefined;
  const row = useRef<HTMLDivElement>(null);
  // The row must not lose a line by a shorter text. More would come into sight, and the longer text would return.
  useLayoutEffect(() => row.current?.style.setProperty('min-height', `${row.current.offsetHeight}px`));
  return (
    <div class={isFinished && !isSummaryNext ? 'row at-end' : 'row'} ref={row}>
      {before && (
        <PostButton
          name="back"
          look={isFinished ? 'quiet-action' : 'button'}
          message={{ type: 'openStep', stepId: before.id }}
        >
          {translate('Back')}
        </PostButton>
      )}
      <button type="button" class="notes" aria-expanded={notes.isOpen} onClick={notes.toggle}>
        {translate('My notes')}
      </button>
      {needsLab && <RetryButton lesson={lesson} />}
      <span class="space" />
      <Skip lesson={lesson} />
      <HintButton step={step} isOffered={offersHint} />
      {offersDemo && (
        <PostButton name="show" message={{ type: 'showStep', stepId: step.id }}>
          {translate('Show me')}
        </PostButton>
      )}
      {isFinished && !lesson.hasOwnLab && <CleanUp isCleanedUp={isCleanedUp} />}
      {offersCore && nextLesson && (
        <PostButton name="off-core" look="button off-core" message={{ type: 'openLesson', lessonId: nextLesson.id }}>
          {onward}
        </PostButton>
      )}
      {isFinished && !nextLesson && !isSummaryNext ? (
        <PostButton name="next" look="button primary" message={{ type: 'openRecord' }}>
          {translate('What I have done')}
        </PostButton>
      ) : (
        <button
          type="button"
          class="button primary"
          data-focus={leadsToWork ? 'lead' : 'next'}
          aria-disabled={step.isDone || leadsToWork ? undefined : true}
          onClick={goOn}
        >
          {readOn.below === undefined ? label : leadLabels[readOn.below]()}
        </button>
      )}
    </div>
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
    <PostButton name="hint" look={isOffered ? 'button offered' : 'button'} message={{ type: 'revealHint' }}>
      {isOffered ? translate('Do you want a hint?') : translate('Hint')}
    </PostButton>
  );
}

const onwardLabel = (lesson: string, chapter: string | undefined): string =>
  chapter === undefined ? translate('Next lesson · {0}', lesson) : translate('Next chapter · {0}', chapter);

const CleanUp = ({ isCleanedUp }: Pick<LessonView, 'isCleanedUp'>) =>
  isCleanedUp ? (
    <span class="muted">{translate('Cleaned up')}</span>
  ) : (
    <PostButton name="clean" look="quiet-action" message={{ type: 'cleanUp' }}>
      {translate('Clean up')}
    </PostButton>
  );
