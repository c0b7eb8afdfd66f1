import { Fragment, type JSX, type RefObject } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { LessonQuestionView, LessonStepView } from '../../src/editor/protocol/index.ts';
import { InlineMarkdown } from '../shared/markdown.tsx';
import { translate } from '../shared/translate.ts';
import { usePost } from './post.tsx';
import { reveal } from './scrolling.ts';
import { StatusIcon } from './status-icon.tsx';

/** Whether a step's questions are on the page. */
export interface QuestionDisclosure {
  readonly isShown: boolean;
  request(): void;
}

/** Questions appear when their commands have run, or on request. Then they stay, even if a check fails again. */
export function useQuestionDisclosure(main: RefObject<HTMLElement | null>, step: LessonStepView): QuestionDisclosure {
  const [isRequested, setRequested] = useState(false);
  const wasDue = useRef(false);
  wasDue.current ||= !step.areQuestionsWaiting;
  useLayoutEffect(() => {
    if (!isRequested) return;
    const first = main.current?.querySelector('fieldset');
    reveal(main.current, first, 'nearest');
    first?.focus({ preventScroll: true });
  }, [isRequested]);
  return { isShown: isRequested || wasDue.current, request: () => setRequested(true) };
}

/** A step's questions, or the line that holds their place. */
export function Questions({ step, isShown, request }: QuestionDisclosure & Pick<QuestionProps, 'step'>): JSX.Element {
  if (!isShown)
    return (
      <p class="question-ahead muted">
        <span>{translate('A question follows once you have run the commands.')}</span>
        <button type="button" class="link" data-focus="question" onClick={request}>
          {translate('Show the question')}
        </button>
      </p>
    );
  return (
    <>
      {step.questions.map((question) => (
        <Question key={question.id} step={step} question={question} />
      ))}
    </>
  );
}

interface QuestionProps {
  readonly step: LessonStepView;
  readonly question: LessonQuestionView;
}

/** A question with its options. The reply stands under the chosen one. */
function Question({ step, question }: QuestionProps): JSX.Element {
  const post = usePost();
  const { text, options, choice, reply } = question;
  const verdict = reply && (reply.isRight ? 'right' : 'wrong');
  return (
    <fieldset tabIndex={-1}>
      <legend class={text === '' ? 'sr-only' : undefined}>
        <InlineMarkdown text={text || step.title} />
      </legend>
      <div class="options">
        {options.map((option) => (
          <Fragment key={option.id}>
            <label class={verdict && option.id === choice ? `option ${verdict}` : 'option'}>
              <input
                type="radio"
                name={`${step.id} ${question.id}`}
                value={option.id}
                checked={option.id === choice}
                onKeyDown={(event) => handleOptionKey(event, event.currentTarget)}
                onChange={() => post({ type: 'choose', question: question.id, option: option.id })}
              />
              {verdict && option.id === choice && <StatusIcon status={verdict} />}
              <span>
                <InlineMarkdown text={option.text} />
              </span>
            </label>
            {reply && option.id === choice && (
              <p class={`reply ${verdict}`} role="status">
                <strong>{reply.isRight ? translate('Correct.') : translate('Not quite.')}</strong>{' '}
                <InlineMarkdown text={reply.text} />
              </p>
            )}
          </Fragment>
        ))}
      </div>
      {step.type === 'predict' && (
        <p class="muted">{translate('A wrong guess is worth as much as a right one. You will see.')}</p>
      )}
    </fieldset>
  );
}

const arrowOffsets: Readonly<Record<string, number>> = { ArrowDown: 1, ArrowRight: 1, ArrowUp: -1, ArrowLeft: -1 };

/** A choice is graded at once, so arrow keys only move the focus. Enter answers, as Space does. */
function handleOptionKey(event: KeyboardEvent, option: HTMLInputElement): void {
  if (event.altKey || event.ctrlKey || event.metaKey) return;
  if (event.key === 'Enter') option.click();
  const offset = arrowOffsets[event.key];
  if (offset === undefined) return;
  event.preventDefault();
  const options = [...(option.closest('fieldset')?.querySelectorAll('input') ?? [])];
  options.at((options.indexOf(option) + offset) % options.length)?.focus();
}
