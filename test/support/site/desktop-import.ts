/**
 * A program that runs the desktop's *Import…* without a window: `desktop-import.ts EXPORT LESSON...`. The course has
 * only the named lessons. Files go into the home folder. It prints their done steps and the messages as JSON.
 */
import { registerHooks } from 'node:module';
import { homedir } from 'node:os';
import path from 'node:path';
import { lessonsFolder, readLessonAt } from '../../../scripts/lesson/course.ts';
import { root } from '../../../scripts/root.ts';
import { messageOf } from '../../../src/base/index.ts';
import { type Lesson, type LessonProgress, noProgress } from '../../../src/editor/lessons/index.ts';
import { screen, Uri, window } from '../fake-vscode.ts';

const [file = '', ...lessonIds] = process.argv.slice(2);
const fake = { url: new URL('../fake-vscode.ts', import.meta.url).href, shortCircuit: true };
registerHooks({ resolve: (name, context, next) => (name === 'vscode' ? fake : next(name, context)) });
Object.assign(window, { showOpenDialog: async () => [Uri.file(path.resolve(file))] });

// These load `vscode`, so they come after the hook.
const { createPracticeStore } = await import('../../../src/editor/extension/course/library/practice-store.ts');
const { importWork } = await import('../../../src/editor/extension/course/transfer/import-work.ts');
const { answerQuestionsWith } = await import('../../../src/editor/extension/ui/ask.ts');

const lessons = await Promise.all(lessonIds.map((id) => readLessonAt(id, 'en')));
const progress = new Map<string, LessonProgress>();
const library = {
  lessons: async () => lessons,
  folderPathOf: ({ id }: Lesson) => path.join(homedir(), 'lessons', id),
  sourceOf: ({ id }: Lesson) => path.join(lessonsFolder, id),
  allProgress: async () => progress,
  forget: () => undefined,
  progressOf: (id: string) => progress.get(id) ?? noProgress,
  saveProgress: (id: string, value: LessonProgress) => progress.set(id, value),
};
const context = { extensionPath: root, globalStorageUri: Uri.file(homedir()) };
const practiceStore = createPracticeStore({ get: () => undefined, update: async () => undefined } as never);
answerQuestionsWith(({ choices }) => choices[0]);

try {
  await importWork({ context, library, practiceStore } as never);
  const doneSteps = Object.fromEntries([...progress].map(([id, one]) => [id, one.doneSteps]));
  console.log(JSON.stringify({ doneSteps, messages: screen.messages.map((text) => text.replace(homedir(), '~')) }));
} catch (error) {
  console.error(messageOf(error));
  process.exitCode = 1;
}
