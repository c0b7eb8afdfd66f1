import { describe, expect, it, vi } from 'vitest';
import { repeatAfterSleep, startDeadline } from '../../src/platform/index.ts';
import { createSimulatedWorld } from '../../src/platform/simulated/index.ts';

const hourMs = 3_600_000;

describe.each(['linux', 'macos'] as const)('on %s', (system) => {
  it('a deadline passes after its time awake, however long the computer has slept', async () => {
    const { clock } = createSimulatedWorld(1);
    const onPassed = vi.fn();
    const deadline = startDeadline(clock, 10_500, onPassed);
    await clock.advance(3000);
    clock.jump(hourMs, system);
    await clock.advance(6000);
    expect([deadline.hasPassed, onPassed.mock.calls.length]).toEqual([false, 0]);
    await clock.advance(1500);
    expect([deadline.hasPassed, onPassed.mock.calls.length, clock.pendingCount]).toEqual([true, 1, 0]);
  });

  it.each([
    ['is repeated once for each sleep', 2, false, 3],
    ['is not repeated without a sleep, however long it has taken', 0, false, 1],
    ['is not repeated after it was cancelled', 2, true, 1],
  ])('work that fails %s', async (_, sleepCount, isAborted, wantedRuns) => {
    const { clock } = createSimulatedWorld(1);
    let runs = 0;
    const work = async (): Promise<void> => {
      await clock.sleep(1500);
      if (++runs <= sleepCount) clock.jump(hourMs, system);
      await clock.sleep(runs === 1 ? 0 : 60_000);
      throw new Error(`run ${runs}`);
    };
    const signal = isAborted ? AbortSignal.abort() : new AbortController().signal;
    const outcome = repeatAfterSleep(clock, work, signal).catch(String);
    await clock.advance(3 * hourMs);
    expect([await outcome, clock.pendingCount]).toEqual([`Error: run ${wantedRuns}`, 0]);
  });
});
