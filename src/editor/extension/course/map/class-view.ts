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
} from '../../../practice/index.ts';
import type { ClassLesson, ClassView, PupilView, StandingView } from '../../../protocol/index.ts';
import { plain } from '../../../book/index.ts';
import { currentLanguage, t } from '../../ui/l10n.ts';
import { sayTime } from '../practice/practice-view.ts';

/** A pupil, with the name from the file. */
export type NamedPupil = Pupil & { readonly name: string };

interface Sources {
  readonly course: Course;
  readonly lessons: readonly Lesson[];
  readonly catalog: Catalog;
}

const commonStopsMax = 5;

/** Converts the exports of a class for its page and its CSV. */
export function toClassView(
  pupils: readonly NamedPupil[],
  { course, lessons, catalog }: Sources,
): Omit<ClassView, 'folder' | 'skipped'> {
  const listed = listedIn(course, lessons);
  const columns = listed.map((lesson) => {
    const answered = new Set(
      pupils.flatMap(({ standings }) => standings.get(lesson.id)?.answers ?? []).map(({ step }) => step),
    );
    return { lesson, asked: lessons.flatMap(({ steps }) => steps.filter((step) => answered.has(step))) };
  });
  return {
    lessons: columns.map(({ lesson, asked }) => toClassLesson(lesson, asked, listed, course)),
    commonStops: commonStopsOf(pupils),
    pupils: pupils.map((pupil) => ({
      name: pupil.name,
      doneCount: [...pupil.standings.values()].filter(({ state }) => state === 'done').length,
      standings: columns.map(({ lesson, asked }) => toStandingView(pupil.standings.get(lesson.id), asked)),
      stops: [
        ...[...pupil.standings.values()].flatMap(({ lesson, stop }) =>
          stop ? withHints(sayStop(lesson, stop), stop.hintCount) : [],
        ),
        ...pupil.unknownLessons.map((id) => t('{0} (a lesson that is not here)', id)),
      ],
      ...describePractice(pupil, catalog),
    })),
  };
}

/** Each pupil saw other values in place of the placeholders. */
const forEveryone = (markdown: string): string => plain(markdown).replace(/\{\{[\w.-]+\}\}/g, '…');
const withHints = (text: string, count: number): string => (count === 0 ? text : `${text} · ${t('hints: {0}', count)}`);
const sayStop = (lesson: Lesson, { number, title }: NonNullable<Standing['stop']>): string =>
  isBrokenCluster(lesson) ? lesson.title : t('{0}, step {1} · {2}', lesson.title, number, forEveryone(title));

const toClassLesson = (
  lesson: Lesson,
  asked: readonly LessonStep[],
  listed: readonly Lesson[],
  { path }: Course,
): ClassLesson => ({
  title: lesson.title,
  shortTitle: shortTitleOf(lesson, listed),
  startsPart: path.some(({ lessons }) => lessons[0] === lesson.id),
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
    answers: asked.map((step) => answers.find((answer) => answer.step === step)?.text ?? ''),
  };
}

/** An id or a code that the catalog lacks stands for itself. */
function describePractice(
  { record }: Pupil,
  { faults, tasks }: Catalog,
): Pick<PupilView, 'skills' | 'codes' | 'exams'> {
  const { language } = currentLanguage();
  const titles = new Map([
    ...faults.map(({ id, title }) => [skillId('puzzle', id), title[language]] as const),
    ...tasks.map((task) => [skillId(kindOfTask(task), task.id), task.title[language]] as const),
  ]);
  const titlesOf = (code: string) => {
    const recipe = parseCode(code);
    if (recipe === undefined) return [];
    const entries =
      'task' in recipe
        ? tasks.filter(({ number }) => number === recipe.task)
        : faults.filter(({ number }) => recipe.faults.includes(number));
    return entries.map(({ title }) => title[language]);
  };
  const sayOutcome = ({ code, isSolved }: Omit<ExamResult['tasks'][number], 'domain'>) =>
    [...titlesOf(code), code, isSolved ? t('solved') : t('not solved')].join(' · ');
  return {
    skills: record.skills
      .filter(({ dueAtMs }) => dueAtMs !== undefined)
      .sort((a, b) => b.helpCount - a.helpCount)
      .map(({ id, helpCount }) => `${titles.get(id) ?? id} ×${helpCount}`),
    codes: record.attempts.toReversed().map((attempt) => withHints(sayOutcome(attempt), attempt.hintCount)),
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
