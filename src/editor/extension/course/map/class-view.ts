import { type Course, isBrokenCluster, type Lesson, type LessonStep, listedIn } from '../../../lessons/index.ts';
import {
  type Catalog,
  type ExamResult,
  parseCode,
  type Pupil,
  kindOfTask,
  scoreOf,
  skillId,
  type Standing,
  type Stop,
} from '../../../practice/index.ts';
import type { ClassLesson, ClassView, PupilView, StandingView } from '../../../protocol/index.ts';
import { plain } from '../../../book/index.ts';
import { currentLanguage, t } from '../../ui/l10n.ts';
import { sayTime } from '../practice/practice-view.ts';
import { parseClassCode, titlesOfRecipe, withHints } from './class-code.ts';

/** A pupil, with the name from the file. */
export type NamedPupil = Pupil & { readonly name: string };

interface Sources {
  readonly course: Course;
  readonly lessons: readonly Lesson[];
  readonly catalog: Catalog;
}

const commonStopsMax = 5;

/** Converts the exports of a class for its page and its CSV. With a valid code, each pupil has a result for it. */
export function toClassView(
  pupils: readonly NamedPupil[],
  { course, lessons, catalog }: Sources,
  typedCode = '',
): Omit<ClassView, 'folder' | 'skipped'> {
  const code = parseClassCode(typedCode, catalog);
  const listed = listedIn(course, lessons);
  const columns = listed.map((lesson) => {
    const answered = new Set(
      pupils.flatMap(({ standings }) => standings.get(lesson.id)?.answers ?? []).map(({ step }) => step),
    );
    return { lesson, asked: lessons.flatMap(({ steps }) => steps.filter((step) => answered.has(step))) };
  });
  return {
    code: code && { text: code.text, titles: code.titles },
    lessons: columns.map(({ lesson, asked }) => ({
      ...toClassLesson(lesson, asked, listed, course),
      isUntouched: asked.length === 0 && pupils.every(({ standings }) => standings.get(lesson.id)?.state === 'new'),
    })),
    commonStops: commonStopsOf(pupils),
    pupils: pupils.map((pupil) => ({
      name: pupil.name,
      doneCount: [...pupil.standings.values()].filter(({ state }) => state === 'done').length,
      standings: columns.map(({ lesson, asked }) => toStandingView(pupil.standings.get(lesson.id), asked)),
      stops: [
        ...[...pupil.standings.values()].flatMap(({ lesson, stop }) =>
          stop ? withGoal(withHints(sayStop(lesson, stop), stop.hintCount), stop) : [],
        ),
        ...pupil.unknownLessons.map((id) => t('{0} (a lesson that is not here)', id)),
      ],
      mainStop: mainStopOf(pupil, listed),
      codeResult: code?.resultOf(pupil),
      runningExam: pupil.runningExam && { code: pupil.runningExam.code, time: sayTime(pupil.runningExam.startedAtMs) },
      ...describePractice(pupil, catalog),
    })),
  };
}

/** Each pupil saw other values in place of the placeholders. */
const forEveryone = (markdown: string): string => plain(markdown).replace(/\{\{[\w.-]+\}\}/g, '…');
const withGoal = (text: string, { failingGoal }: Stop): string =>
  failingGoal === undefined ? text : `${text} · ${t('Failing goal')}: ${forEveryone(failingGoal)}`;
const sayStop = (lesson: Lesson, { number, title }: Stop): string =>
  isBrokenCluster(lesson) ? lesson.title : t('{0}, step {1} · {2}', lesson.title, number, forEveryone(title));

function mainStopOf({ standings }: Pupil, listed: readonly Lesson[]): PupilView['mainStop'] {
  const stops = listed.flatMap((lesson) => {
    const stop = standings.get(lesson.id)?.stop;
    return stop === undefined ? [] : { lesson, ...stop };
  });
  const main =
    stops.findLast(({ hintCount }) => hintCount > 0) ??
    stops.findLast(({ failingGoal }) => failingGoal) ??
    stops.at(-1);
  if (main === undefined) return undefined;
  return {
    place: sayStop({ ...main.lesson, title: shortTitleOf(main.lesson, listed) }, main),
    failingGoal: main.failingGoal && forEveryone(main.failingGoal),
  };
}

