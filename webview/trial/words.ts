import type { ScenarioView, TrialView } from '../../src/editor/protocol/index.ts';
import { titleOfScenario } from '../../src/why/index.ts';
import { say, translate } from '../shared/translate.ts';
import type { Phase } from './pod-life.ts';
import { describeLosses, lossSorts, type TargetRow, type TimeLine } from './time-line.ts';

/** The sign of each state. Only `passed` has a tick. */
export const stateSigns: Readonly<Record<ScenarioView['state'], string>> = {
  passed: '✓',
  failed: '✕',
  'not-tried': '?',
  stopped: '–',
  'not-run': '–',
  waiting: '·',
  running: '▸',
};

/** `Rollout of shop` */
export const sayScenario = ({ key }: ScenarioView): string => say(titleOfScenario(key));

/** The verdict of a scenario, or why it has none. */
export function sayState({ state, staleness }: ScenarioView): string {
  const word = {
    passed: translate('Passed'),
    failed: translate('Failed'),
    'not-tried': translate('Not tried'),
    stopped: translate('Stopped'),
    'not-run': translate('Not run'),
    waiting: translate('Waiting'),
    running: translate('Running…'),
  }[state];
  if (staleness === undefined) return word;
  return staleness === 'edit' ? translate('{0}, before the edit', word) : translate('{0}, in an earlier try', word);
}

/** The word on a pod's bar. */
export const sayPhase = (phase: Phase): string =>
  ({
    waiting: translate('waiting'),
    starting: translate('starting'),
    listening: translate('listening'),
    ready: translate('ready'),
    unready: translate('not ready'),
    stopping: translate('stopping'),
  })[phase];

/** `Answered: 154 · Lost: 61` */
export function sayCounts(rows: readonly TargetRow[]): string {
  const lanes = rows.flatMap(({ losses }) => losses);
  const losses = lossSorts.flatMap((sort) => {
    const count = lanes.reduce((sum, lane) => sum + (lane.sort === sort ? lane.sentMs.length : 0), 0);
    return count > 0 || (sort === 'fails' && lanes.length === 0) ? say(describeLosses(sort, count)) : [];
  });
  const answered = rows.reduce((sum, { answeredMs }) => sum + answeredMs.length, 0);
  return [translate('Answered: {0}', answered), ...losses].join(' · ');
}

/** What a screen reader says for the picture. */
export function summaryOf({ targets, pods }: TimeLine): string {
  return [
    translate('Time line of requests and pods'),
    ...targets.map((row) => `${row.url}: ${sayCounts([row])}`),
    ...pods.flatMap(({ pod, marks }) => marks.map(({ text }) => `${pod.name}: ${say(text)}`)),
  ].join('. ');
}

/** True while a trial runs. */
export const isBusy = ({ status }: TrialView): boolean => status === 'running' || status === 'stopping';
