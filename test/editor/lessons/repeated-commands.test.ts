import { expect, it } from 'vitest';
import { findRepeatedCommand, withRunCounted } from '../../../src/editor/lessons/damage/repeated-commands.ts';
import { type Lesson, noProgress, parseLesson, parseProgress } from '../../../src/editor/lessons/index.ts';
import { withoutLab } from '../../../src/editor/lessons/progress/progress.ts';
import { stateWithoutCluster } from '../../../src/editor/lessons/session/session-state.ts';

const undo = 'kubectl rollout undo deployment/web';

function lessonAssuming(command: string): Lesson {
  const step = { type: 'do', checks: [{ id: 'c', object: 'pods/web' }] };
  const steps = [
    { id: 'a', ...step, commands: [undo] },
    { id: 'b', ...step, assumesOnce: [command] },
  ];
  return parseLesson(JSON.stringify({ id: 'a', steps }), '# A\n## a: A\n- check c: C\n## b: B\n- check c: C\n');
}

it.each([
  [[undo], [], undefined],
  [[undo, 'kubectl get pods', `${undo} --dry-run=client`], [], undefined],
  [[undo, 'k rollout undo deploy web'], [], undo],
  [[undo], [undo], undo],
  // A replay has done the first step.
  [[], [undo], undo],
])('after %j, and %j in the next step, the repeated command is %s', (first, second, expected) => {
  const lesson = lessonAssuming(undo);
  let progress = noProgress;
  for (const line of first) progress = withRunCounted(stateWithoutCluster(lesson, progress), line);
  expect(findRepeatedCommand(stateWithoutCluster(lesson, progress))).toBeUndefined();

  progress = parseProgress(JSON.parse(JSON.stringify({ ...progress, doneSteps: ['a'] })));
  for (const line of second) progress = withRunCounted(stateWithoutCluster(lesson, progress), line);
  expect(findRepeatedCommand(stateWithoutCluster(lesson, progress))).toBe(expected);
  expect(findRepeatedCommand(stateWithoutCluster(lesson, withoutLab(progress)))).toBeUndefined();
});

it('refuses a command that the lesson does not have', () =>
  expect(() => lessonAssuming('git revert HEAD')).toThrow('is no command of this or an earlier step'));
