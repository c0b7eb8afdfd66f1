import type { JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import type { LessonStepView } from '../../src/editor/protocol/index.ts';
import { translate } from '../shared/translate.ts';
import { PostButton } from './post.tsx';

const marks = { running: '', stopped: '', passed: '✓ ', failed: '✕ ' } as const;

/** A milestone's trial with its report, and the project's folder. */
export function Project({ folder, supplied, fileErrors, trial }: NonNullable<LessonStepView['project']>): JSX.Element {
  const report = useRef<HTMLParagraphElement>(null);
  const isRunning = trial?.phase === 'running';
  useEffect(() => void report.current?.scrollIntoView({ block: 'nearest' }), [trial?.phase]);
  return (
    <section class="project">
      <div class="row">
        {trial && (
          <PostButton name="trial" message={{ type: isRunning ? 'stopTrial' : 'runTrial' }}>
            {isRunning ? translate('Stop the trial') : translate('Run the trial')}
          </PostButton>
        )}
        <span title={folder}>
          <PostButton look="link" message={{ type: 'showProjectFolder' }}>
            {translate('Show the project’s folder')}
          </PostButton>
        </span>
      </div>
      <div role="status" aria-busy={isRunning}>
        {trial?.text && (
          <p ref={report} class={`trial ${trial.phase}`}>
            {marks[trial.phase]}
            {/* Not Markdown, because it quotes the app's responses. */}
            {trial.text.split('`').map((part, index) => (index % 2 === 1 ? <code key={index}>{part}</code> : part))}
          </p>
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
