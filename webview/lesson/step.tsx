import type { JSX } from 'preact';
import type { ExerciseView, LessonStepView } from '../../src/editor/protocol/index.ts';
import { InlineMarkdown, Markdown } from '../shared/markdown.tsx';
import { Picture } from '../shared/picture.tsx';
import { translate } from '../shared/translate.ts';
import { Commands } from './commands.tsx';
import { AskField, Sentence } from './fields.tsx';
import { Hints } from './help.tsx';
import { Notes } from './notes.tsx';
import { Passages } from './passages.tsx';
import { PostButton } from './post.tsx';
import { Project } from './project.tsx';
import { type QuestionDisclosure, Questions } from './question.tsx';
import { Expectation, Result } from './result.tsx';
import { revealOpened } from './scrolling.ts';

const typeNames = {
  predict: () => translate('Predict'),
  read: () => translate('Idea'),
  do: () => translate('Do'),
  observe: () => translate('Look'),
  explain: () => translate('Explain'),
  repair: () => translate('Repair'),
  puzzle: () => translate('Puzzle'),
  task: () => translate('Task'),
};

interface StepProps {
  readonly step: LessonStepView;
  /** Only for an exercise. */
  readonly kind: ExerciseView['kind'] | undefined;
  readonly canRetry: boolean;
  readonly disclosure: QuestionDisclosure;
}

/** A step in reading order: explanation, task, question, result. Its warnings and checks follow it. */
export function Step({ step, kind, canRetry, disclosure }: StepProps): JSX.Element {
  const { type, guess, picture, sentence, today, examples = [] } = step;
  const leadsWithPicture = type === 'predict' || (type === 'read' && step.result === undefined);
  const hasCommands = step.commands.length > 0 || step.needsTerminal;
  const predictsCommands = type === 'predict' && hasCommands;
  const questions = <Questions step={step} {...disclosure} />;
  const hints = (kind === undefined || !step.isDone) && <Hints step={step} canRetry={canRetry} />;
  return (
    <>
      <div class="title">
        <h1 tabIndex={-1} aria-describedby={step.isOptional ? 'optional' : undefined}>
          {step.title}
        </h1>
        {step.isOptional && (
          <span id="optional" class="type">
            {translate('Optional step')}
          </span>
        )}
        {type !== 'recap' && !step.isOptional && <span class="type">{typeNames[kind ?? type]()}</span>}
      </div>
      {step.isHalfway && canRetry && (
        <p class="muted">
          {translate('If you skip now, and unfinished work gets in the way later, press “Retry this step” there.')}
        </p>
      )}
      {guess && !step.isDone && <Expectation guess={guess} isDecided={false} />}
      <Passages text={step.body} figures={step.figures} picture={leadsWithPicture ? picture : undefined} />
      {examples.length > 0 && <Examples examples={examples} />}
      <div class="work" tabIndex={-1}>
        {step.task !== undefined && (
          <p class="task">
            <InlineMarkdown text={step.task} />
          </p>
        )}
        {predictsCommands && questions}
        {step.asks.map((ask) => (
          <AskField key={ask.id} {...ask} />
        ))}
        {step.files.length > 0 && <Files files={step.files} />}
        {hasCommands && <Commands step={step} hasScratchFile={kind !== undefined} />}
        {step.project && <Project {...step.project} />}
      </div>
      {hasCommands && hints}
      {sentence && <Sentence {...sentence} />}
      {!predictsCommands && questions}
      {!hasCommands && hints}
      {step.isDone && (step.result !== undefined || guess !== undefined) && <Result step={step} />}
      {picture && !leadsWithPicture && <Picture {...picture} />}
      {today !== undefined && (
        <aside class="today">
          <h2>{translate('Then and now')}</h2>
          <Markdown text={today} />
        </aside>
      )}
      {step.notes && <Notes notes={step.notes} />}
    </>
  );
}

const Examples = ({ examples }: Required<Pick<LessonStepView, 'examples'>>): JSX.Element => (
  <details class="examples" onToggle={revealOpened}>
    <summary>{translate('See the earlier example')}</summary>
    {examples.map(({ title, body }, index) => (
      <div key={index}>
        <h2>{title}</h2>
        <Markdown text={body} />
      </div>
    ))}
  </details>
);

const Files = ({ files }: Pick<LessonStepView, 'files'>) => (
  <div class="row">
    {files.map(({ path, shown }) => (
      <PostButton key={path} message={{ type: 'openFile', path, lineWith: undefined }}>
        {translate('Open {0}', shown)}
      </PostButton>
    ))}
  </div>
);
