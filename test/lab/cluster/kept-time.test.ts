import { expect, it } from 'vitest';
import { encodeText } from '../../../src/base/index.ts';
import { keepTime } from '../../../src/lab/controllers/kept-time.ts';
import { createAdjustableClock } from '../../../src/platform/index.ts';
import { createSimulatedWorld } from '../../../src/platform/simulated/index.ts';

const yearMs = 365 * 24 * 3_600_000;

/** Starts a clock with what is on the disk, and says how far it is ahead. */
const start = async ({ disk, clock: machine }: ReturnType<typeof createSimulatedWorld>) => {
  const clock = createAdjustableClock(machine);
  const kept = await keepTime(disk, clock, machine, (error) => expect.unreachable(String(error)));
  return { clock, kept, aheadMs: clock.nowMs() - machine.nowMs() };
};

it('a start with the wrong date leaves nothing behind, but for the time that was gained', async () => {
  const world = createSimulatedWorld(1);
  const { clock: machine } = world;
  const wrong = { ...world, clock: { ...machine, nowMs: () => machine.nowMs() + yearMs } };
  const { clock, kept } = await start(wrong);
  expect(await world.disk.list('')).toEqual([]);
  clock.setSpeed(11);
  kept.save();
  await machine.advance(60_000);
  clock.setSpeed(1);
  kept.save();
  await machine.advance(1_000);
  kept.dispose();
  const { aheadMs } = await start(world);
  expect(aheadMs).toBeGreaterThan(500_000);
  expect(aheadMs).toBeLessThan(601_000);
});

it('a damaged file counts for nothing, and a wrong one for at most a year', async () => {
  const world = createSimulatedWorld(1);
  await world.disk.writeAtomic('clock', encodeText('{"aheadMs":'));
  expect((await start(world)).aheadMs).toBe(0);
  await world.disk.writeAtomic('clock', encodeText('{"aheadMs":1e300,"timeMs":1e300}'));
  expect((await start(world)).aheadMs).toBe(366 * 24 * 3_600_000);
});
