// @module-tag isolated
import { execFile } from 'node:child_process';
import { pbkdf2 } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';
import { noteProgress, until, withProgress } from '../../scripts/lesson/until.ts';
import { inVirtualTime } from '../../scripts/lesson/virtual-time.ts';
import { realClock } from '../../src/platform/real/index.ts';

/** How much virtual time some work takes, beside a timer that is always due soon. */
function durationMsOf(work: () => Promise<unknown>): Promise<number> {
  return inVirtualTime(async () => {
    const tick = (): unknown => realClock.schedule(1000, tick);
    tick();
    const startMs = Date.now();
    await work();
    return Date.now() - startMs;
  });
}

it('skips a wait, and gives the clock back after an error too', async () => {
  const before = [Date.now, realClock.schedule];
  expect(await durationMsOf(() => realClock.sleep(600_000))).toBe(600_000);
  await expect(inVirtualTime(() => Promise.reject(new Error('failed')))).rejects.toThrow('failed');
  expect([Date.now, realClock.schedule]).toEqual(before);
});

it('stands still for files and cryptography', async () => {
  expect(await durationMsOf(() => readFile(import.meta.filename))).toBe(0);
  expect(await durationMsOf(() => promisify(pbkdf2)('a', 'b', 100_000, 32, 'sha256'))).toBe(0);
});

it('is not much faster than real time beside a program with timers of its own', async () => {
  const startMs = performance.now();
  const virtualMs = await durationMsOf(() => promisify(execFile)(process.execPath, ['-e', 'setTimeout(() => 0, 200)']));
  expect(virtualMs).toBeLessThan(2 * (performance.now() - startMs));
});

it.each([
  ['only an age changes', (count: number) => `Pending ${count}s`, 62_000],
  ['progress stops after 100 s', (count: number) => 'x'.repeat(Math.min(count, 100)), 161_000],
  ['progress never stops', (count: number) => 'x'.repeat(count), 301_000],
])('ends a wait in which %s', async (_, lineAt, endMs) => {
  let count = 0;
  const holds = (): boolean => {
    if (count > 0) noteProgress(lineAt(count));
    count++;
    return false;
  };
  const wait = () => expect(withProgress(() => until(() => 'stuck', holds, 1000))).rejects.toThrow('stuck');
  expect(await durationMsOf(wait)).toBe(endMs);
});

it('ends work whose test has timed out, so that the next test gets the clock', async () => {
  const ended: string[] = [];
  const late = inVirtualTime(async () => {
    realClock.holdFor?.(new Promise(() => undefined));
    await until(
      () => 'it never holds',
      () => false,
    ).finally(() => ended.push('late'));
  });
  const refused = expect(late).rejects.toThrow('it never holds');
  await readFile(import.meta.filename); // the work has begun, and is stuck
  await inVirtualTime(async () => ended.push('next'));
  await refused;
  expect(ended).toEqual(['late', 'next']);
});
