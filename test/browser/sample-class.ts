import {
  formatProgressFile,
  keyOf,
  type Lesson,
  type LessonProgress,
  noProgress,
} from '../../src/editor/lessons/index.ts';

/** The export of a pupil who has finished some lessons, skipped one and stopped in the next. */
export function exportOfPupil(lessons: readonly Lesson[], number: number): string {
  const last = 12 + ((number * 7) % 23);
  const progress = lessons.slice(0, last + 1).map(({ id, steps }, index) => {
    if (index === number) return [id, { ...noProgress, isSkipped: true }] as const;
    const done = index === last ? steps.slice(0, steps.length / 2) : steps;
    const answers = done
      .filter(({ compare }) => compare !== undefined)
      .map((step) => [keyOf(step, ''), `=1+1 <b>${number}</b> 파드가 다시 생깁니다.`]);
    const hints = Object.fromEntries(steps.map((step) => [step.id, number % 2]));
    return [
      id,
      { ...noProgress, doneSteps: done.map((step) => step.id), texts: Object.fromEntries(answers), hints },
    ] as const;
  });
  return formatProgressFile(new Map<string, LessonProgress>(progress));
}
