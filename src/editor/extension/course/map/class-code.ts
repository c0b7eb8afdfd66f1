/** Tells how a pupil did with a code that the teacher has handed out. */
import {
  type Catalog,
  formatCode,
  formatExamCode,
  parseCode,
  parseExamCode,
  type PracticeRecord,
  type Pupil,
  type Recipe,
  recipesOfExam,
  scoreOf,
} from '../../../practice/index.ts';
import type { CodeResult } from '../../../protocol/index.ts';
import { currentLanguage, t } from '../../ui/l10n.ts';

/** The code of an exercise or an exam. */
export interface ClassCode {
  /** In the form that records have. */
  readonly text: string;
  readonly titles: readonly string[];
  resultOf(pupil: Pupil): CodeResult;
}

/** Reads a code as people type it. Undefined if the text is no code. */
export function parseClassCode(typed: string, catalog: Catalog): ClassCode | undefined {
  const named = parseCode(typed) ?? parseExamCode(typed);
  if (named === undefined) return undefined;

  const isExam = 'tasks' in named;
  const text = isExam ? formatExamCode(named) : formatCode(named);
  return {
    text,
    titles: (isExam ? recipesOfExam(named) : [named]).flatMap((recipe) => titlesOfRecipe(recipe, catalog)),
    resultOf: (pupil) =>
      (isExam ? resultOfExam(pupil, text) : resultOfExercise(pupil.record, text)) ?? {
        state: 'none',
        text: t('no result'),
      },
  };
}

/** The titles of an exercise's task or faults, as far as the catalog has them. */
export function titlesOfRecipe(recipe: Recipe, { faults, tasks }: Catalog): readonly string[] {
  const entries =
    'task' in recipe
      ? tasks.filter(({ number }) => number === recipe.task)
      : faults.filter(({ number }) => recipe.faults.includes(number));
  return entries.map(({ title }) => title[currentLanguage().language]);
}

/** Adds the count of hints to a text, if there are any. */
export const withHints = (text: string, count: number): string =>
  count === 0 ? text : `${text} · ${t('hints: {0}', count)}`;

/** An exercise that was not opened by its code counts too, while the record has it. */
function resultOfExercise(
  { openedByCode = [], attempts, exams }: PracticeRecord,
  code: string,
): CodeResult | undefined {
  const inExams = exams.flatMap(({ tasks }) => tasks.map((task) => ({ ...task, hintCount: 0 })));
  const tries = [...openedByCode, ...attempts, ...inExams].filter((one) => one.code === code);
  const counted = tries.find(({ isSolved }) => isSolved) ?? tries[0];
  if (counted === undefined) return undefined;
  const text = withHints(counted.isSolved ? t('solved') : t('not solved'), counted.hintCount);
  return { state: counted.isSolved ? 'solved' : 'unsolved', text };
}

/** The first try counts, because the solutions are shown after it. */
function resultOfExam({ record, runningExam }: Pupil, code: string): CodeResult | undefined {
  const exam = record.exams.find((one) => one.code === code);
  if (exam === undefined) return runningExam?.code === code ? { state: 'running', text: t('under way') } : undefined;
  const solvedCount = exam.tasks.filter(({ isSolved }) => isSolved).length;
  return {
    state: solvedCount > 0 && solvedCount === exam.tasks.length ? 'solved' : 'unsolved',
    text: t('{0} of {1} solved ({2}%)', solvedCount, exam.tasks.length, scoreOf(exam).percent),
  };
}
