import type { ComponentChild } from 'preact';
import type { ScenarioView, TrialView } from '../../src/editor/protocol/index.ts';
import { say, translate } from '../shared/translate.ts';
import type { Post } from './finding.tsx';
import { Scenario } from './scenario.tsx';
import { isBusy, sayScenario, stateSigns } from './words.ts';

interface PageProps {
  readonly trial: TrialView;
  readonly scenarios: readonly ScenarioView[];
  readonly post: Post;
}

interface Verdict {
  /** Gives it its sign and colour. */
  readonly look: ScenarioView['state'];
  readonly title: string;
  readonly detail: string;
}

/** The verdict, the scenarios, and the notes. What needs the user's eye comes first. */
export function TrialPage(props: PageProps): ComponentChild {
  const { trial, scenarios, post } = props;
  const rankOf = ({ state }: ScenarioView, index: number): number =>
    index === trial.repeated ? 0 : state === 'failed' ? 1 : state === 'running' ? 2 : 3;
  const ranked = scenarios.map((view, index) => ({ view, index, rank: rankOf(view, index) }));
  return (
    <>
      <Header {...props} />
      <main>
        <Problem {...props} />
        {ranked
          .toSorted((a, b) => a.rank - b.rank)
          .map(({ view, index }) => (
            <Scenario key={index} view={view} index={index} trial={trial} post={post} />
          ))}
        {scenarios.length === 0 && isBusy(trial) && (
          <p class="muted intro">
            {translate(
              'A trial runs your project in a temporary lab, and sends it steady requests. Meanwhile it rolls out each workload, drains the nodes, and takes databases away. Your own lab stays as it is.',
            )}
          </p>
        )}
        {trial.notes.length > 0 && (
          <section class="notes">
            <h2>{translate('Notes')}</h2>
            <ul>
              {trial.notes.map((note, index) => (
                <li key={index}>{say(note)}</li>
              ))}
            </ul>
          </section>
        )}
      </main>
    </>
  );
}

/** Its last button stays the same element, and so keeps the focus. */
function Header({ trial, scenarios, post }: PageProps): ComponentChild {
  const { status, workloads } = trial;
  const { look, title, detail } = verdictOf(trial, scenarios);
  const mustChoose = workloads?.length === 0;
  const open = scenarios.filter(({ state }) => state === 'waiting' || state === 'running');
  const hasCount = scenarios.length > 0 && trial.repeated === undefined;
  return (
    <header class={look}>
      <div class="verdict" role="status">
        <h1>
          <span class="sign" aria-hidden="true">
            {stateSigns[look]}
          </span>
          {title}
        </h1>
        <span>
          {detail} {workloads !== undefined && !mustChoose && translate('Chosen workloads: {0}', workloads.join(', '))}
        </span>
      </div>
      {workloads !== undefined && !isBusy(trial) && (
        <button
          type="button"
          class={mustChoose ? 'button primary' : 'button'}
          onClick={() => post({ type: 'chooseWorkloads' })}
        >
          {translate('Choose Workloads…')}
        </button>
      )}
      <button
        type="button"
        class={status === 'partial' ? 'button primary' : 'button'}
        aria-disabled={status === 'stopping'}
        onClick={() => post({ type: isBusy(trial) ? 'stop' : 'runAll' })}
      >
        {isBusy(trial) ? translate('Stop') : translate('Run the Whole Trial')}
      </button>
      {isBusy(trial) && hasCount && (
        <progress aria-label={translate('Scenarios')} max={scenarios.length} value={scenarios.length - open.length} />
      )}
    </header>
  );
}

function Problem({ trial: { problem }, post }: PageProps): ComponentChild {
  if (problem === undefined) return undefined;
  return (
    <div class="problem">
      <p role="alert">{problem.reason}</p>
      <div class="buttons">
        {problem.place !== undefined && (
          <button type="button" class="link place" onClick={() => post({ type: 'openProblem' })}>
            {problem.place}
          </button>
        )}
        <button type="button" class="link" onClick={() => post({ type: 'showOutput' })}>
          {translate('Show Output')}
        </button>
      </div>
    </div>
  );
}

function verdictOf(
  { status, project, step, problem, repeated }: TrialView,
  scenarios: readonly ScenarioView[],
): Verdict {
  const count = (wanted: ScenarioView['state']): number =>
    scenarios.filter(({ state, staleness }) => state === wanted && staleness === undefined).length;
  const untried = count('not-tried') > 0 ? ` ${translate('Not tried: {0}.', count('not-tried'))}` : '';
  const repeatedOne = repeated === undefined ? undefined : scenarios[repeated];
  const onlyOne =
    repeatedOne && scenarios.length > 1 && translate('Only “{0}” was tried again.', sayScenario(repeatedOne));
  switch (status) {
    case 'running': {
      const running = scenarios.find(({ state }) => state === 'running');
      const position = `${scenarios.length - count('waiting')}/${scenarios.length} · `;
      const detail = step ?? (running === undefined ? '' : `${repeatedOne ? '' : position}${sayScenario(running)}`);
      return { look: 'running', title: translate('Trying {0}…', project), detail };
    }
    case 'stopping':
      return { look: 'running', title: translate('Stopping the trial…'), detail: '' };
    case 'passed': {
      const detail = translate('Scenarios passed: {0} of {1}.', count('passed'), scenarios.length) + untried;
      return { look: 'passed', title: translate('{0} has passed', project), detail };
    }
    case 'failed': {
      if (problem !== undefined && count('failed') === 0)
        return { look: 'failed', title: translate('{0} has not started', project), detail: '' };
      const detail = onlyOne || translate('Scenarios failed: {0} of {1}.', count('failed'), scenarios.length) + untried;
      return { look: 'failed', title: translate('{0} has failed', project), detail };
    }
    case 'partial':
      return { look: 'not-tried', title: translate('No verdict yet'), detail: onlyOne || '' };
    case 'untried':
      return { look: 'not-tried', title: translate('{0} could not be tried', project), detail: '' };
    case 'cancelled':
      return { look: 'not-run', title: translate('Stopped without a verdict'), detail: '' };
  }
}
