import * as theirs from 'node:timers';
import * as theirPromises from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { countReferenced, onNoneReferenced } from '../../../src/platform/browser/event-loop.ts';
import { process as ourProcess } from '../../../src/platform/browser/node/process.ts';
import * as ourPromises from '../../../src/platform/browser/node/timers-promises.ts';
import * as ours from '../../../src/platform/browser/node/timers.ts';

describe.each([
  [
    'Node.js',
    theirs as unknown as typeof ours,
    theirPromises as typeof ourPromises,
    process as unknown as typeof ourProcess,
  ],
  ['the browser', ours, ourPromises, ourProcess],
])('the event loop of %s', (_, timers, promises, { nextTick, kill, pid, hrtime }) => {
  it('runs immediates in order, each with its ticks and promises', async () => {
    const seen: string[] = [];
    timers.setImmediate((name) => {
      nextTick(() => {
        void Promise.resolve().then(() => seen.push('promise'));
        nextTick((tick) => seen.push(tick), 'tick');
      });
      seen.push(name);
    }, 'first');
    timers.clearImmediate(timers.setImmediate(() => seen.push('cleared')));
    seen.push(await promises.setImmediate('last'));
    expect(seen).toEqual(['first', 'tick', 'promise', 'last']);
  });

  it('clears a timer by its handle or its number, and for good', async () => {
    const seen: string[] = [];
    const cleared = timers.setTimeout(() => seen.push('handle'), 1);
    timers.clearTimeout(cleared);
    cleared.refresh();
    timers.clearTimeout(Number(timers.setTimeout(() => seen.push('number'), 1)));
    timers.setTimeout((name) => seen.push(name), 1, 'kept');
    await promises.setTimeout(1);
    expect(seen).toEqual(['kept']);
  });

  it('repeats an interval, and a timer that is refreshed', async () => {
    let count = 0;
    await new Promise<void>((resolve) => {
      const timer = timers.setTimeout(() => (++count < 3 ? timer.refresh() : resolve()), 1);
    });
    await new Promise<void>((resolve) => {
      const timer = timers.setInterval(() => ++count === 6 && resolve(timers.clearInterval(timer)), 1);
    });
    await promises.setTimeout(3);
    expect(count).toBe(6);
  });

  it('rejects a wait that is aborted', async () => {
    const stop = new AbortController();
    const wait = promises.setTimeout(60_000, undefined, { signal: stop.signal });
    stop.abort('why');
    await expect(wait).rejects.toMatchObject({ name: 'AbortError', code: 'ABORT_ERR', cause: 'why' });
  });

  it('knows whether a process lives, and how much time has passed', () => {
    expect(kill(pid, 0)).toBe(true);
    expect(() => kill(2 ** 30, 0)).toThrow(expect.objectContaining({ code: 'ESRCH' }));
    expect(hrtime(hrtime())[0]).toBe(0);
  });
});

it('counts the timers that keep a program alive, and says when none is left', async () => {
  const before = countReferenced();
  const timer = ours.setTimeout(() => {}, 1);
  const counts = [timer.unref, timer.ref].map((change) => change.call(timer) && countReferenced() - before);
  expect(counts).toEqual([0, 1]);
  await new Promise<void>(onNoneReferenced);
  expect(timer.ref() && countReferenced()).toBe(0);
});
