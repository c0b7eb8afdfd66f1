import type * as vscode from 'vscode';
import { createMutex, type Disposable, DisposableStore, messageOf } from '../../../../base/index.ts';
import { realClock } from '../../../../platform/real/index.ts';
import {
  drawExam,
  type Exam,
  type ExamPlan,
  type ExamSize,
  examSizes,
  formatExamCode,
  lessonIdOf,
  makeExercise,
  recipesOfExam,
  withExam,
} from '../../../practice/index.ts';
import type { LessonPanel } from '../panel/lesson-panel.ts';
import type { Workplace } from '../workplace/lesson-workplace.ts';
import { makeRoom } from '../workplace/start-over.ts';
import type { ChosenCluster } from '../../cluster/other-cluster/chosen-cluster.ts';
import { agrees } from '../../ui/ask.ts';
import { t } from '../../ui/l10n.ts';
import type { Reporter } from '../../ui/report-errors.ts';
import { tell } from '../../ui/short-notices.ts';
import { confirmExam } from './confirm-opening.ts';
import { followExamClock } from './exam-clock.ts';
import type { ExerciseCleaner } from './exercise-cleaner.ts';
import { isSolved } from '../library/exercise-view.ts';
import type { PracticeStore } from '../library/practice-store.ts';

/** The parts of the extension that practice uses. */
export interface PracticeTools extends Workplace, Reporter {
  readonly log: vscode.LogOutputChannel;
  readonly chosen: ChosenCluster;
  readonly lessonPanel: LessonPanel;
  readonly practiceStore: PracticeStore;
  /** Opens the course map's page *Practise*, perhaps at the score of the latest exam. */
  showPractice(atScore?: boolean): void;
}

/** The mock exam. Its end is a stored time of day, so its clock also runs while VS Code is closed. */
export interface MockExam extends Disposable {
  /**
   * Says the rules, and asks before the clock starts. With `skipsRules`, it asks only before it deletes work. If an exam
   * runs already, it goes on with that, or throws if the plan is another.
   */
  start(wanted: ExamSize | ExamPlan, options?: { readonly skipsRules: boolean }): Promise<void>;
  /** Opens a task. Default: the first that is not solved. */
  open(lessonId?: string): Promise<void>;
  /** Asks first, if a task is not solved. */
  end(): Promise<void>;
}

/** Goes on with a stored exam, or ends it if its time is over. */
export function createMockExam(tools: PracticeTools, cleaner: ExerciseCleaner): MockExam {
  const { library, lessonPanel, chosen, cluster, log, practiceStore: store } = tools;
  const disposables = new DisposableStore();
  const mutex = createMutex();
  const unsolvedOf = ({ tasks }: Exam) => tasks.filter(({ lessonId }) => !isSolved(library, lessonId));

  const open = async (lessonId?: string) => {
    const { exam } = store.get();
    const task =
      exam?.tasks.find((one) => one.lessonId === (lessonId ?? unsolvedOf(exam)[0]?.lessonId)) ?? exam?.tasks[0];
    if (exam === undefined || task === undefined) return;
    chosen.chooseLab();
    await lessonPanel.open(task.lessonId);
    // The nodes have no room for the pods of twenty tasks.
    for (const { lessonId: id } of exam.tasks) {
      const lesson = id !== task.lessonId && isSolved(library, id) ? await library.find(id) : undefined;
      if (lesson !== undefined && !library.progressOf(id).isCleanedUp)
        makeRoom(tools, lesson).catch((error: unknown) => log.warn(`${id}: ${messageOf(error)}`));
    }
  };
  const finish = async () => {
    const { exam } = store.get();
    if (exam === undefined) return;
    const isShown = exam.tasks.some(({ lessonId }) => lessonId === lessonPanel.lessonId);
    if (isShown) await lessonPanel.close();
    await noteResult(tools, exam);
    tools.showPractice(true);
    if (cluster.state !== 'stopped') void cleaner.sweep(); // otherwise the next exercise does it
  };
  const begin = async (wanted: ExamSize | ExamPlan) => {
    await cluster.start(); // not on the learner's time
    const { tasks, minutes } = await composeExam(tools, wanted);
    const stored = await library.exercises.stored();
    store.update({ latest: undefined });
    // A code brings the same tasks again, and earlier work on them must not count.
    if (tasks.some(({ lessonId }) => stored.includes(lessonId))) {
      if (stored.includes(lessonPanel.lessonId ?? '')) await lessonPanel.close();
      await cleaner.sweep(taskIdsOf(wanted));
      const left = await library.exercises.stored();
      if (tasks.some(({ lessonId }) => left.includes(lessonId)))
        throw new Error(t('Earlier work on a task of this exam is not cleaned up yet. Try again in a moment.'));
    }
    const startedAtMs = Date.now();
    store.update({ exam: { code: codeOf(wanted), startedAtMs, endsAtMs: startedAtMs + minutes * 60_000, tasks } });
  };
  disposables.add(followExamClock(store, realClock, () => void tools.report(() => mutex(finish))));
  return {
    start: (wanted, { skipsRules } = { skipsRules: false }) =>
      mutex(async () => {
        lessonPanel.requireTrustedWindow();
        const { exam } = store.get();
        if (exam === undefined) {
          const planned = { ...sizeOf(wanted), taskIds: taskIdsOf(wanted), skipsRules };
          if (!(await confirmExam({ ...tools, cleaner }, planned))) return;
          await begin(wanted);
        } else if (typeof wanted !== 'string' && exam.code !== codeOf(wanted))
          throw new Error(t('Another exam is running. End it first.'));
        await open();
        void cleaner.sweep();
      }),
    open: (lessonId) => mutex(() => open(lessonId)),
    async end() {
      const { exam } = store.get();
      if (exam === undefined) return tell(t('No mock exam is running.'));
      const { length } = unsolvedOf(exam);
      const question = { message: t('End the mock exam?'), detail: t('Tasks that are not solved: {0}', length) };
      if (length === 0 || (await agrees({ ...question, yes: t('End the exam') }))) await mutex(finish);
    },
    dispose: () => disposables.dispose(),
  };
}

