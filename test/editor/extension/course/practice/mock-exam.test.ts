// @module-tag mocks-vscode
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import type * as vscode from 'vscode';
import { readPracticeCatalog } from '../../../../../scripts/lesson/course.ts';
import { Emitter } from '../../../../../src/base/index.ts';
import type { PracticeTools } from '../../../../../src/editor/extension/course/practice/mock-exam.ts';
import { createPractice, type Practice } from '../../../../../src/editor/extension/course/practice/practice.ts';
import { createPracticeStore } from '../../../../../src/editor/extension/course/library/practice-store.ts';
import { answerQuestionsWith } from '../../../../../src/editor/extension/ui/ask.ts';
import { type LessonProgress, noProgress } from '../../../../../src/editor/lessons/index.ts';
import {
  formatCode,
  formatExamCode,
  lessonIdOf,
  makeExercise,
  recipeOfLesson,
  taskInExam,
} from '../../../../../src/editor/practice/index.ts';
import { realClock } from '../../../../../src/platform/real/index.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

vi.mock('vscode', () => import('../../../../support/fake-vscode.ts'));
vi.mock('../../../../../src/editor/extension/course/workplace/lesson-workplace.ts', () => ({}));
vi.mock('../../../../../src/editor/extension/course/workplace/start-over.ts', () => ({}));

const catalog = await readPracticeCatalog();
const examCode = formatExamCode({ tasks: [1, 64], minutes: 45, seed: 7 });
const taskCode = formatCode(taskInExam(1, 7));
const otherCode = formatCode(taskInExam(2, 7));

function startPractice() {
  const [stored, progress] = [new Map<string, unknown>(), new Map<string, LessonProgress>()];
  const store = createPracticeStore({
    get: stored.get.bind(stored),
    update: stored.set.bind(stored),
  } as unknown as vscode.Memento);
  const labs = temporaryFolder();
  const files = temporaryFolder();
  const folderOf = (id: string) => path.join(labs, id);
  const user = { agrees: true, trusts: true, asked: [] as (string | undefined)[] };
  answerQuestionsWith(({ detail, choices }) => {
    user.asked.push(detail);
    return user.agrees ? choices[0] : undefined;
  });
  const restored = new Emitter<string>();
  const practice = createPractice(
    {
      practiceStore: store,
      library: {
        exercises: {
          catalog: async () => catalog,
          stored: async () => [...progress.keys()],
          open: async (id: string) => makeExercise(catalog, recipeOfLesson(id) ?? expect.fail(id), 'en'),
        },
        find: async () => undefined,
        course: async () => ({ variants: [] }),
        lessons: async () => [],
        sourceOf: () => path.join(labs, 'source'),
        folderPathOf: () => files,
        progressOf: (id: string) => progress.get(id) ?? noProgress,
        discardExercise: async (id: string) =>
          progress.delete(id) && rmSync(folderOf(id), { recursive: true, force: true }),
        onDidChangeProgress: () => ({ dispose() {} }),
      },
      lessonPanel: {
        open: async (id: string) => progress.set(id, progress.get(id) ?? noProgress),
        onDidRestore: restored.event,
        requireTrustedWindow() {
          if (!user.trusts) throw new Error('Restricted Mode');
        },
      },
      cluster: { async start() {}, folderOf },
      chosen: { chooseLab() {} },
      log: { warn() {} },
      showPractice() {},
    } as unknown as PracticeTools,
    realClock,
  );
  onTestFinished(() => practice.dispose());
  const work = (done: Partial<LessonProgress>) =>
    progress.set(store.get().latest?.lessonId ?? '', { ...noProgress, ...done });
  const solve = () => work({ doneSteps: ['solve'], hints: { solve: 1 } });
  /** Opens a task, gives it a lab, and leaves it for another one. Resolves with its id. */
  const leaveLab = async () => {
    await practice.openCode(taskCode);
    const id = store.get().latest?.lessonId ?? '';
    mkdirSync(folderOf(id));
    solve();
    await practice.openCode(formatCode(taskInExam(2, 7)));
    return id;
  };
  return { practice, store, user, progress, files, folderOf, work, solve, leaveLab, restored };
}

const waysIn: Readonly<Record<string, (practice: Practice) => Promise<void>>> = {
  'a code': (practice) => practice.openCode(otherCode),
  'a new puzzle': (practice) => practice.openNew({ kind: 'puzzle', level: 1 }),
  'a new task': (practice) => practice.openNew({ kind: 'task' }),
  'the next one': (practice) => practice.openNext(),
};
const examsIn: typeof waysIn = {
  'an exam': (practice) => practice.exam.start('short'),
  'an exam of a program': (practice) => practice.exam.start('short', { skipsRules: true }),
  'the code of an exam': (practice) => practice.openCode(examCode),
};

it.each(Object.entries({ ...waysIn, ...examsIn }))('changes nothing for %s in Restricted Mode', async (_, open) => {
  const { practice, store, user, progress } = startPractice();
  store.update({ includesAll: true });
  await practice.openCode(taskCode);
  const before = store.get();
  user.trusts = false;
  await expect(open(practice)).rejects.toThrow('Restricted Mode');
  expect([store.get(), progress.size, user.asked]).toEqual([before, 1, []]);
});

it.each(Object.entries({ ...waysIn, ...examsIn }))('asks before %s deletes a begun task', async (_, open) => {
  const { practice, store, user, progress, work } = startPractice();
  store.update({ includesAll: true });
  await practice.openCode(taskCode);
  work({ commands: ['kubectl get pods'] });
  const before = store.get();
  user.agrees = false;
  await open(practice);
  expect(user.asked).toEqual([expect.stringContaining(`“${catalog.tasks[0]?.title.en}”`)]);
  expect([store.get(), progress.size]).toEqual([before, 1]);
  user.agrees = true;
  await open(practice);
  expect(store.get().latest?.code).not.toBe(taskCode);
});

