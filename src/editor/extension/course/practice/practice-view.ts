import type { Lesson } from '../../../lessons/index.ts';
import {
  type Catalog,
  dueReviewsOf,
  type ExamResult,
  examSizes,
  examTargetPercent,
  examWeights,
  isCkaResult,
  kindOfTask,
  makeExercise,
  nextReviewAtMs,
  nextUnlock,
  parseCode,
  scoreOf,
} from '../../../practice/index.ts';
import type { PracticeView, ScoreView } from '../../../protocol/index.ts';
import type { LessonLibrary } from '../library/lesson-library.ts';
import { currentLanguage, t } from '../../ui/l10n.ts';
import { readCoverage, readSituation } from '../library/practice-situation.ts';
import { isSolved, linksTo, toExamView } from '../library/exercise-view.ts';
import type { PracticeState } from '../library/practice-store.ts';

/** The name of a domain of tasks, in the user's language. */
export function sayDomain(domain: string): string {
  const names = new Map([
    ['design', t('Design and build')],
    ['deployment', t('Deploying apps')],
    ['observability', t('Observing and maintaining')],
    ['configuration', t('Configuration and security')],
    ['networking', t('Services and networking')],
    ['cka-architecture', t('CKA: architecture')],
    ['cka-scheduling', t('CKA: scheduling')],
    ['cka-networking', t('CKA: networking')],
    ['cka-nodes', t('CKA: broken nodes and components')],
    ['cka-storage', t('CKA: storage')],
    ['cka-troubleshooting', t('CKA: troubleshooting')],
  ]);
  return names.get(domain) ?? domain;
}

/** The domains that have tasks. Those of the mock exam come first. */
export const domainsOf = ({ tasks }: Catalog): readonly string[] =>
  [...new Set([...examWeights.keys(), ...tasks.map(({ domain }) => domain)])].filter((id) =>
    tasks.some(({ domain }) => domain === id),
  );

/** A day and a time, in the user's language. */
export const sayTime = (atMs: number): string =>
  new Date(atMs).toLocaleString(currentLanguage().language, { dateStyle: 'medium', timeStyle: 'short' });

/** The page *Practise*. It reads the catalog. hasNewScore: an exam has just ended. */
export async function toPracticeView(
  library: LessonLibrary,
  state: PracticeState,
  hasNewScore: boolean,
  nowMs: number,
): Promise<PracticeView> {
  const { record, exam, latest, includesAll } = state;
  const [situation, lessons, isCovered] = await Promise.all([
    readSituation(library, state, nowMs),
    library.lessons(),
    readCoverage(library),
  ]);
  const { catalog, offer } = situation;
  const unlock = includesAll
    ? undefined
    : nextUnlock(
        catalog,
        lessons.map(({ id }) => id),
        isCovered,
      );
  const nextDueAtMs = nextReviewAtMs(situation);
  const open =
    latest && !isSolved(library, latest.lessonId) ? await library.exercises.open(latest.lessonId) : undefined;
  const [last, ...earlier] = record.exams.toReversed();
  return {
    includesAll,
    unlock: linksTo([{ lesson: unlock ?? '' }], lessons)[0],
    open: open && { code: open.code, title: open.lesson.title },
    faults: {
      count: offer.faults.length + countOf(offer, 'puzzle'),
      total: catalog.faults.length + countOf(catalog, 'puzzle'),
    },
    tasks: { count: countOf(offer, 'task'), total: countOf(catalog, 'task') },
    domains: domainsOf(catalog).map((id) => ({
      id,
      name: sayDomain(id),
      count: offer.tasks.filter(({ domain }) => domain === id).length,
    })),
    dueCount: dueReviewsOf(situation).length,
    nextDue: nextDueAtMs === undefined ? undefined : sayTime(nextDueAtMs),
    examSizes,
    exam: exam && toExamView(exam, library),
    // It may have the solution of a task of the running exam.
    score: last && exam === undefined ? { ...toScoreView(last, catalog, lessons), isNew: hasNewScore } : undefined,
    earlierScores: earlier.map(
      (one) => `${isCkaResult(one) ? 'CKA ' : ''}${scoreOf(one).percent}% (${sayTime(one.startedAtMs)})`,
    ),
  };
}

const countOf = ({ tasks }: Pick<Catalog, 'tasks'>, kind: 'puzzle' | 'task'): number =>
  tasks.filter((task) => kindOfTask(task) === kind).length;

function toScoreView(result: ExamResult, catalog: Catalog, lessons: readonly Lesson[]): Omit<ScoreView, 'isNew'> {
  const { percent, domains } = scoreOf(result);
  const taskOf = ({ code, isSolved: solved }: ExamResult['tasks'][number]) => {
    const recipe = parseCode(code);
    const exercise = recipe && makeExercise(catalog, recipe, currentLanguage().language);
    const step = exercise?.lesson.steps[0];
    if (exercise === undefined || step === undefined) return [];
    const texts = { title: step.title, text: step.body, solution: step.result ?? '' };
    return { ...texts, code, isSolved: solved, lessons: linksTo(exercise.explainedBy, lessons) };
  };
  return {
    percent,
    targetPercent: examTargetPercent,
    code: result.code,
    isCka: isCkaResult(result),
    time: sayTime(result.startedAtMs),
    domains: domains.map(({ domain, weight, solvedCount, tasks }) => ({
      name: sayDomain(domain),
      weight: Math.round(weight),
      solvedCount,
      taskCount: tasks.length,
      tasks: tasks.flatMap(taskOf),
    })),
  };
}
