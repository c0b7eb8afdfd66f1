// @module-tag mocks-vscode
import { expect, it, vi } from 'vitest';
import { readPracticeCatalog } from '../../../../../scripts/lesson/course.ts';
import { toLessonView } from '../../../../../src/editor/extension/course/panel/lesson-view.ts';
import { type LessonProgress, noProgress, stateWithoutCluster } from '../../../../../src/editor/lessons/index.ts';
import { makeExercise } from '../../../../../src/editor/practice/index.ts';

vi.mock('vscode', () => ({ l10n: { t: (text: string) => text } }));

const { lesson } = makeExercise(await readPracticeCatalog(), { task: 106, seed: 1 }, 'en') ?? expect.unreachable();
const options = { lessons: [], course: undefined, glossary: [], allButtons: false };
const traced = {
  ...noProgress,
  doneSteps: ['solve'],
  commands: ['kubectl describe events', 'kubectl edit services/web'],
};
const lines = ['kubectl describe pod', 'k edit svc web -o json', 'k edit svc web -o json', 'clear'];
const typed = {
  ...traced,
  terminalLines: lines.map((line) => ({ line, isAwaited: false, isAfterTick: line === 'clear' })),
};
const shown = (progress: LessonProgress, nodes?: typeof lesson.nodes) =>
  toLessonView(stateWithoutCluster({ ...lesson, nodes }, progress), options).step.ownCommands;

it('lists the lines that the learner has typed until it was solved, and not what the API server saw', () => {
  expect([shown(typed), shown(traced)]).toEqual([lines.slice(0, 2), undefined]);
});

it('lists no commands as the learner’s solution of a puzzle on nodes', () => {
  expect(shown(typed, lesson.nodes)).toBeUndefined();
});
