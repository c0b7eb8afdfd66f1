import { expect, it } from 'vitest';
import {
  areQuestionsWaiting,
  noProgress,
  parseLesson,
  stateWithoutCluster,
} from '../../../src/editor/lessons/index.ts';
import type { SessionEvent, SessionState } from '../../../src/editor/lessons/session/session-state.ts';
import { reduceAll } from './reduce-all.ts';

const commands = ['kubectl get pods', 'kubectl delete pod web', 'kubectl get pods'];
const texts = '# A\n\nA.\n\n## a: A\n\nWhy?\n\n- check gone: A\n- option x: X\n- option y: Y\n- reply y: No.\n';

function isWaitingAfter(events: readonly SessionEvent[], changes: object = {}): boolean {
  const checks = [{ id: 'gone', absent: 'pods/web' }];
  const step = { id: 'a', type: 'do', commands, checks, options: ['x', 'y'], right: 'x', ...changes };
  const lesson = parseLesson(JSON.stringify({ id: 'a', steps: [step] }), texts);
  const start: SessionState = { ...stateWithoutCluster(lesson, noProgress), scene: 'set' };
  const end = reduceAll(lesson, start, events);
  return areQuestionsWaiting({ ...end, scene: 'set' });
}

const started = (line: string, isAwaited = true): SessionEvent => ({ type: 'lineStarted', line, isAwaited });
const ran = (...lines: readonly string[]): readonly SessionEvent[] =>
  lines.flatMap((line) => [started(line), { type: 'lineEnded', line }]);
const opened = (changes: object): SessionEvent => ({ type: 'stepOpened', progress: { ...noProgress, ...changes } });
const passed: SessionEvent = {
  type: 'evaluated',
  progress: noProgress,
  results: new Map([['gone', { passed: true }]]),
};

it('stores only the start of a very long line, and still sees its end', () => {
  const lesson = parseLesson(
    JSON.stringify({ id: 'a', steps: [{ id: 'a', type: 'read' }] }),
    '# A\n\nA.\n\n## a: A\n\nA.\n',
  );
  const start: SessionState = { ...stateWithoutCluster(lesson, noProgress), scene: 'set' };
  const { terminalLines = [] } = reduceAll(lesson, start, ran(`echo '${'a'.repeat(100_000)}'`)).progress;
  expect(terminalLines.map(({ line, isAwaited }) => [line.length, isAwaited])).toEqual([[4001, false]]);
});

const firstTwo = ran(...commands.slice(0, 2));

it.each<[string, readonly SessionEvent[]]>([
  ['nothing has run', []],
  ['other commands have run', ran('ls', 'kubectl get nodes', 'kubectl delete pod web --help')],
  ['the checks pass before the last command', [...firstTwo, passed]],
  ['the last command still runs', [...firstTwo, passed, started('kubectl get pods')]],
  ['the commands ran in an earlier step', [...ran(...commands), opened({})]],
])('a question waits if %s', (_, events) => expect(isWaitingAfter(events)).toBe(true));

it.each<[string, readonly SessionEvent[]]>([
  ['its commands have run', ran(...commands)],
  ['they have run in one line, with short names', ran('k get po; k delete po/web && k get po -o wide')],
  ['the last one keeps running', [...firstTwo, started('kubectl get pods -w', false)]],
  ['other commands have passed the checks', [...ran('k get all', 'k delete pods --all', 'k get all'), passed]],
  ['the checks pass, and no shell has reported a command', [passed]],
  ['it has a stored answer', [opened({ choices: { 'a/': 'y' } })]],
  ['a replay has shown the step', [opened({ solvedStep: 'a' })]],
  ['the step is done', [opened({ doneSteps: ['a'] })]],
])('a question appears if %s', (_, events) => expect(isWaitingAfter(events)).toBe(false));

it('a prediction and a question without commands never wait', () => {
  expect([isWaitingAfter([], { type: 'predict' }), isWaitingAfter([], { commands: [] })]).toEqual([false, false]);
});

it('a question does not wait for the lines that are typed on a node', () => {
  expect(isWaitingAfter(ran('ssh node-1'), { commands: ['ssh node-1', 'ls', 'exit'] })).toBe(false);
});
