import { fieldsOf } from '../../base/index.ts';
import {
  countedStepsOf,
  doneStepsOf,
  type Course,
  isFinished,
  isSecondCopy,
  keyOf,
  type Lesson,
  lessonNameOf,
  type LessonProgress,
  type LessonStep,
  noProgress,
  type ProgressFile,
  usualVariantOf,
} from '../lessons/index.ts';
import { type Exam, parseExam } from './exam.ts';
import { type PracticeRecord, parseRecord } from './record.ts';

/** The first step of a lesson that a pupil has not done. */
export interface Stop {
  /** Counted from 1. */
  readonly number: number;
  readonly title: string;
  readonly hintCount: number;
  /** The text of the first goal that failed at the step's last evaluation. */
  readonly failingGoal: string | undefined;
}

/** How far a pupil is in one lesson. */
export interface Standing {
  /** Of a lesson with several variants, the one in which the pupil has come farthest. */
  readonly lesson: Lesson;
  readonly state: 'new' | 'skipped' | 'begun' | 'done';
  /** The share of the steps that are done. A finished lesson has 100, even if it has gained steps since. */
  readonly percent: number;
  /** Only in a begun lesson. */
  readonly stop: Stop | undefined;
  /** The numbers of the steps that only the player has done. */
  readonly shownSteps: readonly number[];
  /** The pupil's own sentences, from all variants. */
  readonly answers: readonly { readonly step: LessonStep; readonly text: string }[];
}

/** What a teacher reads from one export. The pupil's notes are left out. */
export interface Pupil {
  /** For every lesson, by the id of its usual variant. */
  readonly standings: ReadonlyMap<string, Standing>;
  /** The names of begun lessons that the teacher's Drydock does not have. */
  readonly unknownLessons: readonly string[];
  readonly record: PracticeRecord;
  /** The exam that was running at the export. It has no result yet. */
  readonly runningExam: Exam | undefined;
}

/** The field `practice` of an export. An import takes only the record from it. */
export const toExportedPractice = (record: PracticeRecord, runningExam: Exam | undefined): object => ({
  ...record,
  runningExam,
});

const unknownLessonsMax = 100;
const idLengthMax = 100;
const answerLengthMax = 4000;

/** What a teacher with these lessons reads from a pupil's progress. */
export function toPupil(
  { lessons: progress, practice }: ProgressFile,
  lessons: readonly Lesson[],
  variants: Course['variants'],
): Pupil {
  const standings = new Map<string, Standing>();
  for (const lesson of lessons) {
    const id = usualVariantOf(variants, lesson.id);
    const [own, other] = [standingIn(lesson, progress.get(lesson.id) ?? noProgress), standings.get(id)];
    const farthest = other === undefined || other.state === 'new' || own.percent > other.percent ? own : other;
    standings.set(id, { ...farthest, answers: [...(other?.answers ?? []), ...own.answers] });
  }
  const known = new Set(lessons.map(({ id }) => id));
  return {
    standings,
    unknownLessons: [...progress]
      .filter(([id, own]) => !known.has(id) && !isSecondCopy(id, progress) && (isBegun(own) || own.ticks !== undefined))
      .slice(0, unknownLessonsMax)
      .map(([id]) => lessonNameOf(id).slice(0, idLengthMax)),
    record: parseRecord(practice),
    runningExam: parseExam(fieldsOf(practice)['runningExam']),
  };
}

/** A broken cluster has only one step, so commands and hints also show that a lesson was begun. */
const isBegun = ({ doneSteps, hints, commands }: LessonProgress): boolean =>
  doneSteps.length + commands.length + Object.keys(hints).length > 0;

function standingIn(lesson: Lesson, progress: LessonProgress): Standing {
  const { steps } = lesson;
  const answers = steps.flatMap((step) => {
    const text = progress.texts[keyOf(step, '')]?.trim() ?? '';
    if (text === '') return [];
    return { step, text: text.length > answerLengthMax ? `${text.slice(0, answerLengthMax)}…` : text };
  });
  const counted = countedStepsOf(lesson, progress);
  const open = counted.filter(({ id }) => !doneStepsOf(lesson, progress).includes(id));
  const step = open.find(({ id, isOptional }) => !isOptional || id === (progress.shownStep ?? id));
  const shownSteps = steps.flatMap(({ id }, index) => (progress.playedSteps.includes(id) ? index + 1 : []));
  const standing = {
    lesson,
    answers,
    shownSteps,
    percent: Math.floor(100 - (100 * open.length) / counted.length),
    stop: undefined,
  };
  if (step === undefined || isFinished(lesson, progress)) return { ...standing, state: 'done', percent: 100 };
  if (progress.isSkipped) return { ...standing, state: 'skipped' };
  const failingGoal = failingGoalOf(step, progress);
  if (!isBegun(progress) && failingGoal === undefined) return { ...standing, state: 'new' };
  const hintCount = Math.max(0, Math.min(step.hints.length, Math.floor(progress.hints[step.id] ?? 0)));
  const stop = { number: steps.indexOf(step) + 1, title: step.title, hintCount, failingGoal };
  return { ...standing, state: 'begun', stop };
}

function failingGoalOf({ id: stepId, checks, invariants }: LessonStep, { ticks }: LessonProgress): string | undefined {
  if (ticks?.stepId !== stepId) return undefined;
  return [...checks, ...invariants].find(({ id }) => !ticks.passed.includes(id))?.text;
}
