import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { LessonView } from '../../src/editor/protocol/index.ts';
import { translate } from '../shared/translate.ts';
import { PostButton, usePost } from './post.tsx';
import { Readings } from './readings.tsx';

/** The lesson's title, and a bar with a part for each step. */
export function Header({
  lesson: { id: lessonId, title, steps, step, wayOut, replay, readings = [] },
}: {
  readonly lesson: LessonView;
}): JSX.Element {
  const post = usePost();
  const [showsReadings, setShowsReadings] = useState(false);
  // The whole lesson would give a guess away, and has nothing more about a broken cluster.
  const offersPage = step.type !== 'predict' && steps.length > 1;
  const current = steps.findIndex(({ id }) => id === step.id);
  const isHalfBuilt = replay?.phase === 'stopped';
  const isBusy = replay?.phase === 'running' || replay?.phase === 'elsewhere';
  return (
    <header>
      <div class="facts">
        <span title={title}>{title}</span>
        {readings.length === 0 ? (
          offersPage && (
            <PostButton
              look="plain"
              label={translate('Read the whole lesson')}
              message={{ type: 'readLesson', lessonId }}
            >
              {translate('Read')}
            </PostButton>
          )
        ) : (
          <button type="button" aria-haspopup="dialog" onClick={() => setShowsReadings(true)}>
            {translate('Explanation')}
          </button>
        )}
        <PostButton look="plain" message={{ type: 'openCourse' }}>
          {translate('Course Map')}
        </PostButton>
        <PostButton look="plain" message={{ type: 'reset' }}>
          {translate('Start over')}
        </PostButton>
        {steps.length > 1 && <span>{translate('Step {0} of {1}', current + 1, steps.length)}</span>}
      </div>
      <ol class="bar" aria-label={translate('Steps')}>
        {steps.map(({ id, title: stepTitle, isDone, isOpen, isPlayed, isOptional }, index) => {
          const name = isOptional ? `${stepTitle} · ${translate('Optional step')}` : stepTitle;
          const startsThere = wayOut === 'replay' && (!isOpen || isHalfBuilt);
          const doneName = isPlayed ? translate('shown') : translate('done');
          const state = startsThere ? translate('Start here') : isDone ? doneName : translate('not yet');
          return (
            <li key={id}>
              <button
                type="button"
                class={isDone ? 'done' : undefined}
                data-optional={isOptional}
                data-played={isDone && isPlayed ? true : undefined}
                title={startsThere || (isDone && isPlayed) ? `${name} · ${state}` : name}
                aria-label={`${index + 1}. ${name}, ${state}`}
                aria-current={index === current ? 'step' : undefined}
                disabled={isBusy || !(isOpen || startsThere)}
                onClick={() => post({ type: startsThere ? 'startAt' : 'openStep', stepId: id })}
              />
            </li>
          );
        })}
      </ol>
      {showsReadings && <Readings lessonId={lessonId} readings={readings} onClose={() => setShowsReadings(false)} />}
    </header>
  );
}
