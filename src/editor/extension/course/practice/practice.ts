import { createMutex, type Disposable, DisposableStore } from '../../../../base/index.ts';
import type { Clock } from '../../../../platform/index.ts';
import { hasNoOpenStep } from '../../../lessons/index.ts';
import {
  chooseNext,
  type ExamPlan,
  formatCode,
  lessonIdOf,
  makeExercise,
  noRecord,
  parseCode,
  parseExamCode,
  type Recipe,
  recipesOfExam,
  type Wish,
  wishLike,
  withAttempt,
  withOpenedCode,
  withoutAttempt,
} from '../../../practice/index.ts';
import { agrees } from '../../ui/ask.ts';
import { t } from '../../ui/l10n.ts';
import { isExercise } from '../library/exercise-shelf.ts';
import { readSituation } from '../library/practice-situation.ts';
import { confirmExercise } from './confirm-opening.ts';
import { createExerciseCleaner } from './exercise-cleaner.ts';
import { createMockExam, type MockExam, type PracticeTools } from './mock-exam.ts';

/**
 * Opens puzzles and tasks in the lesson panel, notes how they went, and cleans up after them. Each way into an exercise
 * asks before it deletes a begun one or interrupts an exam, and does nothing if the learner declines.
 */
export interface Practice extends Disposable {
  readonly exam: MockExam;
  /** If the learner's lessons cover no such exercise, it offers to include everything. */
  openNew(wish: Wish): Promise<void>;
  /** Opens another one of the latest sort. */
  openNext(): Promise<void>;
  /** Why a code can't be opened, in the user's language. Undefined if it can. */
  checkCode(text: string): Promise<string | undefined>;
  /** Throws what checkCode says. A code opens whatever lessons are done. An exam's asks before its clock starts. */
  openCode(text: string): Promise<void>;
  /** The exercises that the learner has left, and whose throw-away labs are still on the disk. */
  listLeftLabs(): Promise<readonly string[]>;
  /** Deletes those exercises with their labs, unless a window uses them. Ask first. */
  deleteLabs(lessonIds: readonly string[]): Promise<void>;
  /** Deletes all exercises and the record. Close the lesson panel first. */
  reset(): Promise<void>;
}

/** Reads no catalog yet. */
export function createPractice(tools: PracticeTools, clock: Clock): Practice {
  const { library, lessonPanel, chosen, practiceStore: store } = tools;
  const disposables = new DisposableStore();
  const cleaner = createExerciseCleaner(tools, store);
  const exam = disposables.add(createMockExam(tools, cleaner));
  disposables.add(library.onDidChangeProgress((lessonId) => noteAttempt(tools, lessonId, clock.nowMs())));
  // The reload may have cut off the clean-up of the exercise before.
  disposables.add(lessonPanel.onDidRestore((lessonId) => isExercise(lessonId) && void cleaner.sweep()));
  /** A double click must not draw twice. */
  let isDrawing = false;
  /** One question at a time, so that its answer is about the exercise that is then replaced. */
  const mutex = createMutex();

  const open = (recipe: Recipe, wish: Wish): Promise<void> =>
    mutex(async () => {
      const lessonId = lessonIdOf(recipe);
      lessonPanel.requireTrustedWindow(lessonId);
      if (store.get().exam?.tasks.some((task) => task.lessonId === lessonId)) return exam.open(lessonId);
      if (await confirmExercise({ ...tools, cleaner }, lessonId, clock.nowMs())) await replaceLatest(recipe, wish);
    });
  const replaceLatest = async (recipe: Recipe, wish: Wish) => {
    const lessonId = lessonIdOf(recipe);
    await cleaner.whenSettled(lessonId);
    const code = formatCode(recipe);
    const catalog = await library.exercises.catalog();
    const namespace = makeExercise(catalog, recipe, 'en')?.lesson.namespace ?? '';
    const { latest, record } = store.get();
    // The next exercise is one of the same kind, and not another one of that lesson.
    const sequel = wish.kind === 'lesson' ? { wish: wishLike(catalog, recipe), afterLesson: wish.lessonId } : { wish };
    const isResumed = latest?.lessonId === lessonId;
    if (!isResumed)
      store.update({
        latest: { lessonId, code, namespace, ...sequel },
        record: cleaner.hasLab(lessonId) ? record : withoutAttempt(record, code), // with its lab, the attempt goes on
      });
    chosen.chooseLab();
    await lessonPanel.open(lessonId);
    void cleaner.sweep();
  };
  const draw = async (wish: Wish): Promise<void> => {
    const { includesAll } = store.get();
    const recipe = chooseNext(wish, await readSituation(library, store.get(), clock.nowMs()), Math.random);
    if (recipe !== undefined) return open(recipe, wish);
    if (wish.kind === 'review') return tools.showPractice(); // it says when the next one is due
    if (includesAll) throw new Error(t('There is no such exercise.'));
    const isWanted = await agrees({
      message: t('The lessons that you have finished cover no such exercise.'),
      detail: t('You can still practise the topics of all lessons. Each exercise has hints.'),
      yes: t('Include everything'),
    });
    if (!isWanted) return;
    store.update({ includesAll: true });
    return draw(wish);
  };
  const openNew = async (wish: Wish) => {
    if (isDrawing) return;
    isDrawing = true;
    await draw(wish).finally(() => (isDrawing = false));
  };
  const readCode = async (text: string): Promise<Recipe | ExamPlan | string> => {
    const named = parseCode(text) ?? parseExamCode(text);
    if (named === undefined)
      return t('This is not a valid code. A code has 8 letters and digits, an exam’s 12 or more: check each of them.');
    const catalog = await library.exercises.catalog();
    const recipes = 'tasks' in named ? recipesOfExam(named) : [named];
    if (recipes.every((recipe) => makeExercise(catalog, recipe, 'en') !== undefined)) return named;
    return t(
      'This Drydock has no exercise with this code. Check the code: if it is right, a newer Drydock may have made it.',
    );
  };
  return {
    exam,
    openNew,
    openNext: () => openNew(store.get().latest?.wish ?? { kind: 'puzzle', level: 1 }),
    async checkCode(text) {
      const read = await readCode(text);
      return typeof read === 'string' ? read : undefined;
    },
    async openCode(text) {
      const read = await readCode(text);
      if (typeof read === 'string') throw new Error(read);
      if ('tasks' in read) return exam.start(read);
      await open(read, wishLike(await library.exercises.catalog(), read));
      const { latest, record } = store.get();
      if (latest?.code === formatCode(read))
        store.update({ record: withOpenedCode(record, latest.code, clock.nowMs()) });
    },
    listLeftLabs: cleaner.listLeftLabs,
    deleteLabs: cleaner.sweep,
    async reset() {
      store.update({ record: noRecord, exam: undefined, latest: undefined, includesAll: false, pupilName: '' });
      await cleaner.sweep(await cleaner.listLeftLabs());
    },
    dispose: () => disposables.dispose(),
  };
}

/** An exam's tasks are noted at its end. */
function noteAttempt({ library, practiceStore: store }: PracticeTools, lessonId: string, nowMs: number): void {
  const exercise = library.exercises.opened(lessonId);
  if (exercise === undefined) return;
  const { record, exam } = store.get();
  if (exam?.tasks.some((task) => task.lessonId === lessonId)) return;
  const progress = library.progressOf(lessonId);
  const state = {
    hintCount: Math.max(0, ...Object.values(progress.hints)),
    isSolved: hasNoOpenStep(exercise.lesson, progress),
  };
  const next = withAttempt(record, exercise, state, nowMs);
  if (next !== record) store.update({ record: next });
}