it.each(Object.entries(waysIn))('asks before %s interrupts an exam, whose clock runs on', async (_, open) => {
  const { practice, store, user } = startPractice();
  store.update({ includesAll: true });
  await practice.openCode(examCode);
  const { exam } = store.get();
  Object.assign(user, { agrees: false, asked: [] });
  await open(practice);
  expect([user.asked, store.get().latest]).toEqual([[expect.stringContaining('45 min')], undefined]);
  user.agrees = true;
  await open(practice);
  expect(store.get()).toMatchObject({ exam, latest: {} });
});

it.each<Partial<LessonProgress> | 'a file'>([
  { hints: { solve: 1 } },
  { terminalLines: [{ line: 'docker build .', isAwaited: false }] },
  { texts: { 'solve/answer': 'node-2' } },
  { note: 'mine' },
  'a file',
])('takes %j for the beginning of a task', async (done) => {
  const { practice, user, files, work } = startPractice();
  await practice.openCode(taskCode);
  if (done === 'a file') writeFileSync(path.join(files, 'task.yaml'), 'kind: Pod');
  else work(done);
  await practice.openCode(otherCode);
  expect(user.asked).toHaveLength(1);
});

it('asks nothing if no work is lost, so that a program can open one exercise after another', async () => {
  const { practice, store, user, folderOf, work, solve } = startPractice();
  await practice.openCode(otherCode);
  await practice.openCode(taskCode); // the other one was only read
  work({ hints: { solve: 1 } });
  await practice.openCode(taskCode);
  mkdirSync(folderOf(lessonIdOf(taskInExam(1, 7))));
  await practice.openCode(otherCode); // an exercise with a lab stays
  solve();
  await practice.exam.start('short', { skipsRules: true });
  expect([user.asked, store.get().exam?.tasks.length]).toEqual([[], 5]);
});

it('goes to a task of the running exam by its code', async () => {
  const { practice, store, user } = startPractice();
  await practice.openCode(examCode);
  await practice.openCode(taskCode);
  expect([user.asked.length, store.get().latest]).toEqual([1, undefined]);
});

it('says the rules before the clock starts', async () => {
  const { practice, store, user } = startPractice();
  user.agrees = false;
  await practice.exam.start('short');
  await practice.openCode(examCode);
  const rules = expect.stringMatching(/cannot be paused.*no hints.*66%/s);
  expect([user.asked, store.get().exam]).toEqual([[rules, rules], undefined]);
});

it('starts the exam of a code afresh, even if one of its tasks was solved just before', async () => {
  const { practice, store, user, solve } = startPractice();
  await practice.openCode(taskCode);
  solve();
  await practice.openCode(examCode.toLowerCase());
  const { startedAtMs, endsAtMs } = store.get().exam ?? expect.fail();
  expect([user.asked, endsAtMs - startedAtMs]).toEqual([
    [expect.stringContaining('2 tasks in 45 minutes')],
    45 * 60_000,
  ]);
  await practice.exam.end();
  expect(store.get().record.exams).toMatchObject([
    { code: examCode, tasks: [{ isSolved: false }, { isSolved: false }] },
  ]);
});

it('refuses an exam with a task of a later release, and one while another runs', async () => {
  const { practice } = startPractice();
  await expect(practice.openCode(formatExamCode({ tasks: [1, 255], minutes: 9, seed: 0 }))).rejects.toThrow('newer');
  await practice.exam.start('short');
  await expect(practice.openCode(examCode)).rejects.toThrow('Another exam is running');
});

it('does not start while earlier work on one of its tasks can’t be deleted', async () => {
  const { practice, store, progress, solve } = startPractice();
  await practice.openCode(taskCode);
  solve();
  vi.spyOn(progress, 'delete').mockImplementationOnce(() => {
    throw new Error('busy');
  });
  await expect(practice.openCode(examCode)).rejects.toThrow('not cleaned up');
  expect(store.get().exam).toBeUndefined();
  await practice.openCode(examCode);
  expect(store.get().exam?.code).toBe(examCode);
});

it('keeps the lab of an exercise through other exercises and exams, until the learner deletes it', async () => {
  const { practice, progress, leaveLab } = startPractice();
  const id = await leaveLab();
  await practice.exam.start('short');
  await practice.exam.end();
  await expect.poll(() => [...progress.keys()]).toEqual([id]);
  expect(await practice.listLeftLabs()).toEqual([id]);
  await practice.deleteLabs([id]);
  expect(progress.size).toBe(0);
});

it('resumes the clean-up that a reload has cut off, and keeps an exercise with a lab', async () => {
  const { practice, store, progress, leaveLab, restored } = startPractice();
  const withLab = await leaveLab();
  await practice.deleteLabs([]);
  const latest = store.get().latest?.lessonId ?? '';
  progress.set(lessonIdOf(taskInExam(3, 7)), noProgress);
  restored.fire(latest);
  await expect.poll(() => [...progress.keys()]).toEqual([withLab, latest]);
});

it('says that an exam deletes the earlier labs of its tasks, and that starting over deletes all', async () => {
  const { practice, user, progress, leaveLab } = startPractice();
  const id = await leaveLab();
  await practice.openCode(examCode);
  expect(user.asked).toEqual([expect.stringContaining('deletes their throw-away labs')]);
  await practice.exam.open(id);
  expect(progress.get(id)).toEqual(noProgress);
  await practice.exam.end();
  await expect.poll(() => progress.size).toBe(0);
  await leaveLab();
  await practice.reset();
  expect(progress.size).toBe(0);
});
