// @module-tag mocks-vscode
import { expect, it, vi } from 'vitest';
import { readCourse, readLessonAt } from '../../../../../scripts/lesson/course.ts';
import { message } from '../../../../../src/base/index.ts';
import { toLessonView } from '../../../../../src/editor/extension/course/panel/lesson-view.ts';
import { type LessonState, noProgress, stateWithoutCluster } from '../../../../../src/editor/lessons/index.ts';
import type { LessonView } from '../../../../../src/editor/protocol/index.ts';

vi.mock('vscode', () => ({ l10n: { t: (text: string) => text } }));

const lesson = await readLessonAt('api-rest', 'en');
const baseline = { stepId: 'create', value: { seen: {}, logLines: {}, passed: ['created'] } };
const stored = stateWithoutCluster(lesson, { ...noProgress, shownStep: 'create', baseline });
const options = {
  course: readCourse('en'),
  lessons: [],
  glossary: [],
  allButtons: false,
  canReplay: true,
};
const viewOf = (changes: Partial<LessonState>): LessonView => toLessonView({ ...stored, ...changes }, options);

it.each<[string, Partial<LessonState>, string]>([
  [
    'a pod',
    { scene: 'setting', wait: { what: message('Waiting until the pod {0} is ready …', 'web'), canSkip: true } },
    'Go on without waiting',
  ],
  ['its earlier commands', { scene: 'restarted' }, 'Run it and go on'],
])('a step that waits for %s after a restart stays in sight, with its ticks', (_, changes, button) => {
  const { obstacle, wait, step } = viewOf(changes);
  expect([obstacle, wait]).toEqual([undefined, { text: expect.stringContaining('has restarted'), button }]);
  expect(step.checks.filter(({ isPassed }) => isPassed).map(({ id }) => id)).toEqual(['created']);
});

it('only a step that a restart has interrupted says what to do about it', () => {
  const says = (interruptedStep: string): boolean => viewOf({ interruptedStep }).step.body.includes('during this step');
  expect(['create', 'read'].map(says)).toEqual([true, false]);
});
