import type { Course } from '../course.ts';
import type { Lesson, LessonQuestion, LessonStep } from '../lesson.ts';
import { usualVariantOf } from './variants.ts';

/** The id of the question that a recap takes from an earlier lesson. */
const recalledId = 'recall';
/** The id of the question that stands in for it on the core path. A stored answer must never meet another question. */
const substituteId = 'recall-core';

/** True for a question that a recap has taken from an earlier lesson. */
export const isRecalled = ({ id }: Pick<LessonQuestion, 'id'>): boolean => id === recalledId || id === substituteId;

/** Each lesson with a recalled question, by its id. It must stay the same object, because an open lesson restarts for a new one. */
const recalling = new WeakMap<Lesson, Map<string, Lesson>>();

/**
 * Adds to each recap the question that the course names for it, if the learner has done a variant of its lesson. If the
 * core path leaves that lesson out, a core lesson takes over the question that the lesson would have recalled.
 */
export function withRecall(
  lessons: readonly Lesson[],
  isDone: (lesson: Lesson) => boolean,
  { variants, recalls, core }: Course,
): readonly Lesson[] {
  const usualOf = ({ id }: Lesson) => usualVariantOf(variants, id);
  const sourceOf = (lessonId: string) => recalls.get(lessonId)?.split('/') ?? [];
  const questionFor = (lessonId: string, id: string): LessonQuestion | undefined => {
    const [earlierId, questionId] = sourceOf(lessonId);
    const earlier = lessons.find((other) => usualOf(other) === earlierId && isDone(other));
    const question = earlier?.steps.at(-1)?.questions.find((one) => one.id === questionId);
    return question && { ...question, id };
  };

  return lessons.map((lesson) => {
    const [earlierId = ''] = sourceOf(usualOf(lesson));
    const isOffCore = core.includes(usualOf(lesson)) && !core.includes(earlierId);
    const recalled =
      questionFor(usualOf(lesson), recalledId) ?? (isOffCore ? questionFor(earlierId, substituteId) : undefined);
    if (recalled === undefined) return lesson;
    const known = recalling.get(lesson) ?? new Map<string, Lesson>();
    const changed = known.get(recalled.id) ?? changeRecap(lesson, (recap) => [...recap.questions, recalled]);
    recalling.set(lesson, known.set(recalled.id, changed));
    return changed;
  });
}

function changeRecap(lesson: Lesson, questions: (recap: LessonStep) => readonly LessonQuestion[]): Lesson {
  return {
    ...lesson,
    steps: lesson.steps.map((step) => (step.type === 'recap' ? { ...step, questions: questions(step) } : step)),
  };
}
