import { fieldsOf } from '../../base/index.ts';
import type { Exercise } from './exercise.ts';
import { countOf, examCodeOf, listOf, stringOf } from './stored.ts';

/** How a learner has fared with one fault or task. */
export interface Skill {
  /** See `skillId`. */
  readonly id: string;
  /** In how many exercises it needed help. */
  readonly helpCount: number;
  /** How often it was solved without help since, each time after its interval. */
  readonly streak: number;
  /** When it comes back. Undefined: it need not. */
  readonly dueAtMs: number | undefined;
  readonly seenAtMs: number;
}

/** How far a learner has come with one code. */
export interface Attempt {
  readonly code: string;
  readonly hintCount: number;
  readonly isSolved: boolean;
  readonly atMs: number;
}

/** A mock exam that has ended. */
export interface ExamResult {
  /** Only for an exam that was opened by its code. */
  readonly code?: string | undefined;
  readonly startedAtMs: number;
  readonly tasks: readonly { readonly code: string; readonly domain: string; readonly isSolved: boolean }[];
}

/** All that is kept of a learner's practice. Plain JSON; the latest entry of each list is the last. */
export interface PracticeRecord {
  readonly skills: readonly Skill[];
  readonly attempts: readonly Attempt[];
  readonly exams: readonly ExamResult[];
  /** For each exercise that was opened by its code: all work up to its first solution, which counts for a teacher. */
  readonly openedByCode?: readonly Attempt[];
}

export const noRecord: PracticeRecord = { skills: [], attempts: [], exams: [] };

const minuteMs = 60_000;
const dayMs = 24 * 60 * minuteMs;
/** After help, and after each success that follows. */
const intervalsMs = [10 * minuteMs, dayMs, 3 * dayMs, 7 * dayMs, 21 * dayMs];
/** Codes can name 255 faults and 255 tasks. */
const skillsMax = 510;
const attemptsMax = 50;
const openedByCodeMax = 500;
const latestExamsMax = 10;
/** With the first results of exam codes. */
const examsMax = 200;
const examTasksMax = 50;

type Practised = Pick<Exercise, 'code' | 'kind' | 'skills'>;

/** A fault and a task may have the same id. */
export const skillId = (kind: Exercise['kind'], id: string): string => `${kind}/${id}`;

/** Forgets an earlier attempt at a code, because the learner begins it afresh. */
export const withoutAttempt = (record: PracticeRecord, code: string): PracticeRecord => ({
  ...record,
  attempts: record.attempts.filter((attempt) => attempt.code !== code),
});

/** Notes that the learner has opened an exercise by its code. Its result then outlasts later attempts and exercises. */
export function withOpenedCode(record: PracticeRecord, code: string, atMs: number): PracticeRecord {
  const attempt = record.attempts.find((one) => one.code === code) ?? { code, hintCount: 0, isSolved: false, atMs };
  return { ...record, ...joinOpenedByCode([...(record.openedByCode ?? []), attempt]) };
}

/** The field `openedByCode`, with one attempt for each code. Nothing after a code's first solution counts. */
function joinOpenedByCode(attempts: readonly Attempt[]): Pick<PracticeRecord, 'openedByCode'> {
  const byCode = new Map<string, Attempt>();
  for (const attempt of attempts.toSorted((a, b) => a.atMs - b.atMs)) {
    const earlier = byCode.get(attempt.code);
    if (earlier?.isSolved) continue;
    byCode.set(attempt.code, { ...attempt, hintCount: Math.max(attempt.hintCount, earlier?.hintCount ?? 0) });
  }
  const joined = [...byCode.values()].sort((a, b) => a.atMs - b.atMs);
  return joined.length === 0 ? {} : { openedByCode: joined.slice(-openedByCodeMax) };
}

/** Notes how far an exercise is. Starting over takes back no hint. Returns the same record if nothing is new. */
export function withAttempt(
  record: PracticeRecord,
  exercise: Practised,
  now: Pick<Attempt, 'hintCount' | 'isSolved'>,
  atMs: number,
): PracticeRecord {
  const { code } = exercise;
  const before = record.attempts.find((attempt) => attempt.code === code);
  const hintCount = Math.max(now.hintCount, before?.hintCount ?? 0);
  if (before?.isSolved === true || (before?.hintCount === hintCount && !now.isSolved)) return record;
  const attempts = [...withoutAttempt(record, code).attempts, { code, hintCount, isSolved: now.isSolved, atMs }];
  const change = (skill: Skill): Skill => {
    if (hintCount > 0) return helped(skill, atMs, (before?.hintCount ?? 0) === 0);
    return now.isSolved ? mastered(skill, atMs) : skill;
  };
  const noted = withSkills({ ...record, attempts: attempts.slice(-attemptsMax) }, exercise, atMs, change);
  return record.openedByCode?.some((attempt) => attempt.code === code) ? withOpenedCode(noted, code, atMs) : noted;
}

