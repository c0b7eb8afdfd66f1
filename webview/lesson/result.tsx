import type { JSX } from 'preact';
import type { LessonStepView } from '../../src/editor/protocol/index.ts';
import { InlineMarkdown, Markdown } from '../shared/markdown.tsx';
import { translate } from '../shared/translate.ts';
import { CommandLine } from '../shared/command-line.tsx';
import { StatusIcon } from './status-icon.tsx';

type Guess = NonNullable<LessonStepView['guess']>;

interface ExpectationProps {
  readonly guess: Guess;
  /** The step has shown what happens. */
  readonly isDecided: boolean;
}

/** What the learner expected. Once that proves wrong, its reply stands under it, and then the right answer. */
export function Expectation({ guess, isDecided }: ExpectationProps): JSX.Element {
  const isRefuted = isDecided && !guess.isRight;
  return (
    <div class="said">
      {questionLinesOf(guess).map((line) => (
        <p key={line}>
          <InlineMarkdown text={line} />
        </p>
      ))}
      <dl>
        <dt>{translate('You expected')}</dt>
        <dd>
          <strong>
            <InlineMarkdown text={guess.text} />
          </strong>
          {isRefuted && <Markdown text={guess.reply} />}
        </dd>
        {isRefuted && (
          <>
            <dt>{translate('Right answer')}</dt>
            <dd>
              <strong>
                <InlineMarkdown text={guess.rightAnswer} />
              </strong>
            </dd>
          </>
        )}
      </dl>
    </div>
  );
}

/** Holds the result against what the learner expected. */
export function Result({ step: { guess, result = '', ownCommands } }: { readonly step: LessonStepView }): JSX.Element {
  if (ownCommands !== undefined) return <Ways explanation={result} own={ownCommands} />;
  return (
    <div class="result">
      {guess && (
        <>
          <h2>
            <StatusIcon status={guess.isRight ? 'right' : 'info'} />
            {guess.isRight ? translate('As you expected') : translate('Not quite what you expected')}
          </h2>
          <Expectation guess={guess} isDecided />
        </>
      )}
      <Markdown text={result} />
    </div>
  );
}

/** A question such as “What happens?” needs its step's title. If the title asks too, the longer one says more. */
function questionLinesOf({ title, question }: Guess): readonly string[] {
  if (title !== question && !title.endsWith('?')) return [title, question];
  return [title.length > question.length ? title : question];
}

/** The lesson's explanation beside the learner's commands. */
const Ways = ({ explanation, own }: { readonly explanation: string; readonly own: readonly string[] }) => (
  <div class="result ways">
    <section>
      <h2>{translate('The explanation')}</h2>
      <Markdown text={explanation} />
    </section>
    <section>
      <h2>{translate('Your commands')}</h2>
      <ol>
        {own.map((command, index) => (
          <li key={index}>
            <CommandLine command={command} />
          </li>
        ))}
      </ol>
    </section>
  </div>
);
