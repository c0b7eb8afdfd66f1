import type { Explanation, Lesson } from '../../../lessons/index.ts';
import { type Exam, minutesLeftOf, needsOwnLab } from '../../../practice/index.ts';
import type { ExamView, ExerciseView, LessonLink, LessonView } from '../../../protocol/index.ts';
import type { LessonLibrary } from './lesson-library.ts';

/** An exercise has one step. */
export const isSolved = (library: LessonLibrary, lessonId: string): boolean =>
  library.progressOf(lessonId).doneSteps.length > 0;

/** One link for each of the lessons that exist. */
export const linksTo = (targets: readonly Explanation[], lessons: readonly Lesson[]): readonly LessonLink[] =>
  lessons.flatMap(({ id, title }) => {
    const target = targets.find(({ lesson }) => lesson === id);
    return target === undefined ? [] : { id, title, step: target.step };
  });

/** A running exam as both panels show it. */
export const toExamView = (exam: Exam, library: LessonLibrary): ExamView => ({
  minutesLeft: minutesLeftOf(exam, Date.now()),
  tasks: exam.tasks.map(({ lessonId }) => ({ lessonId, isSolved: isSolved(library, lessonId) })),
});

/** The view of an exercise's lesson. In an exam it has no hints and no solution. Other lessons stay as they are. */
export function asExercise(
  view: LessonView,
  library: LessonLibrary,
  lessons: readonly Lesson[],
  exam: Exam | undefined,
  wayBack?: ExerciseView['wayBack'],
): LessonView {
  const exercise = library.exercises.opened(view.id);
  if (exercise === undefined) return view;
  const { kind, code, explainedBy } = exercise;
  const { nextLesson: _, ...rest } = { ...view, hasOwnLab: needsOwnLab(exercise.lesson) };
  const step = { ...view.step, needsTerminal: !view.step.isDone };
  if (exam?.tasks.some(({ lessonId }) => lessonId === view.id) !== true) {
    // The name of the lesson is a hint.
    const isTold = step.isDone || step.hints.length === step.hintCount;
    return { ...rest, step, exercise: { kind, code, lessons: isTold ? linksTo(explainedBy, lessons) : [], wayBack } };
  }
  const { result: _result, ...asked } = step;
  const checks = step.checks.map(({ missing: _missing, ...check }) => check);
  return {
    ...rest,
    step: { ...asked, checks, hints: [], hintCount: 0, ownCommands: undefined, missing: [] },
    exam: toExamView(exam, library),
  };
}
