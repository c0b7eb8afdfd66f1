import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { readLessons } from '../../../scripts/lesson/course.ts';
import {
  isFinished,
  type Lesson,
  type LessonStep,
  mayOpen,
  newStepsOf,
  noProgress,
  stateWithoutCluster,
} from '../../../src/editor/lessons/index.ts';

const released: Record<string, Record<string, string[]>> = parse(
  readFileSync(new URL('testdata/released-steps.yaml', import.meta.url), 'utf8'),
);
const course = await readLessons('en');

const storedIdsOf = ({ questions, asks }: LessonStep) => [
  ...questions.map(({ id, options }) => {
    const sorted = options.toSorted((a, b) => Number(b.isRight) - Number(a.isRight) || a.id.localeCompare(b.id));
    return `${id}=${sorted.map((option) => option.id).join('/')}`;
  }),
  ...asks.map(({ id }) => id),
];

describe.each(Object.entries(released))('stored progress of %s', (lessonId, steps) => {
  const lesson = course.find(({ id }) => id === lessonId) as Lesson;
  const ids = Object.keys(steps);

  it('keeps its steps in order, and the meaning of its answers', () => {
    // This recap recalled a lesson that now comes later. No other question may take the stored answer.
    const hasLostRecall =
      lessonId === 'real-clusters' && lesson.steps.at(-1)?.questions.every(({ id }) => id !== 'recall');
    const isAsked = (stored: string) => !(hasLostRecall && stored.startsWith('recall='));
    const kept = lesson.steps.filter(({ id }) => ids.includes(id));
    expect(kept.map((step) => [step.id, storedIdsOf(step)])).toEqual(
      Object.entries(steps).map(([id, stored]) => [id, expect.arrayContaining(stored.filter(isAsked))]),
    );
  });

  it('stays finished, and is offered only steps that are marked as added', () => {
    const progress = { ...noProgress, doneSteps: ids };
    expect(isFinished(lesson, progress)).toBe(true);
    expect(newStepsOf(lesson, progress)).toEqual(
      lesson.steps.filter(({ added, isOptional }) => added > 1 && !isOptional),
    );
  });

  it('goes on from each step, and is never sent back', () => {
    const indexOf = (stepId?: string) => lesson.steps.findIndex(({ id }) => id === stepId);
    for (const [count, id] of ids.slice(0, -1).entries()) {
      const progress = { ...noProgress, doneSteps: ids.slice(0, count) };
      expect(mayOpen(lesson, id, progress), id).toBe(true);
      expect(indexOf(stateWithoutCluster(lesson, progress).step.id)).toBe(indexOf(ids[count - 1]) + 1);
    }
  });
});
