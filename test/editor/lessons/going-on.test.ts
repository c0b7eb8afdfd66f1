import { expect, it } from 'vitest';
import { readLessonAt, readLessons } from '../../../scripts/lesson/course.ts';
import {
  isFinished,
  type Lesson,
  type LessonProgress,
  mergeProgress,
  noProgress,
  resumeTargetOf,
  stateWithoutCluster,
  withoutLab,
  withReplay,
} from '../../../src/editor/lessons/index.ts';
import { reduce } from '../../../src/editor/lessons/session/session-state.ts';

/** The first `doneCount` steps were done in a lab that is gone. */
const progressAt = ({ steps }: Lesson, doneCount: number, shownIndex: number): LessonProgress => ({
  ...noProgress,
  sceneId: 'old',
  doneSteps: steps.slice(0, doneCount).map(({ id }) => id),
  shownStep: steps[shownIndex]?.id,
});

const enterNewLab = (lesson: Lesson, progress: LessonProgress) =>
  reduce(
    lesson,
    { ...stateWithoutCluster(lesson, progress), scene: 'setting' },
    { type: 'sceneSet', sceneId: 'new', labStartTime: undefined },
  );

it('no lesson loses a done step in a new lab, whichever step was open or looked at', async () => {
  const losses: string[] = [];
  let rebuildCount = 0;
  for (const lesson of await readLessons('en'))
    for (let doneCount = 1; doneCount < lesson.steps.length; doneCount++)
      for (const shownIndex of new Set([0, doneCount - 1, doneCount])) {
        const imported = progressAt(lesson, doneCount, shownIndex);
        let { scene, progress } = enterNewLab(lesson, imported);
        if (scene === 'lost') {
          const target = resumeTargetOf(lesson, progress);
          expect(target.stepId).toBe(lesson.steps[doneCount]?.id);
          progress = withReplay(lesson, progress, noProgress, target);
          rebuildCount++;
        }
        if (!imported.doneSteps.every((id) => progress.doneSteps.includes(id)))
          losses.push(`${lesson.id}, step ${doneCount + 1}`);
      }
  expect(losses).toEqual([]);
  expect(rebuildCount).toBeGreaterThan(100);
});

it('keeps an optional step that was done before a skipped one', async () => {
  const lesson = await readLessonAt('labels', 'en');
  const own = progressAt(lesson, 4, 5);
  const rebuilt = withReplay(lesson, own, noProgress, resumeTargetOf(lesson, own));
  expect([rebuilt.shownStep, rebuilt.doneSteps.toSorted()]).toEqual(['release', own.doneSteps.toSorted()]);
});

it('a lesson that cannot be replayed goes on in the new lab with its steps', async () => {
  const lesson = await readLessonAt('labels', 'en');
  const own = progressAt(lesson, 5, 5);
  expect(enterNewLab(lesson, own).scene).toBe('lost');
  expect(enterNewLab(lesson, withoutLab(own))).toMatchObject({ scene: 'set', progress: { ...own, sceneId: 'new' } });
});

it('a finished lesson stays finished after the import of a way with more optional steps', async () => {
  const lesson = await readLessonAt('labels', 'en');
  const here = { ...noProgress, doneSteps: lesson.steps.flatMap(({ id, isOptional }) => (isOptional ? [] : id)) };
  const merged = mergeProgress(here, progressAt(lesson, here.doneSteps.length + 1, 0));
  expect(isFinished(lesson, merged)).toBe(true);
});

it('an unsolved puzzle brings its hints and commands, unless it is begun here', () => {
  const imported = { ...noProgress, sceneId: 'old', hints: { solve: 2 }, commands: ['kubectl get pods'] };
  const begun = { ...noProgress, sceneId: 'new' };
  expect([mergeProgress(noProgress, imported), mergeProgress(begun, imported)]).toEqual([imported, begun]);
});
