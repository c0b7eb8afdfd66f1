import { expect, it } from 'vitest';
import { LogBatcher } from '../../../../../src/editor/extension/views/objects/log-batcher.ts';
import { createSimulatedWorld } from '../../../../../src/platform/simulated/index.ts';

function setUp() {
  const { clock } = createSimulatedWorld(1);
  const batches: { text: string; hasSkipped: boolean }[] = [];
  return { clock, batches, batcher: new LogBatcher(clock, (text, hasSkipped) => batches.push({ text, hasSkipped })) };
}

it('shows 100 lines a second in four writes, and loses none', async () => {
  const { clock, batches, batcher } = setUp();
  const lines = Array.from({ length: 100 }, (_, index) => `${index}\n`);
  for (const line of lines) {
    batcher.add(line);
    await clock.advance(10);
  }
  batcher.flush();
  expect(batches.map(({ hasSkipped }) => hasSkipped)).toEqual([false, false, false, false]);
  expect(batches.map(({ text }) => text).join('')).toBe(lines.join(''));
});

it('keeps the end of a flood, and says that it has skipped the rest', () => {
  const { batches, batcher } = setUp();
  for (let count = 0; count < 100; count++) batcher.add('y\n'.repeat(30_000));
  batcher.add('last\n');
  batcher.flush();
  expect(batches).toEqual([{ text: expect.stringMatching(/last\n$/), hasSkipped: true }]);
  expect(batches[0]?.text.length).toBeLessThanOrEqual(500_000);
});
