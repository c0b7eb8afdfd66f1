import { describe, expect, it } from 'vitest';
import { readCourseFile, readLessonAt, readLessons } from '../../../scripts/lesson/course.ts';
import { parseLearnerScript } from '../../../src/editor/extension/course/player/learner-script.ts';
import { isFinished, mayOpen, newStepsOf, noProgress } from '../../../src/editor/lessons/index.ts';
import { isLookingBack, withNewStepsReopened } from '../../../src/editor/lessons/progress/new-steps.ts';

const jobs = await readLessonAt('jobs', 'en');
const released = ['guess', 'wrong-home', 'job', 'parallel', 'failing', 'cron', 'recap'];
const withDone = (...doneSteps: string[]) => ({ ...noProgress, doneSteps });

describe('a lesson that has gained steps', () => {
  it('stays finished, and offers them in order', () => {
    const progress = withDone(...released);
    expect(isFinished(jobs, progress)).toBe(true);
    expect(newStepsOf(jobs, progress).map(({ id }) => id)).toEqual(['complete', 'write']);
    expect(['complete', 'write', 'recap'].map((id) => mayOpen(jobs, id, progress))).toEqual([true, false, true]);
  });

  it('asks for them before the recap of a learner who was halfway', () => {
    const progress = withDone(...released.slice(0, -1));
    expect(isFinished(jobs, progress)).toBe(false);
    expect(newStepsOf(jobs, progress)).toEqual([]);
    expect(mayOpen(jobs, 'recap', progress)).toBe(false);
  });

  it('is looked back at, except during the new steps', () => {
    const at = (shownStep: string) => isLookingBack(jobs, { ...withDone(...released, 'complete'), shownStep });
    expect(['job', 'complete', 'write', 'recap'].map(at)).toEqual([true, false, false, true]);
  });

  it('repeats only them when their objects are gone', () => {
    const progress = withNewStepsReopened(jobs, withDone(...released, 'complete'));
    expect(progress).toEqual({ ...withDone(...released), shownStep: 'complete' });
  });
});

it('ends 14 lessons or more with an empty file, tried with two solutions and three near misses', async () => {
  const lessons = (await readLessons('en')).filter(({ steps }) => steps.some(({ id }) => id === 'write'));
  expect(lessons.length).toBeGreaterThanOrEqual(14);
  for (const lesson of lessons) {
    const { id, steps } = lesson;
    const index = steps.findIndex((step) => step.id === 'write');
    const script = parseLearnerScript(readCourseFile(id, 'learner.yaml'), lesson)[index];
    const step = steps[index];
    expect(
      step?.files.map((file) => readCourseFile(id, file)),
      id,
    ).toContain('');
    expect(step?.hints.at(-1), id).toContain('apiVersion: ');
    expect(script?.also.length, id).toBeGreaterThanOrEqual(1);
    expect(script?.wrong.length, id).toBeGreaterThanOrEqual(3);
  }
});
