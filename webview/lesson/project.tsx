import type { JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import type { LessonStepView } from '../../src/editor/protocol/index.ts';
import { translate } from '../shared/translate.ts';
import { PostButton } from './post.tsx';
import { reveal } from './scrolling.ts';

const marks = { running: '', stopped: '', passed: '✓ ', failed: '✕ ' } as const;

/** Not Markdown, because a report quotes the app's responses. */
const withCode = (text: string): readonly (string | JSX.Element)[] =>
  text.split('`').map((part, index) => (index % 2 === 1 ? <code key={index}>{part}</code> : part));

/** A milestone's trial with its report, and the project's folder. */
export function Project({
  folder,
  supplied,
  fileErrors,
  trial,
  cause,
}: NonNullable<LessonStepView['project']>): JSX.Element {
  const report = useRef<HTMLDivElement>(null);
  const isRunning = trial?.phase === 'running';
  useEffect(() => reveal(report.current?.closest('main') ?? null, report.current, 'nearest'), [trial?.phase]);
  return (
    <section class="project">
      <div class="row">
        {trial && (
          <PostButton name="trial" message={{ type: isRunning ? 'stopTrial' : 'runTrial' }}>
            {isRunning ? translate('Stop the trial') : translate('Run the trial')}
          </PostButton>
        )}
        <PostButton name="app" message={{ type: 'openApp' }}>
          {translate('Open my app')}
        </PostButton>
        <span title={folder}>
          <PostButton look="link" message={{ type: 'showProjectFolder' }}>
            {translate('Show the project’s folder')}
          </PostButton>
        </span>
      </div>
      <div role="status" aria-busy={isRunning}>
        {trial?.text && (
          <div ref={report} class={`trial ${trial.phase}`}>
            {marks[trial.phase]}
            {withCode(trial.text)}
            {cause && (
              <div class="cause">
                <div>{translate('Found in the last trial:')}</div>
                <strong>{withCode(cause.sentence)}</strong>
                {cause.details.map((line) => (
                  <div key={line}>{withCode(line)}</div>
                ))}
                {cause.manifest && (
                  <PostButton look="link" name="cause" message={{ type: 'openTrialCause' }}>
                    {translate('Open {0}', cause.manifest)}
                  </PostButton>
                )}
              </div>
            )}
          </div>
        )}
      </div>
      {supplied.length > 0 && (
        <p class="supplied">
          {translate('Drydock supplied what was missing from earlier milestones: {0}', supplied.join(', '))}
        </p>
      )}
      {fileErrors.map((error) => (
        <p key={error} class="trial failed">
          {translate('Not used: {0}', error)}
        </p>
      ))}
    </section>
  );
}
