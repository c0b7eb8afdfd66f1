import type { JSX } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { LessonView, ReplayEntry, ReplayView } from '../../src/editor/protocol/index.ts';
import { translate } from '../shared/translate.ts';
import { Header } from './header.tsx';
import { PostButton } from './post.tsx';

interface ReplayProps {
  readonly lesson: LessonView;
  readonly replay: ReplayView;
}

/** Takes the step's place while the lab is rebuilt, and after a replay has stopped halfway. */
export function ReplayPage({ lesson, replay }: ReplayProps): JSX.Element {
  const { phase, target, reached, doneCount, stepCount, entries, error } = replay;
  const main = useRef<HTMLElement>(null);
  const title = useRef<HTMLHeadingElement>(null);
  useLayoutEffect(() => main.current?.scrollTo(0, main.current.scrollHeight), [JSON.stringify(entries), error]);
  useLayoutEffect(() => title.current?.focus(), [phase]);
  const offersReached = reached !== undefined && (reached.id !== target.stepId || target.isShown);
  return (
    <>
      <Header lesson={lesson} />
      <section class="replay" data-phase={phase}>
        <h1 tabIndex={-1} ref={title}>
          {titleOf(replay)}
        </h1>
        {phase === 'running' && (
          <progress max={stepCount + 1} value={doneCount + 0.5} aria-label={translate('Steps')} />
        )}
        <p class="muted" role="status">
          {reached
            ? translate('step {0} · {1}', doneCount + 1, reached.title)
            : phase === 'running' && translate('Starting a new lab …')}
        </p>
      </section>
      <main ref={main}>
        <Transcript entries={entries} />
        {error !== undefined && (
          <pre class="replay-error error" role="alert">
            {error}
          </pre>
        )}
        {error !== undefined && (
          <p>{translate('The example solution has failed here. You can try it again, or go on by yourself.')}</p>
        )}
        {phase === 'stopped' && <p>{translate('The lab is only partly built. Your progress is kept.')}</p>}
        {phase === 'stopped' && <BackupLink backup={replay.backup} />}
      </main>
      <footer>
        <div class="row">
          <span class="space" />
          {phase === 'running' && (
            <PostButton name="cancel" message={{ type: 'cancelReplay' }}>
              {translate('Cancel')}
            </PostButton>
          )}
          {phase === 'stopped' && offersReached && (
            <PostButton name="take-over" message={{ type: 'startAt', stepId: reached.id }}>
              {translate('Do step {0} myself', doneCount + 1)}
            </PostButton>
          )}
          {phase === 'stopped' && (
            <PostButton
              name="replay-again"
              look="button primary"
              message={{ type: target.isShown ? 'showStep' : 'startAt', stepId: target.stepId }}
            >
              {translate('Try again')}
            </PostButton>
          )}
        </div>
      </footer>
    </>
  );
}

function titleOf({ phase, target, reached }: ReplayView): string {
  if (phase === 'elsewhere') return translate('Another window is rebuilding this lesson’s lab');
  if (phase === 'stopped') return translate('The replay has stopped');
  const isShowing = target.isShown && reached?.id === target.stepId;
  return isShowing ? translate('Watch how it is done') : translate('Replaying the earlier steps');
}

/** Above a step: that it was shown, what the player did, and where the learner's files are. */
export function ReplayNote({
  lesson: { step, steps, replay, wayOut, damage = [] },
}: Pick<ReplayProps, 'lesson'>): JSX.Element | null {
  const wasJustShown = replay?.target.isShown === true;
  const isShown = wasJustShown || (step.isDone && steps.some(({ id, isPlayed }) => id === step.id && isPlayed));
  const isLabReady = replay !== undefined && damage.length === 0;
  if (!isShown && !isLabReady) return null;
  return (
    <aside class="hint replayed">
      <p>
        {isShown ? translate('Drydock has done this step for you.') : translate('The lab is ready for this step.')}{' '}
        {wasJustShown && !step.isDone && <b>{translate('Answer the question below to go on.')} </b>}
        <BackupLink backup={replay?.backup} />
      </p>
      {isShown && wayOut === 'replay' && (
        <PostButton name="try" message={{ type: 'startAt', stepId: step.id }}>
          {translate('Now try it')}
        </PostButton>
      )}
      {wasJustShown && <Transcript entries={replay.entries} />}
    </aside>
  );
}

const BackupLink = ({ backup }: Pick<ReplayView, 'backup'>): JSX.Element | null =>
  backup === undefined ? null : (
    <PostButton name="backup" look="link" message={{ type: 'openBackup' }}>
      {translate('Your earlier files: {0}', backup)}
    </PostButton>
  );

const Transcript = ({ entries }: { readonly entries: readonly ReplayEntry[] }): JSX.Element => (
  <ol class="transcript" aria-label={translate('Commands and edits')}>
    {entries.map(({ kind, title, text }, index) => (
      <li key={index}>
        <b>{kind === 'edit' ? translate('Changed {0}', title) : `$ ${title}`}</b>
        {text !== '' && <pre>{kind === 'edit' ? <ChangedLines text={text} /> : text}</pre>}
      </li>
    ))}
  </ol>
);

const ChangedLines = ({ text }: Pick<ReplayEntry, 'text'>): JSX.Element => (
  <>
    {text.split('\n').map((line, index) => (
      <div key={index} data-change={line[0]}>
        {line}
      </div>
    ))}
  </>
);
