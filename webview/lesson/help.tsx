import type { JSX } from 'preact';
import type { LessonStepView, LessonView } from '../../src/editor/protocol/index.ts';
import { Markdown } from '../shared/markdown.tsx';
import { translate } from '../shared/translate.ts';
import { PostButton } from './post.tsx';
import { StatusIcon } from './status-icon.tsx';

interface HelpProps {
  readonly step: LessonStepView;
  readonly canRetry: boolean;
}

/** What was deleted or ruined, each with the way back. */
export const Damage = ({ damage = [] }: Pick<LessonView, 'damage'>): JSX.Element => (
  <div role="status">
    {damage.map(({ text, button, action }) => (
      <div class={`hint damage ${action.type === 'openBackup' ? '' : 'advice'}`} data-pin="warning" key={text}>
        {action.type !== 'openBackup' && <StatusIcon status="warning" />}
        <p>{text}</p>
        <PostButton
          name={`damage-${action.type}`}
          label={'path' in action ? `${button}: ${action.path}` : button}
          message={action}
        >
          {button}
        </PostButton>
      </div>
    ))}
  </div>
);

/** The answers to wrong turns. */
export const Advice = ({ step, canRetry }: HelpProps): JSX.Element => (
  <div role="status">
    {step.advice.map((text, index) => (
      <div class="hint advice" data-pin="warning" key={text}>
        <StatusIcon status="warning" />
        <Markdown text={text} />
        {canRetry && step.hasBrokenInvariant && index === step.advice.length - 1 && <RetryTip />}
      </div>
    ))}
  </div>
);

/** The hints that the learner has opened. */
export const Hints = ({ step, canRetry }: HelpProps): JSX.Element => (
  <>
    {step.hints.map((text, index) => (
      <div class="hint" key={index}>
        <h2>{translate('Hint {0}', index + 1)}</h2>
        <Markdown text={text} />
        {canRetry && index === step.hintCount - 1 && <RetryTip />}
        {index === step.hintCount - 1 && !step.isDone && !step.isInExam && <AskForHelp />}
      </div>
    ))}
  </>
);

const AskForHelp = (): JSX.Element => (
  <p class="ask-for-help">
    <PostButton name="ask-for-help" message={{ type: 'askForHelp' }}>
      {translate('Ask for help…')}
    </PostButton>
    <span>{translate('Opens a report of your lab, to show to a teacher or an assistant.')}</span>
  </p>
);

const RetryTip = (): JSX.Element => (
  <p class="retry-tip">{translate('Stuck? “Retry this step” takes the lab back to the step’s start.')}</p>
);
