import type { JSX } from 'preact';
import type { LessonStepView } from '../../src/editor/protocol/index.ts';
import { Markdown } from '../shared/markdown.tsx';
import { translate } from '../shared/translate.ts';
import { StatusIcon } from './status-icon.tsx';

interface HelpProps {
  readonly step: LessonStepView;
  readonly canRetry: boolean;
}

/** The answers to wrong turns. */
export const Advice = ({ step, canRetry }: HelpProps): JSX.Element => (
  <div role="status">
    {step.advice.map((text, index) => (
      <div class="hint advice" key={text}>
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
      </div>
    ))}
  </>
);

const RetryTip = (): JSX.Element => (
  <p class="retry-tip">{translate('Stuck? “Retry this step” takes the lab back to the step’s start.')}</p>
);
