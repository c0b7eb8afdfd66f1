// @module-tag mocks-vscode
import { expect, it, vi } from 'vitest';
import type { PracticeState } from '../../../../../src/editor/extension/course/library/practice-store.ts';
import { createLessonPanel } from '../../../../../src/editor/extension/course/panel/lesson-panel.ts';
import { lessonIdOf, taskInExam } from '../../../../../src/editor/practice/index.ts';

vi.mock('vscode', () => import('../../../../support/fake-vscode.ts'));
vi.mock('../../../../../src/editor/extension/course/layout/window-layout.ts', () => ({ WindowLayout: class {} }));
vi.mock('../../../../../src/editor/extension/course/panel/window-run-tools.ts', () => ({ createRunTools() {} }));
vi.mock('../../../../../src/editor/extension/course/workplace/next-lab.ts', () => ({ async deleteUnusedLabs() {} }));
vi.mock('../../../../../src/editor/extension/ui/panel.ts', () => ({
  restorePanel: (_: unknown, panel: unknown) => panel,
}));
vi.mock('../../../../../src/editor/extension/course/panel/lesson-host.ts', () => ({
  LessonHost: class {
    readonly lesson = { id: 'restored' };
  },
}));

const lessonId = lessonIdOf(taskInExam(1, 7));
const nowMs = 1000;
const examUntil = (endsAtMs: number) => ({
  startedAtMs: 0,
  endsAtMs,
  tasks: [{ lessonId, domain: '', namespace: '' }],
});

it.each<[string, Partial<PracticeState>, boolean]>([
  ['its exam has time left', { exam: examUntil(nowMs + 1) }, true],
  ['its exam has run out, and is not scored yet', { exam: examUntil(nowMs) }, false],
  ['its exam is scored, and not cleaned up yet', {}, false],
  ['it is the latest exercise', { latest: { lessonId, code: '', namespace: '', wish: { kind: 'task' } } }, true],
])('a reload brings a task back only while it is current: %s', async (_, practice, comesBack) => {
  const parts = {
    context: { workspaceState: { get: () => lessonId } },
    library: {
      resolve: async () => lessonId,
      find: async () => ({ id: lessonId }),
      exercises: { stored: async () => [lessonId] },
    },
    practiceStore: { get: () => practice },
    graph: { guide() {}, onDidShow: () => ({ dispose() {} }) },
  };
  const lessonPanel = createLessonPanel(parts as never, { nowMs: () => nowMs } as never);
  const panel = { dispose: vi.fn(), onDidDispose() {} };
  await lessonPanel.restore(panel as never);
  expect([lessonPanel.lessonId !== undefined, panel.dispose.mock.calls.length]).toEqual([
    comesBack,
    Number(!comesBack),
  ]);
});