/** Notes an exam. failed: the tasks that the learner has opened and not solved. They come back like those with hints. */
export function withExam(
  record: PracticeRecord,
  result: ExamResult,
  failed: readonly Practised[],
  atMs: number,
): PracticeRecord {
  if (record.exams.some(({ startedAtMs }) => startedAtMs === result.startedAtMs)) return record;
  return failed.reduce((sum, task) => withSkills(sum, task, atMs, (skill) => helped(skill, atMs, true)), {
    ...record,
    exams: keptExams([...record.exams, result]),
  } as PracticeRecord);
}

/** The latest exams, and the first of each code, which is the one that counts for a teacher. */
function keptExams(exams: readonly ExamResult[]): readonly ExamResult[] {
  const firstOf = new Map(exams.toReversed().map((exam) => [exam.code, exam]));
  const isFirst = (exam: ExamResult) => exam.code !== undefined && firstOf.get(exam.code) === exam;
  return exams.filter((exam, at) => at >= exams.length - latestExamsMax || isFirst(exam)).slice(-examsMax);
}

const helped = (skill: Skill, atMs: number, isFirstHelp: boolean): Skill => ({
  ...skill,
  helpCount: skill.helpCount + Number(isFirstHelp),
  streak: 0,
  dueAtMs: atMs + (intervalsMs[0] ?? 0),
});

/** A success before the interval is over says little about what will stay. */
function mastered(skill: Skill, atMs: number): Skill {
  if (skill.dueAtMs === undefined || skill.dueAtMs > atMs) return skill;
  const intervalMs = intervalsMs[skill.streak + 1];
  return { ...skill, streak: skill.streak + 1, dueAtMs: intervalMs === undefined ? undefined : atMs + intervalMs };
}

function withSkills(record: PracticeRecord, exercise: Practised, seenAtMs: number, change: (skill: Skill) => Skill) {
  const ids = exercise.skills.map((id) => skillId(exercise.kind, id));
  const changed = ids.map((id) => {
    const known = record.skills.find((skill) => skill.id === id);
    return change({ id, helpCount: 0, streak: 0, dueAtMs: undefined, ...known, seenAtMs });
  });
  return { ...record, skills: [...record.skills.filter(({ id }) => !ids.includes(id)), ...changed].slice(-skillsMax) };
}

/** Of each skill and code, keeps the later state. Merging the same record again changes nothing. */
export function mergeRecords(here: PracticeRecord, imported: PracticeRecord): PracticeRecord {
  const latest = <T>(items: readonly T[], keyOf: (item: T) => unknown, timeOf: (item: T) => number, max: number) => {
    const byTime = (a: T, b: T) => timeOf(a) - timeOf(b);
    return [...new Map(items.toSorted(byTime).map((item) => [keyOf(item), item])).values()].sort(byTime).slice(-max);
  };
  const startOf = ({ startedAtMs }: ExamResult) => startedAtMs;
  return {
    skills: latest(
      [...imported.skills, ...here.skills],
      ({ id }) => id,
      ({ seenAtMs }) => seenAtMs,
      skillsMax,
    ),
    attempts: latest(
      [...imported.attempts, ...here.attempts],
      ({ code }) => code,
      ({ atMs }) => atMs,
      attemptsMax,
    ),
    exams: keptExams(latest([...imported.exams, ...here.exams], startOf, startOf, Infinity)),
    ...joinOpenedByCode([...(imported.openedByCode ?? []), ...(here.openedByCode ?? [])]),
  };
}

/** Reads a stored or exported record. Fields of another form get empty values. */
export function parseRecord(value: unknown): PracticeRecord {
  const { skills, attempts, exams, openedByCode } = fieldsOf(value);
  return {
    skills: listOf(skills, skillsMax).map(({ id, helpCount, streak, dueAtMs, seenAtMs }) => ({
      id: stringOf(id),
      helpCount: countOf(helpCount),
      streak: countOf(streak),
      dueAtMs: typeof dueAtMs === 'number' ? countOf(dueAtMs) : undefined,
      seenAtMs: countOf(seenAtMs),
    })),
    attempts: parseAttempts(attempts, attemptsMax),
    ...joinOpenedByCode(parseAttempts(openedByCode, openedByCodeMax)),
    exams: keptExams(
      listOf(exams, examsMax).map(({ code: examCode, startedAtMs, tasks }) => ({
        ...examCodeOf(examCode),
        startedAtMs: countOf(startedAtMs),
        tasks: listOf(tasks, examTasksMax).map(({ code, domain, isSolved }) => ({
          code: stringOf(code),
          domain: stringOf(domain),
          isSolved: isSolved === true,
        })),
      })),
    ),
  };
}

const parseAttempts = (value: unknown, lengthMax: number): readonly Attempt[] =>
  listOf(value, lengthMax).map(({ code, hintCount, isSolved, atMs }) => ({
    code: stringOf(code),
    hintCount: countOf(hintCount),
    isSolved: isSolved === true,
    atMs: countOf(atMs),
  }));
