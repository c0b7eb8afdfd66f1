// @module-tag mocks-vscode
import { mkdirSync, rmSync } from 'node:fs';
import path from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import type * as vscode from 'vscode';
import { readPracticeCatalog } from '../../../../../scripts/lesson/course.ts';
import type { PracticeTools } from '../../../../../src/editor/extension/course/practice/mock-exam.ts';
import { createPractice } from '../../../../../src/editor/extension/course/practice/practice.ts';
import { createPracticeStore } from '../../../../../src/editor/extension/course/library/practice-store.ts';
import { answerQuestionsWith } from '../../../../../src/editor/extension/ui/ask.ts';
import { type LessonProgress, noProgress } from '../../../../../src/editor/lessons/index.ts';
import {
  formatCode,
  formatExamCode,
  makeExercise,
  recipeOfLesson,
  taskInExam,
} from '../../../../../src/editor/practice/index.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

vi.mock('vscode', () => import('../../../../support/fake-vscode.ts'));
vi.mock('../../../../../src/editor/extension/course/workplace/lesson-workplace.ts', () => ({}));
vi.mock('../../../../../src/editor/extension/course/workplace/start-over.ts', () => ({}));

const catalog = await readPracticeCatalog();
const examCode = formatExamCode({ tasks: [1, 64], minutes: 45, seed: 7 });
const taskCode = formatCode(taskInExam(1, 7));

function startPractice() {
  const [stored, progress] = [new Map<string, unknown>(), new Map<string, LessonProgress>()];
  const store = createPracticeStore({
    get: stored.get.bind(stored),
    update: stored.set.bind(stored),
  } as unknown as vscode.Memento);
  const labs = temporaryFolder();
  const folderOf = (id: string) => path.join(labs, id);
  const user = { agrees: true, asked: [] as (string | undefined)[] };
  answerQuestionsWith(({ detail, choices }) => {
    user.asked.push(detail);
    return user.agrees ? choices[0] : undefined;
  });
  const practice = createPractice({
    practiceStore: store,
    library: {
      exercises: {
        catalog: async () => catalog,
        stored: async () => [...progress.keys()],
        open: async (id: string) => makeExercise(catalog, recipeOfLesson(id) ?? expect.fail(id), 'en'),
      },
      find: async () => undefined,
      progressOf: (id: string) => progress.get(id) ?? noProgress,
      discardExercise: async (id: string) =>
        progress.delete(id) && rmSync(folderOf(id), { recursive: true, force: true }),
      onDidChangeProgress: () => ({ dispose() {} }),
    },
    lessonPanel: { open: async (id: string) => progress.set(id, progress.get(id) ?? noProgress) },
    cluster: { async start() {}, folderOf },
    chosen: { chooseLab() {} },
    log: { warn() {} },
    showPractice() {},
  } as unknown as PracticeTools);
  onTestFinished(() => practice.dispose());
  const solve = () => progress.set(store.get().latest?.lessonId ?? '', { ...noProgress, doneSteps: ['solve'] });
  /** Opens a task, gives it a lab, and leaves it for another one. Resolves with its id. */
  const leaveLab = async () => {
    await practice.openCode(taskCode);
    const id = store.get().latest?.lessonId ?? '';
    mkdirSync(folderOf(id));
    solve();
    await practice.openCode(formatCode(taskInExam(2, 7)));
    return id;
  };
  return { practice, store, user, progress, solve, leaveLab };
}

it('asks before an exam deletes a half-done task, and keeps it if the learner declines', async () => {
  const { practice, store, user, progress } = startPractice();
  await practice.openCode(taskCode);
  user.agrees = false;
  await practice.exam.start('short');
  expect(user.asked).toEqual([expect.stringContaining(`“${catalog.tasks[0]?.title.en}”`)]);
  expect([store.get().exam, store.get().latest?.code, progress.size]).toEqual([undefined, taskCode, 1]);
  user.agrees = true;
  await practice.exam.start('short');
  expect([store.get().exam?.tasks.length, store.get().latest]).toEqual([5, undefined]);
});

it('does not ask about a solved task', async () => {
  const { practice, user, solve } = startPractice();
  await practice.openCode(taskCode);
  solve();
  await practice.exam.start('short');
  expect(user.asked).toEqual([]);
});

it('starts the exam of a code afresh, even if one of its tasks was solved just before', async () => {
  const { practice, store, user, solve } = startPractice();
  await practice.openCode(taskCode);
  solve();
  await practice.openCode(examCode.toLowerCase());
  const { startedAtMs, endsAtMs } = store.get().exam ?? expect.fail();
  expect([user.asked, endsAtMs - startedAtMs]).toEqual([['2 tasks in 45 minutes'], 45 * 60_000]);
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
