// @module-tag mocks-vscode
import path from 'node:path';
import { expect, it, vi } from 'vitest';
import { root } from '../../../../../scripts/root.ts';
import { readLessonTitles } from '../../../../../src/editor/extension/views/graph/lesson-titles.ts';
import { viewOfScenario } from '../../../../../src/editor/extension/views/trial/scenario-view.ts';

vi.mock('vscode', async () => (await import('./trial-window.ts')).fakeVsCode);

it.each([
  ['probes/deaf', 'PID 1 and SIGTERM (Probes: liveness and readiness)'],
  ['probes/gone', 'Probes: liveness and readiness'],
  ['probes', 'Probes: liveness and readiness'],
  ['gone/deaf', undefined],
])('names the link to %s', async (lesson, title) => {
  const course = { chapters: [{ lessons: ['probes'] }], coming: new Map() };
  const titles = await readLessonTitles(course as never, path.join(root, 'lessons'), 'en');
  const scenario = { result: { findings: [{ cause: { lesson } }] } };
  expect(viewOfScenario(scenario as never, titles).findings[0]?.lessonTitle).toBe(title);
});
