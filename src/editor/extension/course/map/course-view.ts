import type { Translate } from '../../../../base/index.ts';
import { plain } from '../../../book/index.ts';
import {
  doneStepsOf,
  choiceOf,
  countedStepsOf,
  type Course,
  type DocumentSection,
  isBrokenCluster,
  isCoreLesson,
  lessonToContinue,
  areTasksDone,
  isRecapOpen,
  keyOf,
  keywordsOf,
  type Lesson,
  type LessonProgress,
  listedIn,
  personalLesson,
  type Term,
  type Topics,
  usualVariantOf,
} from '../../../lessons/index.ts';
import type { CourseLessonView, CourseView, LessonRecord } from '../../../protocol/index.ts';
import { toDocumentViews } from './document-view.ts';
import { indexLesson } from './lesson-index.ts';
import { canTake, sayMissingNeeds } from '../library/lesson-needs.ts';

/** The files of the course, parsed in one language. */
export interface CourseSources {
  readonly course: Course;
  readonly lessons: readonly Lesson[];
  readonly glossary: readonly Term[];
  readonly topics: Topics;
  readonly documents: readonly DocumentSection[];
}

const nothingYet = {
  isBrokenCluster: false,
  isCore: false,
  passages: [],
  minutes: 0,
  stepCount: 0,
  doneCount: 0,
  terms: [],
  keywords: [],
};

/** Converts the course and the learner's progress for the course map. */
export function toCourseView(
  { course, lessons, glossary, topics, documents }: CourseSources,
  progressOf: (lessonId: string) => LessonProgress,
  text: Translate,
): CourseView {
  const { path, chapters, coming, variants } = course;
  const listed = listedIn(course, lessons);
  const entryOf = (lesson: Lesson) => toLessonEntry(lesson, progressOf(lesson.id), glossary);
  /** The search finds a lesson by the words of all its variants. */
  const withAllWords = (lesson: Lesson) => {
    const others = lessons.filter(
      (one) => one !== lesson && usualVariantOf(variants, one.id) === usualVariantOf(variants, lesson.id),
    );
    const entry = entryOf(lesson);
    return {
      ...entry,
      keywords: keywordsOf(topics, usualVariantOf(variants, lesson.id)),
      isCore: isCoreLesson(course, lesson.id),
      ...(!canTake(lesson) && { missingNeeds: sayMissingNeeds(lesson, text) }),
      passages: [entry, ...others.map(entryOf)].flatMap(({ passages }) => passages),
    };
  };
  const later = [...coming].map(
    ([id, { title, needs }]): CourseLessonView => ({
      ...nothingYet,
      id,
      title,
      summary: needs,
      state: 'coming',
    }),
  );
  return {
    path,
    next: lessonToContinue(course, listed, progressOf, canTake)?.id,
    desktopOnlyCount: lessons.filter((lesson) => !canTake(lesson)).length,
    chapters,
    glossary,
    documents: toDocumentViews(documents, lessons, listed, progressOf, glossary),
    lessons: [...listed.map(withAllWords), ...later],
    records: lessons.flatMap((lesson) => recordOf(lesson, progressOf(lesson.id), text) ?? []),
  };
}

function toLessonEntry(
  lesson: Lesson,
  progress: LessonProgress,
  glossary: readonly Term[],
): Omit<CourseLessonView, 'keywords' | 'isCore'> {
  const { id, title, summary, minutes } = lesson;
  const steps = countedStepsOf(lesson, progress);
  const doneCount = steps.filter((step) => doneStepsOf(lesson, progress).includes(step.id)).length;
  const untouched = progress.isSkipped ? 'skipped' : 'new';
  const { termIds, passages } = indexLesson(lesson, glossary);
  return {
    id,
    title,
    summary: plain(summary),
    minutes,
    doneCount,
    stepCount: steps.length,
    state: areTasksDone(lesson, progress) ? 'done' : doneCount > 0 ? 'begun' : untouched,
    ...(isRecapOpen(lesson, progress) && { isRecapOpen: true }),
    isBrokenCluster: isBrokenCluster(lesson),
    terms: termIds,
    passages,
  };
}

function recordOf(lesson: Lesson, progress: LessonProgress, text: Translate): LessonRecord | undefined {
  if (progress.doneSteps.length === 0 && progress.note === '') return undefined;
  const done = personalLesson(lesson, progress).steps.filter(({ id }) => doneStepsOf(lesson, progress).includes(id));
  const guesses = done
    .filter(({ type }) => type === 'predict')
    .flatMap((step) =>
      step.questions.flatMap((question) =>
        question.options
          .filter(({ id }) => id === choiceOf(step, question, progress))
          .map((option) => {
            const right = question.options.find(({ isRight }) => isRight) ?? option;
            const isRefuted = right !== option && done.some(({ guess }) => guess === step.id);
            return `${step.title} → ${plain(isRefuted ? text('{0} (in fact: {1})', option.text, right.text) : option.text)}`;
          }),
      ),
    );
  const shown = done.filter(({ id }) => progress.playedSteps.includes(id));
  const checked = done
    .filter((step) => !shown.includes(step))
    .flatMap((step) =>
      step.checks.map((check) =>
        [plain(check.text), ...(check.kind === 'answer' ? [progress.texts[keyOf(step, check.id)]] : [])].join(': '),
      ),
    );
  const counted = countedStepsOf(lesson, progress);
  const skipped = lesson.steps.filter((step) => !counted.includes(step));
  const hints = Object.values(progress.hints).reduce((sum, count) => sum + count, 0);
  return {
    title: lesson.title,
    state: text('{0} of {1} steps done · hints opened: {2}', done.length, counted.length, hints),
    sections: [
      { title: text('My guess'), lines: guesses },
      { title: text('Checked by the cluster'), lines: checked },
      { title: text('Shown steps'), lines: shown.map(({ title }) => title) },
      { title: text('Skipped optional steps'), lines: skipped.map(({ title }) => title) },
      { title: text('What the API server saw of my commands'), lines: progress.commands },
      { title: text('In my own words'), lines: done.flatMap((step) => progress.texts[keyOf(step, '')] ?? []) },
      { title: text('My notes'), lines: progress.note.split('\n').filter((line) => line.trim() !== '') },
    ].filter(({ lines }) => lines.length > 0),
  };
}
