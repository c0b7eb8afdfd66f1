import type { ComponentChild } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import type { ScenarioView, TrialView } from '../../src/editor/protocol/index.ts';
import { say, translate } from '../shared/translate.ts';
import { Figure } from './figure.tsx';
import { Finding, type Post } from './finding.tsx';
import { type TimeLine, timeLineOf } from './time-line.ts';
import { isBusy, sayCounts, sayScenario, sayState, stateSigns } from './words.ts';

interface ScenarioProps {
  readonly view: ScenarioView;
  readonly index: number;
  readonly trial: TrialView;
  readonly post: Post;
}

/** A line with the verdict, which unfolds to the findings and the time line. */
export function Scenario({ view, index, trial, post }: ScenarioProps): ComponentChild {
  const { state, staleness, record, findings, notes, before } = view;
  const line = useMemo(() => record && timeLineOf(view, record), [view]);
  // The user's choice holds until the state changes.
  const [choice, setChoice] = useState<{ readonly state: string; readonly isOpen: boolean }>();
  const hasBody = line !== undefined || before.length > 0;
  const isRepeated = trial.repeated === index;
  const isOpen =
    hasBody && (choice?.state === state ? choice.isOpen : isRepeated || state === 'failed' || state === 'running');
  const [first, ...others] = findings.map((each, finding) => (
    <Finding key={finding} view={each} scenario={index} finding={finding} isBusy={isBusy(trial)} post={post} />
  ));
  const gist = state === 'not-tried' ? notes.map(say).join(' ') : line?.targets.length ? sayCounts(line.targets) : '';

  return (
    <section class={`scenario ${state}${staleness === undefined ? '' : ' stale'}`}>
      <h2>
        <button
          type="button"
          id={`scenario-${index}`}
          aria-expanded={hasBody ? isOpen : undefined}
          aria-disabled={!hasBody}
          onClick={() => setChoice({ state, isOpen: !isOpen })}
        >
          <span class="sign" aria-hidden="true">
            {stateSigns[state]}
          </span>
          <span class="title">{sayScenario(view)}</span> <span class="state">{sayState(view)}</span>{' '}
          {!isOpen && <span class="gist">{gist}</span>}
        </button>
      </h2>
      {isOpen && (
        <div class="body">
          {trial.refusal?.scenario === index && (
            <p class="refusal" role="alert">
              {translate('The fix was not made.')} {trial.refusal.reason}
            </p>
          )}
          {before.length > 0 && <Comparison view={view} line={line} />}
          {first}
          {line !== undefined && line.pods.length + line.targets.length > 0 && <Figure scenario={view} line={line} />}
          {others}
          {notes.map((note, at) => (
            <p key={at} class="muted">
              {say(note)}
            </p>
          ))}
        </div>
      )}
    </section>
  );
}

/** The figures of the last try, and of this one. */
function Comparison({
  view,
  line,
}: {
  readonly view: ScenarioView;
  readonly line: TimeLine | undefined;
}): ComponentChild {
  const { state, before, lost, findings } = view;
  const counts = line?.targets.length ? [sayCounts(line.targets)] : [];
  const after =
    findings.length > 0
      ? findings.map(({ measurement }) => say(measurement)).join(' ')
      : [sayState(view), ...counts].join(' · ');
  return (
    <dl class="comparison">
      {lost !== undefined && (
        <div class="losses">
          <dt>{translate('Lost requests')}</dt>
          <dd>{`${lost.before} → ${lost.after}`}</dd>
        </div>
      )}
      <div>
        <dt>{translate('Before')}</dt>
        <dd class="failed">
          <span class="sign" aria-hidden="true">
            {stateSigns.failed}
          </span>
          {before.map(say).join(' ')}
        </dd>
      </div>
      <div>
        <dt>{translate('After')}</dt>
        <dd class={state}>
          <span class="sign" aria-hidden="true">
            {stateSigns[state]}
          </span>
          {after}
        </dd>
      </div>
    </dl>
  );
}
