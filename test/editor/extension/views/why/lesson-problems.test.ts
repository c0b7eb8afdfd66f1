// @module-tag mocks-vscode
import { expect, it, vi } from 'vitest';
import { readLessons } from '../../../../../scripts/lesson/course.ts';
import { Emitter, inEnglish, message, say } from '../../../../../src/base/index.ts';
import { decideDisclosure } from '../../../../../src/editor/extension/editing/documents/disclosure.ts';
import { noProgress } from '../../../../../src/editor/lessons/index.ts';
import { createReasons } from '../../../../../src/editor/extension/views/why/reasons.ts';
import { causes } from '../../../../../src/why/causes/table.ts';
import type { CauseId, Reason } from '../../../../../src/why/index.ts';

vi.mock('vscode', () => import('../../../../support/fake-vscode.ts'));

const lessons = await readLessons('en');

function reasonIn(namespace: string, id: CauseId): Reason {
  const object = { apiVersion: 'v1', kind: 'Pod', namespace, name: 'web-2' };
  return {
    id,
    health: 'warning',
    object,
    sentence: message('It fails.'),
    more: message('This is why.'),
    next: message('Repair it so.'),
    short: message('fails'),
    fixes: [{ kind: 'open', what: 'manifest', title: message('Open manifest'), object }],
  };
}

/** The count of problems, and the texts and buttons of the reason, while a step is shown. */
function shownAt(lessonId: string, stepId: string, reason: Reason, isDone = true): readonly unknown[] {
  const lesson = lessons.find(({ id }) => id === lessonId) ?? expect.unreachable();
  const step = lesson.steps.find(({ id }) => id === stepId) ?? expect.unreachable();
  const source = { reasons: [reason], onDidChange: new Emitter<void>().event } as never;
  const reasons = createReasons(source, source, source, source, async () => undefined);
  const progress = { ...noProgress, doneSteps: isDone ? [stepId] : [] };
  reasons.setDisclosure(decideDisclosure({ lesson, step, progress }, { examTasks: [], unsolved: undefined }));
  const texts = reasons.current.flatMap(({ sentence, more, next, fixes }) =>
    [sentence, more, next, ...fixes.map(({ title }) => title)].flatMap((text) => (text ? say(text, inEnglish) : [])),
  );
  return [reasons.problems.length, ...texts];
}

it('the course declares only problems that are causes of Why?', () => {
  const named = lessons.flatMap(({ steps }) => steps).flatMap(({ problems = [] }) => problems);
  expect(named).toContain('home-page');
  expect(named.filter((id) => !Object.hasOwn(causes, id))).toEqual([]);
});

it.each(['home-page', 'mount-elsewhere'] as const)('the 403 that statefulset asks for is no problem: %s', (id) => {
  const reason = reasonIn('statefulset', id);
  for (const step of ['own-disk', 'same-name', 'identity', 'down'])
    expect(shownAt('statefulset', step, reason)).toEqual([
      0,
      'It fails.',
      'The lesson asks for this. Nothing is broken.',
    ]);
  expect(shownAt('statefulset', 'own-disk', reason, false)).toEqual([0]);
});

it('a problem that a step declares keeps its cause, and gives no command to repair it', () =>
  expect(shownAt('requests', 'limit', reasonIn('requests', 'crash-memory'))).toEqual([
    1,
    'It fails.',
    'This is why.',
    'That is part of the lesson. Just follow its steps.',
    'Open manifest',
  ]));

it('another problem, and the same one outside of the lesson, keep their advice', () => {
  const whole = [1, 'It fails.', 'This is why.', 'Repair it so.', 'Open manifest'];
  expect(shownAt('statefulset', 'own-disk', reasonIn('statefulset', 'crash'))).toEqual(whole);
  expect(shownAt('statefulset', 'own-disk', reasonIn('mine', 'home-page'))).toEqual(whole);
  expect(shownAt('statefulset', 'write', reasonIn('statefulset', 'home-page'))).toEqual(whole);
});
