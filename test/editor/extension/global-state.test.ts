import { setImmediate } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { globalStateOf } from '../../../src/editor/extension/global-state.ts';
import { createSeededRandom } from '../../../src/platform/simulated/index.ts';

/**
 * VS Code's globalState, with the order of its events in the test's hands. After a timer, the extension host sends all
 * values to the window. The window sends them back before it replies, and they replace those of the extension host.
 */
function createVsCode() {
  let values: Record<string, unknown> = {};
  let stored = '{}';
  let waiting: (() => void)[] = [];
  const toWindow: (() => void)[] = [];
  const toHost: (() => void)[] = [];
  const store = (text: string) => {
    if (text !== stored) toHost.push(() => (values = JSON.parse(text)));
    stored = text;
  };
  const events = {
    timer() {
      const [text, replies] = [JSON.stringify(values), waiting];
      waiting = [];
      if (replies.length === 0) return;
      toWindow.push(() => {
        store(text);
        toHost.push(...replies);
      });
    },
    window: () => toWindow.shift()?.(),
    host: () => toHost.shift()?.(),
  };
  const run = async (...names: (keyof typeof events)[]) => {
    await setImmediate();
    for (const name of names) {
      events[name]();
      await setImmediate();
    }
  };
  const globalState = {
    keys: () => Object.keys(values).filter((key) => values[key] !== undefined),
    get: (key: string) => values[key],
    update(key: string, value: unknown) {
      values[key] = value;
      return new Promise<void>((resolve) => waiting.push(resolve));
    },
  };
  return {
    state: globalStateOf({ globalState }),
    run,
    async settle() {
      do await run('timer', 'window', 'host');
      while (waiting.length + toWindow.length + toHost.length > 0);
    },
    stored: () => JSON.parse(stored),
    storeInOtherWindow: (change: object) => store(JSON.stringify({ ...JSON.parse(stored), ...change })),
  };
}

it('stores a value that is written while the one before it is on its way back', async () => {
  const { state, run, settle, stored } = createVsCode();
  void state.update('lesson.pods', { step: 1 });
  await run('timer', 'window');
  void state.update('lesson.pods', { step: 2 });
  await run('host');
  expect(state.get('lesson.pods')).toEqual({ step: 2 });
  await settle();
  expect(stored()).toEqual({ 'lesson.pods': { step: 2 } });
});

it('stores a value although another window stores one at the same time', async () => {
  const { state, run, settle, stored, storeInOtherWindow } = createVsCode();
  storeInOtherWindow({ theirs: 1 });
  void state.update('ours', 2);
  await run('host');
  await settle();
  expect(stored()).toEqual({ theirs: 1, ours: 2 });
  storeInOtherWindow({ ours: 3 });
  await settle();
  expect(state.get('ours')).toBe(3);
});

it('shows the latest values at once and stores them, in any order of events', async () => {
  for (let seed = 1; seed <= 100; seed++) {
    const random = createSeededRandom(seed);
    const pick = <T>(...items: T[]) => items[Math.floor(random.next() * items.length)] as T;
    const { state, run, settle, stored } = createVsCode();
    const latest: Record<string, unknown> = {};
    const updates: PromiseLike<void>[] = [];
    for (let count = 0; count < 40; count++) {
      const [key, value] = [pick('a', 'b', 'c'), pick<unknown>(undefined, count, { count })];
      const event = pick('update', 'timer', 'window', 'host');
      if (event === 'update') {
        latest[key] = value;
        updates.push(state.update(key, value));
      } else await run(event as 'timer');
      expect(Object.fromEntries(state.keys().map((name) => [name, state.get(name)])), `seed ${seed}`).toEqual(latest);
    }
    await settle();
    await Promise.all(updates);
    expect(stored(), `seed ${seed}`).toEqual(latest);
  }
});

it('goes on after VS Code has refused a write', async () => {
  const values = new Map<string, unknown>();
  const update = async (key: string, value: unknown) => {
    if (value === 'refused') throw new Error('the window is closed');
    values.set(key, value);
  };
  const state = globalStateOf({ globalState: { keys: () => [], get: (key: string) => values.get(key), update } });
  await expect(state.update('a', 'refused')).rejects.toThrow('the window is closed');
  await state.update('a', 'taken');
  expect([...values]).toEqual([['a', 'taken']]);
});
