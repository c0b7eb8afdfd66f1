import type { JSX } from 'preact';
import type { LessonQuestionView, LessonStepView } from '../../src/editor/protocol/index.ts';
import { InlineMarkdown } from '../shared/markdown.tsx';
import { translate } from '../shared/translate.ts';
import { usePost } from './post.tsx';
import { StatusIcon } from './status-icon.tsx';

interface QuestionProps {
  readonly step: LessonStepView;
  readonly question: LessonQuestionView;
}

/** A question with its options, and the reply to the chosen one. */
export function Question({ step, question }: QuestionProps): JSX.Element {
  const post = usePost();
  const { text, options, choice, reply } = question;
  const verdict = reply && (reply.isRight ? 'right' : 'wrong');
  return (
    <fieldset>
      <legend class={text === '' ? 'sr-only' : undefined}>
        <InlineMarkdown text={text || step.title} />
      </legend>
      <div class="options">
        {options.map((option) => (
          <label class={verdict && option.id === choice ? `option ${verdict}` : 'option'} key={option.id}>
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
        ))}
      </div>
      {step.type === 'predict' && (
        <p class="muted">{translate('A wrong guess is worth as much as a right one. You will see.')}</p>
      )}
      {reply && (
        <p class={`reply ${verdict}`} role="status" key={choice}>
          <strong>{reply.isRight ? translate('Correct.') : translate('Not quite.')}</strong>{' '}
          <InlineMarkdown text={reply.text} />
        </p>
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
