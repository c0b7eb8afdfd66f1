import { isLessonDone, type Lesson, type LessonProgress, parseProgressFile, practiceInFile } from '../lessons/index.ts';
import { scoreOf } from './exam.ts';
import { type Attempt, parseRecord, type Skill } from './record.ts';

/** Where a pupil has stopped in a lesson. */
export interface Stop {
  /** Its title. For a lesson that the teacher's Drydock does not have, its id. */
  readonly lesson: string;
  /** The first step that is not done, counted from 1. Undefined for such a lesson. */
  readonly step: { readonly number: number; readonly title: string; readonly hintCount: number } | undefined;
}

/** What a teacher reads from one export. */
export interface Pupil {
  readonly doneCount: number;
  /** Those with most hints first. */
  readonly stops: readonly Stop[];
  /** What needed help and still comes back, the hardest first. */
  readonly skills: readonly Skill[];
  /** The latest first, as are the exams. */
  readonly attempts: readonly Attempt[];
  readonly exams: readonly { readonly startedAtMs: number; readonly percent: number; readonly taskCount: number }[];
}

const stopsMax = 100;
const idLengthMax = 100;

/** Reads the text of an export. Returns 'newer' for one of a newer Drydock, and undefined for every other text. */
export function readPupil(text: string, lessons: readonly Lesson[]): Pupil | 'newer' | undefined {
  const progress = parseProgressFile(text);
  if (progress === undefined || progress === 'newer') return progress;
  const { skills, attempts, exams } = parseRecord(practiceInFile(text));
  const byId = new Map(lessons.map((lesson) => [lesson.id, lesson]));
  const isDone = (lesson: Lesson) => {
    const own = progress.get(lesson.id);
    return own !== undefined && isLessonDone(lesson, own);
  };
  return {
    doneCount: lessons.filter(isDone).length,
    stops: [...progress]
      .flatMap(([id, own]) => stopOf(id, byId.get(id), own) ?? [])
      .sort((a, b) => (b.step?.hintCount ?? -1) - (a.step?.hintCount ?? -1))
      .slice(0, stopsMax),
    skills: skills.filter(({ dueAtMs }) => dueAtMs !== undefined).sort((a, b) => b.helpCount - a.helpCount),
    attempts: attempts.toReversed(),
    exams: exams
      .map((exam) => ({ startedAtMs: exam.startedAtMs, percent: scoreOf(exam).percent, taskCount: exam.tasks.length }))
      .reverse(),
  };
}

/** A broken cluster has only one step, so commands and hints also show that a lesson was begun. */
function stopOf(id: string, lesson: Lesson | undefined, progress: LessonProgress): Stop | undefined {
  const { doneSteps, hints, commands, isSkipped } = progress;
  if (isSkipped || doneSteps.length + commands.length + Object.keys(hints).length === 0) return undefined;
  if (lesson === undefined) return { lesson: id.slice(0, idLengthMax), step: undefined };
  const index = lesson.steps.findIndex((step) => !doneSteps.includes(step.id));
  const step = lesson.steps[index];
  if (step === undefined) return undefined;
  const hintCount = Math.max(0, Math.min(step.hints.length, Math.floor(hints[step.id] ?? 0)));
  return { lesson: lesson.title, step: { number: index + 1, title: step.title, hintCount } };
}
