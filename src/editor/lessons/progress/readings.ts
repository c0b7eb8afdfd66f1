import type { Lesson, LessonStep } from '../lesson.ts';
import type { LessonProgress } from './progress.ts';

/**
 * The ids of the steps that are done. A required reading counts once a later step is done, so a lesson can gain one
 * without sending a learner back. One with `added` belongs to the new steps around it, and is offered with them.
 */
export function doneStepsOf({ steps }: Pick<Lesson, 'steps'>, { doneSteps }: LessonProgress): readonly string[] {
  const passed = steps
    .slice(0, steps.findLastIndex(({ id }) => doneSteps.includes(id)) + 1)
    .filter(
      ({ id, type, added, isOptional }) => type === 'read' && added === 0 && !isOptional && !doneSteps.includes(id),
    );
  return passed.length === 0 ? doneSteps : [...doneSteps, ...passed.map(({ id }) => id)];
}

/** The readings that a learner can look back at from a step. Later ones might give its answer away. */
export const readingsBefore = ({ steps }: Lesson, step: LessonStep): readonly LessonStep[] =>
  steps.slice(0, steps.indexOf(step)).filter(({ type }) => type === 'read');