const toClassLesson = (
  lesson: Lesson,
  asked: readonly LessonStep[],
  listed: readonly Lesson[],
  { path }: Course,
): Omit<ClassLesson, 'isUntouched'> => ({
  title: lesson.title,
  shortTitle: shortTitleOf(lesson, listed),
  part: path.findIndex(({ lessons }) => lessons.includes(lesson.id)),
  questions: asked.map(({ title, body }) => ({ title: forEveryone(title), text: forEveryone(body) })),
});

/** The topic before the colon. In a series, such as the broken clusters, the words after it. */
function shortTitleOf({ title }: Lesson, listed: readonly Lesson[]): string {
  const [topic = title, rest = title] = title.split(': ');
  return listed.filter((other) => other.title.startsWith(`${topic}: `)).length > 2 ? rest : topic;
}

function toStandingView(standing: Standing | undefined, asked: readonly LessonStep[]): StandingView {
  const { state = 'new', percent = 0, stop, answers = [], shownSteps = [] } = standing ?? {};
  const ownState = state === 'done' && shownSteps.length > 0 ? 'shown' : state;
  return {
    state: stop !== undefined && stop.hintCount > 0 ? 'stuck' : ownState,
    shownSteps: shownSteps.join(', ') || undefined,
    percent,
    stop: stop && withHints(t('step {0} · {1}', stop.number, forEveryone(stop.title)), stop.hintCount),
    failingGoal: stop?.failingGoal && forEveryone(stop.failingGoal),
    answers: asked.map((step) => answers.find((answer) => answer.step === step)?.text ?? ''),
  };
}

/** An id or a code that the catalog lacks stands for itself. */
function describePractice({ record }: Pupil, catalog: Catalog): Pick<PupilView, 'skills' | 'codes' | 'exams'> {
  const { faults, tasks } = catalog;
  const { language } = currentLanguage();
  const titles = new Map([
    ...faults.map(({ id, title }) => [skillId('puzzle', id), title[language]] as const),
    ...tasks.map((task) => [skillId(kindOfTask(task), task.id), task.title[language]] as const),
  ]);
  const titlesOf = (code: string) => {
    const recipe = parseCode(code);
    return recipe === undefined ? [] : titlesOfRecipe(recipe, catalog);
  };
  const sayOutcome = ({ code, isSolved }: Omit<ExamResult['tasks'][number], 'domain'>) =>
    [...titlesOf(code), code, isSolved ? t('solved') : t('not solved')].join(' · ');
  return {
    skills: record.skills
      .filter(({ dueAtMs }) => dueAtMs !== undefined)
      .sort((a, b) => b.helpCount - a.helpCount)
      .map(({ id, helpCount }) => `${titles.get(id) ?? id} ×${helpCount}`),
    codes: record.attempts
      .toReversed()
      .map((attempt) => record.openedByCode?.find(({ code, isSolved }) => isSolved && code === attempt.code) ?? attempt)
      .map((attempt) => withHints(sayOutcome(attempt), attempt.hintCount)),
    exams: record.exams.toReversed().map((exam) => ({
      code: exam.code,
      percent: scoreOf(exam).percent,
      time: sayTime(exam.startedAtMs),
      tasks: exam.tasks.map(sayOutcome),
    })),
  };
}

/** The steps at which several pupils have stopped. */
function commonStopsOf(pupils: readonly NamedPupil[]): ClassView['commonStops'] {
  const names = new Map<string, readonly string[]>();
  for (const { name, standings } of pupils)
    for (const place of [...standings.values()].flatMap(({ lesson, stop }) => (stop ? sayStop(lesson, stop) : [])))
      names.set(place, [...(names.get(place) ?? []), name]);
  return [...names]
    .map(([place, all]) => ({ place, names: all }))
    .filter((stop) => stop.names.length > 1)
    .sort((a, b) => b.names.length - a.names.length)
    .slice(0, commonStopsMax);
}
