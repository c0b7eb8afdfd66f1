// @module-tag mocks-vscode
import { expect, it, vi } from 'vitest';
import { readPracticeCatalog } from '../../../../../scripts/lesson/course.ts';
import { toLessonView } from '../../../../../src/editor/extension/course/panel/lesson-view.ts';
import { noProgress, stateWithoutCluster } from '../../../../../src/editor/lessons/index.ts';
import { makeExercise } from '../../../../../src/editor/practice/index.ts';

vi.mock('vscode', () => ({ l10n: { t: (text: string) => text } }));

it('lists no commands as the learner’s solution of a puzzle on nodes', async () => {
  const { lesson } = makeExercise(await readPracticeCatalog(), { task: 106, seed: 1 }, 'en') ?? expect.unreachable();
  const progress = { ...noProgress, doneSteps: ['solve'], commands: ['kubectl get namespaces/of-a-check'] };
  const options = { lessons: [], course: undefined, glossary: [], allButtons: false, terminalNotice: undefined };
  const shown = (nodes: typeof lesson.nodes) =>
    toLessonView(stateWithoutCluster({ ...lesson, nodes }, progress), options).step.ownCommands;
  expect([shown(lesson.nodes), shown(undefined)]).toEqual([undefined, progress.commands]);
});
