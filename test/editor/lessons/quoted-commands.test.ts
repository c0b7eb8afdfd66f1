import { expect, it } from 'vitest';
import { readLessonAt } from '../../../scripts/lesson/course.ts';
import { commandsBeforeResult, noProgress, stateWithoutCluster } from '../../../src/editor/lessons/index.ts';
import type { SessionEvent, SessionState } from '../../../src/editor/lessons/session/session-state.ts';
import { reduceAll } from './reduce-all.ts';

const lesson = await readLessonAt('helm', 'en');
const open = { ...noProgress, shownStep: 'second' };
const quoted = 'helm install web ./files/greeter -f files/test.yaml';

const ran = (line: string): SessionEvent => ({ type: 'lineStarted', line, isAwaited: false });
const work = ran('helm install test ./files/greeter -f files/test.yaml');
const tick: SessionEvent = { type: 'progressChanged', progress: { ...open, doneSteps: ['second'] } };

it.each<[string, readonly SessionEvent[], readonly string[]]>([
  ['waits for a command that was skipped', [work, tick], [quoted]],
  ['appears if its command ran first', [ran(quoted), work, tick], []],
  ['appears once its command runs', [work, tick, ran('helm install --values=files/test.yaml web ./files/greeter')], []],
  ['appears if the shell reports nothing', [tick], []],
  ['stays when the learner comes back and types', [tick, ran('ls')], []],
])('a result %s', (_, events, awaited) => {
  const start: SessionState = { ...stateWithoutCluster(lesson, open), scene: 'set' };
  const end = reduceAll(lesson, start, events);
  expect(commandsBeforeResult({ ...end, scene: 'set' }).map(({ run }) => run)).toEqual(awaited);
});

it('a result that describes a pipeline appears once all its commands have run', () => {
  const run = 'helm list | grep web';
  const start: SessionState = { ...stateWithoutCluster(lesson, open), scene: 'set' };
  const awaitedAfter = (line: string) => {
    const end = reduceAll(lesson, start, [ran(line), tick]);
    const commands = end.step.commands.flatMap((command) => (command.isQuoted ? { ...command, run } : []));
    return commandsBeforeResult({ ...end, scene: 'set', step: { ...end.step, commands } }).map((one) => one.run);
  };
  expect(awaitedAfter('helm list')).toEqual([run]);
  expect(awaitedAfter(run)).toEqual([]);
});
