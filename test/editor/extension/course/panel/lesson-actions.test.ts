// @module-tag mocks-vscode
import { existsSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it, vi } from 'vitest';
import { readLessonAt } from '../../../../../scripts/lesson/course.ts';
import { startOver } from '../../../../../src/editor/extension/course/panel/lesson-actions.ts';
import { noProgress } from '../../../../../src/editor/lessons/index.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

vi.mock('vscode', () => import('../../../../support/fake-vscode.ts'));
vi.mock('../../../../../src/editor/extension/course/scene/lesson-files.ts', async (original) => ({
  ...(await original<object>()),
  lessonKubeconfig: async (folder: string) => writeFileSync(path.join(folder, 'kubeconfig'), ''),
}));

it('starts a stopped lab for Start over in the user’s lab, and writes the terminals’ kubeconfig again', async () => {
  const folder = temporaryFolder();
  const kubeconfig = path.join(folder, 'kubeconfig');
  let isRunning = false;
  const cluster = { start: async () => ({ started: (isRunning = true) }) };
  const library = {
    progressOf: () => noProgress,
    async folderOf(_lesson: unknown, isFresh = false) {
      if (isFresh) rmSync(kubeconfig);
      return folder;
    },
  };
  const resetSession = vi.fn(async () => isRunning);
  const run = { lesson: await readLessonAt('pods', 'en'), resetSession, live: {} };
  writeFileSync(kubeconfig, 'old');

  await startOver({ run, tools: { cluster, library }, async bringTerminal() {} } as never);
  expect(resetSession).toHaveResolvedWith(true);
  expect(existsSync(kubeconfig)).toBe(true);
});
