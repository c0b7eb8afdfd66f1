import { expect, it } from 'vitest';
import type * as vscode from 'vscode';
import { followExamClock } from '../../../../../src/editor/extension/course/practice/exam-clock.ts';
import { createPracticeStore } from '../../../../../src/editor/extension/course/library/practice-store.ts';

/** An exam of three minutes that is stored already, as after a reload. */
function storedExam() {
  const exam = { startedAtMs: 0, endsAtMs: 180_000, tasks: [{ lessonId: 'a', domain: 'design', namespace: 'b' }] };
  const values = new Map<string, unknown>([['practice.exam', exam]]);
  const store = createPracticeStore({ get: (key: string) => values.get(key) } as vscode.Memento);
  const events: string[] = [];
  const timers: (() => void)[] = [];
  let nowMs = 0;
  const schedule = (_: number, run: () => void) => {
    timers.push(run);
    return { dispose: () => undefined };
  };
  store.onDidChange(() => events.push(`minute at ${nowMs}`));
  followExamClock(store, { nowMs: () => nowMs, schedule }, () => events.push(`end at ${nowMs}`));
  const tickAt = (...timesMs: number[]) => {
    for (nowMs of timesMs) for (const run of timers.splice(0)) run();
  };
  return { events, tickAt, values, timerCount: () => timers.length };
}

it('tells each new minute, and ends the exam once', () => {
  const { events, tickAt } = storedExam();
  tickAt(1000, 2000, 60_000, 179_000, 180_000, 181_000);
  expect(events).toEqual(['minute at 1000', 'minute at 60000', 'minute at 179000', 'end at 180000']);
});

it('ends an exam whose time ran out while the window was closed, and then has no timer', () => {
  const { events, tickAt, values, timerCount } = storedExam();
  tickAt(900_000);
  expect(events).toEqual(['end at 900000']);
  values.clear();
  tickAt(901_000, 902_000);
  expect(timerCount()).toBe(0);
});
