import type * as vscode from 'vscode';
import { createTurns, type Disposable, DisposableStore, messageOf } from '../../../base/index.ts';
import { realClock } from '../../../platform/real/index.ts';
import {
  drawExam,
  type Exam,
  type ExamSize,
  examSizes,
  lessonIdOf,
  makeExercise,
  withExam,
} from '../../practice/index.ts';
import type { LessonPanel } from '../lessons/lesson-panel.ts';
import type { Workplace } from '../lessons/lesson-workplace.ts';
import { makeRoom } from '../lessons/start-over.ts';
import type { ChosenCluster } from '../other-cluster/chosen-cluster.ts';
import { agrees } from '../ui/ask.ts';
import { t } from '../ui/l10n.ts';
import type { Reporter } from '../ui/report-errors.ts';
import { tell } from '../ui/short-notices.ts';
import { followExamClock } from './exam-clock.ts';
import type { ExerciseCleaner } from './exercise-cleaner.ts';
import { isSolved } from './exercise-view.ts';
import type { PracticeStore } from './practice-store.ts';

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
  /** If one runs already, it goes on with that. */
  start(size: ExamSize): Promise<void>;
  /** Opens a task. Default: the first that is not solved. */
  open(lessonId?: string): Promise<void>;
  /** Asks first, if a task is not solved. */
  end(): Promise<void>;
}

/** Goes on with a stored exam, or ends it if its time is over. */
export function createMockExam(tools: PracticeTools, cleaner: ExerciseCleaner): MockExam {
  const { library, lessonPanel, chosen, cluster, log, practiceStore: store } = tools;
  const disposables = new DisposableStore();
  const mutex = createTurns();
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
    if (cluster.session !== undefined) void cleaner.sweep(); // otherwise the next exercise does it
  };
  disposables.add(followExamClock(store, realClock, () => void tools.report(() => mutex(finish))));
  return {
    start: (size) =>
      mutex(async () => {
        if (store.get().exam === undefined) {
          await cluster.start(); // not on the learner's time
          store.update({ exam: await newExam(tools, size), latest: undefined });
        }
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

async function newExam({ library }: PracticeTools, size: ExamSize): Promise<Exam> {
  const catalog = await library.exercises.catalog();
  const { taskCount, minutes } = examSizes[size];
  const tasks = drawExam(catalog.tasks, taskCount, Math.random).map(({ recipe, domain }) => ({
    lessonId: lessonIdOf(recipe),
    domain,
    namespace: makeExercise(catalog, recipe, 'en')?.lesson.namespace ?? '',
  }));
  if (tasks.length === 0) throw new Error(t('There is no such exercise.'));
  const startedAtMs = Date.now();
  return { startedAtMs, endsAtMs: startedAtMs + minutes * 60_000, tasks };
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
  const result = { startedAtMs: exam.startedAtMs, tasks };
  store.update({ exam: undefined, record: withExam(store.get().record, result, failed, Date.now()) });
}