const codeOf = (wanted: ExamSize | ExamPlan): string | undefined =>
  typeof wanted === 'string' ? undefined : formatExamCode(wanted);
/** A drawn exam has none yet. */
const taskIdsOf = (wanted: ExamSize | ExamPlan): readonly string[] =>
  typeof wanted === 'string' ? [] : recipesOfExam(wanted).map(lessonIdOf);
const sizeOf = (wanted: ExamSize | ExamPlan): { readonly taskCount: number; readonly minutes: number } =>
  typeof wanted === 'string' ? examSizes[wanted] : { taskCount: wanted.tasks.length, minutes: wanted.minutes };

async function composeExam(
  { library }: PracticeTools,
  wanted: ExamSize | ExamPlan,
): Promise<Pick<Exam, 'tasks'> & { readonly minutes: number }> {
  const catalog = await library.exercises.catalog();
  const { taskCount, minutes } = sizeOf(wanted);
  const drawn =
    typeof wanted === 'string'
      ? drawExam(catalog.tasks, taskCount, Math.random, examSizes[wanted].curriculum)
      : recipesOfExam(wanted).map((recipe) => ({
          recipe,
          domain: catalog.tasks.find(({ number }) => number === recipe.task)?.domain ?? '',
        }));
  const tasks = drawn.map(({ recipe, domain }) => ({
    lessonId: lessonIdOf(recipe),
    domain,
    namespace: makeExercise(catalog, recipe, 'en')?.lesson.namespace ?? '',
  }));
  if (tasks.length === 0) throw new Error(t('There is no such exercise.'));
  return { tasks, minutes };
}

async function noteResult({ library, practiceStore: store }: PracticeTools, exam: Exam): Promise<void> {
  const exercises = await Promise.all(exam.tasks.map(({ lessonId }) => library.exercises.open(lessonId)));
  const tasks = exam.tasks.map(({ lessonId, domain }, index) => ({
    code: exercises[index]?.code ?? '',
    domain,
    isSolved: isSolved(library, lessonId),
  }));
  const failed = exercises
    .flatMap((exercise) => exercise ?? [])
    .filter(({ lesson: { id } }) => !isSolved(library, id) && library.progressOf(id).sceneId !== undefined);
  const result = { code: exam.code, startedAtMs: exam.startedAtMs, tasks };
  store.update({ exam: undefined, record: withExam(store.get().record, result, failed, Date.now()) });
}
