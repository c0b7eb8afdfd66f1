/** Where the learner types. The browser owns the text, so a message of the extension never changes what is being typed. */
import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { compileRegex } from '../../src/base/index.ts';
import type { LessonAskView, LessonStepView } from '../../src/editor/protocol/index.ts';
import { InlineMarkdown, Markdown, toPlainText } from '../shared/markdown.tsx';
import { translate } from '../shared/translate.ts';
import { usePost } from './post.tsx';

/** The first letters of a good value may not fit yet. So the error waits for a pause, Enter or Tab. */
const pauseMs = 1000;

const plainInput = { type: 'text', spellcheck: false, autocomplete: 'off' } as const;

/** A field for a value of the learner. It counts at once, so that it shows in the commands while it is typed. */
export function AskField({ id, text, pattern, value = '' }: LessonAskView): JSX.Element {
  const post = usePost();
  const [isWrong, setWrong] = useState(false);
  const timer = useRef(0);
  const input = useRef<HTMLInputElement>(null);
  // The value may also come from what the learner does in the terminal or in a file.
  useEffect(() => {
    const field = input.current;
    if (field === null || (document.hasFocus() && document.activeElement === field && field.value !== '')) return;
    field.value = value;
    clearTimeout(timer.current);
    setWrong(false);
  }, [value]);
  const isInvalid = (typed: string) => typed !== '' && !compileRegex(pattern).test(typed);
  const write = (typed: string) => {
    post({ type: 'write', part: id, text: typed });
    clearTimeout(timer.current);
    if (isInvalid(typed)) timer.current = window.setTimeout(() => setWrong(true), pauseMs);
    else setWrong(false);
  };
  return (
    <div class="ask">
      <label class="field">
        <span>
          <InlineMarkdown text={text} />
        </span>
        <input
          {...plainInput}
          ref={input}
          defaultValue={value}
          placeholder={translate('Type here')}
          aria-invalid={isWrong}
          aria-describedby={`error-${id}`}
          // The box may have filled itself from a command, and typing that value again must not double it.
          onFocus={({ currentTarget }) => currentTarget.select()}
          onInput={({ currentTarget }) => write(currentTarget.value.trim())}
          onChange={({ currentTarget }) => setWrong(isInvalid(currentTarget.value.trim()))}
        />
      </label>
      <p class="error" id={`error-${id}`} role="alert">
        {isWrong && translate('This value is not valid. See the instructions above.')}
        {isWrong && <span class="sr-only"> {toPlainText(text)}</span>}
      </p>
    </div>
  );
}

/** The answer to a check. It is sent when the learner presses Enter or leaves the field. */
export function AnswerField({ checkId, answer }: { readonly checkId: string; readonly answer: string }): JSX.Element {
  const post = usePost();
  return (
    <label class="answer">
      <span>{translate('Your answer')}</span>
      <input
        {...plainInput}
        defaultValue={answer}
        onChange={({ currentTarget }) => post({ type: 'write', part: checkId, text: currentTarget.value.trim() })}
      />
    </label>
  );
}

/** The learner's explanation, and then the lesson's. */
export function Sentence({ text, isTooShort, other }: NonNullable<LessonStepView['sentence']>): JSX.Element {
  const post = usePost();
  const area = useRef<HTMLTextAreaElement>(null);
  /** The text that the learner has last asked to compare. */
  const [offered, setOffered] = useState<string>();
  const keep = () => post({ type: 'write', part: '', text: area.current?.value ?? '' });
  const compare = () => {
    setOffered(area.current?.value);
    keep();
    post({ type: 'compare' });
  };
  const isRefused = other === undefined && isTooShort && offered?.trim() === text.trim();
  return (
    <>
      <div class="field sentence" tabIndex={-1}>
        <textarea
          ref={area}
          defaultValue={text}
          data-focus="sentence"
          aria-label={translate('Your answer')}
          aria-describedby="more-words"
          placeholder={translate('One or two sentences')}
          onChange={keep}
        />
        <div id="more-words" role="status">
          {isRefused && (
            <p class="hint">
              {text.trim() !== ''
                ? translate('That is a little short. Add a few more words.')
                : translate('Write a few words of your own first. They don’t have to be right.')}
            </p>
          )}
        </div>
        {other === undefined && (
          <div class="row">
            <button type="button" class="button" onClick={compare}>
              {translate('Compare with an answer')}
            </button>
          </div>
        )}
      </div>
      {other !== undefined && (
        <div class="result">
          <h2>{translate('Compare')}</h2>
          <Markdown text={other} />
        </div>
      )}
    </>
  );
}

/** The learner's own notes on the lesson. They are sent at each key, because a panel that is closed gets no last event. */
export function Note({ note, isOpen }: { readonly note: string; readonly isOpen: boolean }): JSX.Element {
  const post = usePost();
  return (
    <div class="note">
      <label hidden={!isOpen}>
        <span class="muted">{translate('My notes')}</span>
        <textarea
          defaultValue={note}
          maxLength={10_000}
          onInput={({ currentTarget }) => post({ type: 'note', text: currentTarget.value })}
        />
      </label>
    </div>
  );
}
