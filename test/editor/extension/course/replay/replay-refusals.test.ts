// @module-tag mocks-vscode
import { once } from 'node:events';
import net from 'node:net';
import path from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { lessonsFolder, readLessonAt } from '../../../../../scripts/lesson/course.ts';
import { clearLesson } from '../../../../../src/editor/extension/course/workplace/lesson-labs.ts';
import {
  lockForReplay,
  writeReplayMarker,
} from '../../../../../src/editor/extension/course/workplace/replay-marker.ts';
import { type Lesson, noProgress } from '../../../../../src/editor/lessons/index.ts';
import { realClock } from '../../../../../src/platform/real/index.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';
import { createReplays } from '../../../../../src/editor/extension/course/replay/window-replays.ts';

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
  const tools = {
    cluster: { folderOf: () => dataDir, remove: deletes, own: { start: deletes } },
    terminal: { endPrograms() {} },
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
  return { tools, replays: createReplays(tools), dataDir, deletes };
}

it.for(['127.0.0.1', '::1'])('deletes nothing while a solution’s port is taken at %s', async (host, { skip }) => {
  const server = net.createServer((socket) => socket.end()).listen(0, host);
  await once(server, 'listening').catch(() => skip(`this computer has no ${host}`));
  const sleep = vi.spyOn(realClock, 'sleep').mockResolvedValue();
  onTestFinished(() => {
    server.close();
    sleep.mockRestore();
  });
  const other = server.address() as net.AddressInfo;
  const commands = [
    { run: `curl -X DELETE localhost:${other.port}`, shown: '', hasButton: false, keepsRunning: false },
  ];
  const lesson = { ...firstApp, steps: firstApp.steps.map((step) => ({ ...step, commands })) };
  const { replays, deletes } = openWindow(lesson);
  const request = { lesson, target: { ...target, stepId: 'run' }, signal: new AbortController().signal };
  await expect(replays.rebuild(request as never)).rejects.toThrow('Another program uses port');
  expect(deletes).not.toHaveBeenCalled();
  expect(replays.readMarker(lesson)).toBeUndefined();
});

it('sees another window’s replay, deletes nothing meanwhile, and finds its marker after a kill', async () => {
  const { tools, replays, dataDir, deletes } = openWindow();
  const lock = await lockForReplay(dataDir);
  await writeReplayMarker(dataDir, target);
  expect(await replays.isRunning(firstApp)).toBe(true);
  await expect(clearLesson(tools, firstApp)).rejects.toThrow('Another window');
  lock.dispose();
  await expect.poll(() => replays.isRunning(firstApp)).toBe(false);
  expect(replays.readMarker(firstApp)).toEqual(target);
  expect(deletes).not.toHaveBeenCalled();
});
