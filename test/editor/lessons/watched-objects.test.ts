import { expect, it, vi } from 'vitest';
import { parseLesson } from '../../../src/editor/lessons/index.ts';
import { WatchedObjects } from '../../../src/editor/lessons/session/watched-objects.ts';
import type { Client } from '../../../src/kubernetes/client/index.ts';

const lesson = parseLesson(
  '{ id: a, minutes: 5, steps: [{ id: s, type: do, checks: [{ id: c, absent: pods/old }], keeps: [{ id: k, object: pods/web }] }] }',
  '# A\n## s: S\n- check c: C\n- keep k: K',
);

/** The API server answers the list requests when `answer` is called. */
async function watch() {
  const watched = new WatchedObjects();
  const informer = { ref: {}, addEventHandler: () => ({ dispose: vi.fn() }), waitForSync: async () => undefined };
  const onChange = vi.fn();
  await watched.follow(lesson, () => informer as never, onChange, false);
  let answer = (): void => undefined;
  const answered = new Promise((resolve) => {
    answer = () => resolve({ items: [] });
  });
  const list = vi.fn(() => answered);
  const client = { resource: () => ({ list }) } as unknown as Client;
  const use = vi.fn();
  const reread = () => watched.withLatest(lesson.steps[0]?.invariants ?? [], client, use);
  const counts = () => ({
    lists: list.mock.calls.length,
    uses: use.mock.calls.length,
    changes: onChange.mock.calls.length,
  });
  return { answer, reread, counts };
}

it('reports no change after a single reread', async () => {
  const { answer, reread, counts } = await watch();
  answer();
  await reread();
  expect(counts()).toEqual({ lists: 1, uses: 1, changes: 0 });
});

it('sends one request for overlapping rereads, and then reports one change', async () => {
  const { answer, reread, counts } = await watch();
  const rereads = [reread(), reread(), reread()];
  answer();
  await Promise.all(rereads);
  expect(counts()).toEqual({ lists: 1, uses: 1, changes: 1 });
  await reread();
  expect(counts()).toEqual({ lists: 2, uses: 2, changes: 1 });
});
