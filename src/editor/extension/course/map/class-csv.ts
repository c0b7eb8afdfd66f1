import type { ClassView, PupilView, StandingView } from '../../../protocol/index.ts';
import { t } from '../../ui/l10n.ts';

type Cell = string | number | undefined;
type Column = readonly [heading: string, cellOf: (pupil: PupilView) => Cell];

/** A row for each pupil. It has a byte order mark, without which Korean Excel reads UTF-8 as CP949. */
export function formatClassCsv({ lessons, pupils, code: entered }: ClassView): string {
  const examCodes = new Set(
    pupils.flatMap(({ exams, runningExam }) =>
      [...exams.toReversed(), runningExam].flatMap((exam) => exam?.code ?? []),
    ),
  );
  const progressColumns = (areUntouched: boolean): readonly Column[] =>
    lessons.flatMap(({ title, isUntouched }, index): Column[] =>
      isUntouched === areUntouched ? [[`${title} (%)`, ({ standings }) => progressCell(standings[index])]] : [],
    );
  const columns: readonly Column[] = [
    [t('Pupil'), ({ name }) => name],
    [t('Lessons done'), ({ doneCount }) => doneCount],
    [`${t('Latest exam')} (%)`, ({ exams, runningExam }) => (runningExam ? t('under way') : exams[0]?.percent)],
    // The first try counts, because the solutions are shown after it.
    ...[...examCodes].map(
      (code): Column => [
        `${t('Exam {0}, first try', code)} (%)`,
        ({ exams, runningExam }) =>
          exams.findLast((exam) => exam.code === code)?.percent ??
          (runningExam?.code === code ? t('under way') : undefined),
      ],
    ),
    ...progressColumns(false),
    ...lessons.flatMap(({ title, questions }, index) =>
      questions.map(
        (question, at): Column => [`${title} · ${question.title}`, ({ standings }) => standings[index]?.answers[at]],
      ),
    ),
    ...lessons.flatMap(({ title }, index): Column[] =>
      pupils.some(({ standings }) => standings[index]?.shownSteps)
        ? [[`${title} · ${t('Shown steps')}`, ({ standings }) => standings[index]?.shownSteps]]
        : [],
    ),
    [t('Stopped at'), ({ mainStop }) => mainStop?.place],
    [t('Failing goal'), ({ mainStop }) => mainStop?.failingGoal],
    ...(entered ? [[t('Code {0}', entered.text), ({ codeResult }) => codeResult?.text] satisfies Column] : []),
    ...progressColumns(true),
  ];
  const rows = [
    columns.map(([heading]) => heading),
    ...pupils.map((pupil) => columns.map(([, cellOf]) => cellOf(pupil))),
  ];
  return `\ufeff${rows.map((row) => `${row.map(formatCsvCell).join(',')}\r\n`).join('')}`;
}

/** A percentage, because Excel reads `3/7` as a date. */
function progressCell(standing: StandingView | undefined): Cell {
  if (standing === undefined || standing.state === 'new') return undefined;
  return standing.state === 'skipped' ? t('skipped') : standing.percent;
}

/** Quotes a string. An apostrophe keeps a spreadsheet from running it, or changing it as it would `3-1` and `007`. */
export function formatCsvCell(cell: Cell = ''): string {
  if (typeof cell === 'number' || cell === '') return String(cell);
  const isFormula = /^[\s\p{C}]*[=+\-@＝＋－＠]/u.test(cell);
  const isConverted = /^\d[\d\s.,:/%e+-]*$/i.test(cell) && !/^[1-9]\d{0,10}$/.test(cell);
  return `"${isFormula || isConverted ? "'" : ''}${cell.replaceAll('"', '""')}"`;
}
