// @module-tag rest
// @module-tag mocks-vscode
import path from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { lessonsFolder, readLessonAt } from '../../../../../scripts/lesson/course.ts';
import { clearLesson } from '../../../../../src/editor/extension/course/workplace/lesson-labs.ts';
import { Emitter } from '../../../../../src/base/index.ts';
import type { CommandEvent } from '../../../../../src/editor/extension/views/terminal/terminal-tab.ts';
import { ReplayControl } from '../../../../../src/editor/extension/course/replay/replay-control.ts';
import {
  lockForReplay,
  removeReplayMarker,
  writeReplayMarker,
} from '../../../../../src/editor/extension/course/workplace/replay-marker.ts';
import { answerQuestionsWith } from '../../../../../src/editor/extension/ui/ask.ts';
import { type Lesson, noProgress } from '../../../../../src/editor/lessons/index.ts';
import { realSockets } from '../../../../../src/platform/real/index.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

vi.mock('vscode', () => ({
  l10n: { t: (text: string) => text },
  Uri: { file: String },
  window: { state: { focused: true } },
  workspace: { isTrusted: true, textDocuments: [] },
}));

const firstApp: Lesson = { ...(await readLessonAt('first-app', 'en')), ownLab: true };
const target = { stepId: 'typo', isShown: false };

/** A window whose lesson was begun in the user's lab. `deletes` stands for all that deletes in any lab. */
function openWindow(lesson = firstApp) {
  const home = temporaryFolder();
  const dataDir = path.join(home, 'lab');
  const deletes = vi.fn();
  const commands = new Emitter<CommandEvent>();
  const tools = {
    cluster: { folderOf: () => dataDir, remove: deletes, own: { start: deletes } },
    terminal: { endPrograms() {}, onCommand: commands.event },
    forwards: { stopAll() {} },
    library: {
      canReplay: () => true,
      lessons: async () => [],
      sourceOf: () => path.join(lessonsFolder, lesson.id),
      folderPathOf: () => home,
      progressOf: () => ({ ...noProgress, doneSteps: ['guess'] }),
      renewFiles: deletes,
    },
  } as never;
  const control = new ReplayControl(tools, { lesson: () => lesson, async endSession() {}, enterLab() {}, show() {} });
  onTestFinished(() => {
    control.dispose();
    answerQuestionsWith(undefined);
  });
  return { tools, control, dataDir, deletes, commands };
}

it('deletes nothing while another program has a port that a solution calls', async () => {
  const other = await realSockets.listen(0, ({ writer }) => writer.end());
  onTestFinished(() => other.dispose());
  const commands = [
    { run: `curl -X DELETE localhost:${other.port}`, shown: '', hasButton: false, keepsRunning: false },
  ];
  const { control, deletes } = openWindow({
    ...firstApp,
    steps: firstApp.steps.map((step) => ({ ...step, commands })),
  });
  answerQuestionsWith(({ choices }) => choices[0]);
  await expect(control.request({ ...target, stepId: 'run' }, 'run')).rejects.toThrow('Another program uses port');
  expect(deletes).not.toHaveBeenCalled();
  expect(control.holdsLab()).toBe(false);
});

it('waits for another window’s replay, offers it again after a kill, and asks once that window has finished it', async () => {
  const { tools, control, dataDir, deletes } = openWindow();
  const lock = await lockForReplay(dataDir);
  await writeReplayMarker(dataDir, target);
  expect(control.holdsLab()).toBe(true);
  await expect(clearLesson(tools, firstApp)).rejects.toThrow('Another window');
  expect(control.viewAt('typo')?.phase).toBe('elsewhere');
  lock.dispose();
  await expect.poll(() => control.viewAt('typo')).toMatchObject({ phase: 'stopped', target });

  await removeReplayMarker(dataDir);
  const declines = vi.fn(() => undefined);
  answerQuestionsWith(declines);
  await control.request(target, 'typo');
  expect(declines).toHaveBeenCalledOnce();
  expect(deletes).not.toHaveBeenCalled();
});

it('asks before it rebuilds a replayed lab in which the learner has run a command', async () => {
  const { control, dataDir, deletes, commands } = openWindow();
  await writeReplayMarker(dataDir, target);
  control.holdsLab();
  await expect.poll(() => control.viewAt('typo')?.phase).toBe('stopped');
  commands.fire({ type: 'started', command: 'docker volume create diary' });
  const declines = vi.fn(() => undefined);
  answerQuestionsWith(declines);
  await control.request(target, 'typo');
  expect(declines).toHaveBeenCalledOnce();
  expect(deletes).not.toHaveBeenCalled();
});
