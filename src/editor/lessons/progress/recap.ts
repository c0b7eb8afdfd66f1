import type { Course } from '../course.ts';
import type { Lesson, LessonQuestion, LessonStep } from '../lesson.ts';
import { usualVariantOf } from './variants.ts';

/** The id of the question that a recap takes from an earlier lesson. */
export const recalledQuestionId = 'recall';

/** Each lesson with its recalled question. It must stay the same object, because an open lesson restarts for a new one. */
const recalling = new WeakMap<Lesson, Lesson>();

/** Adds to each recap the question that the course names for it, if the learner has done a variant of its lesson. */
export function withRecall(
  lessons: readonly Lesson[],
  isDone: (lesson: Lesson) => boolean,
  { variants, recalls }: Course,
): readonly Lesson[] {
  const usualOf = ({ id }: Lesson) => usualVariantOf(variants, id);
  return lessons.map((lesson) => {
    const [earlierId, questionId] = recalls.get(usualOf(lesson))?.split('/') ?? [];
    const earlier = lessons.find((other) => usualOf(other) === earlierId && isDone(other));
    const recalled = earlier?.steps.at(-1)?.questions.find(({ id }) => id === questionId);
    if (recalled === undefined) return lesson;
    const changed =
      recalling.get(lesson) ??
      changeRecap(lesson, (recap) => [...recap.questions, { ...recalled, id: recalledQuestionId }]);
    recalling.set(lesson, changed);
    return changed;
  });
}

function changeRecap(lesson: Lesson, questions: (recap: LessonStep) => readonly LessonQuestion[]): Lesson {
  return {
    ...lesson,
    steps: lesson.steps.map((step) => (step.type === 'recap' ? { ...step, questions: questions(step) } : step)),
  };
}
