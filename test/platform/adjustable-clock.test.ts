import { describe, expect, it } from 'vitest';
import { createAdjustableClock } from '../../src/platform/index.ts';
import { createSimulatedWorld } from '../../src/platform/simulated/index.ts';

const start = () => {
  const machine = createSimulatedWorld(1).clock;
  return { machine, clock: createAdjustableClock(machine) };
};

describe('an adjustable clock', () => {
  it('shows the time of the clock below, until somebody changes it', async () => {
    const { machine, clock } = start();
    await machine.advance(12_345);
    expect([clock.nowMs(), clock.elapsedMs()]).toEqual([machine.nowMs(), machine.elapsedMs()]);
    expect(machine.pendingCount).toBe(0);
  });

  it('lets five minutes pass in fifteen seconds with speed 20', async () => {
    const { machine, clock } = start();
    const beganMs = machine.nowMs();
    let ranAtMs = 0;
    clock.schedule(300_000, () => {
      ranAtMs = machine.nowMs() - beganMs;
    });
    clock.setSpeed(20);
    await machine.advance(14_900);
    expect(ranAtMs).toBe(0);
    await machine.advance(200);
    expect(ranAtMs).toBeCloseTo(15_000, 0);
  });

  it('keeps what was gained when the speed is 1 again: it never goes back', async () => {
    const { machine, clock } = start();
    const times: number[] = [];
    for (const speed of [1, 20, 3, 1, 20, 1]) {
      clock.setSpeed(speed);
      for (let moment = 0; moment < 5; moment++) {
        times.push(clock.nowMs());
        await machine.advance(7);
      }
    }
    expect(times).toEqual([...times].sort((a, b) => a - b));
    const aheadMs = clock.nowMs() - machine.nowMs();
    await machine.advance(60_000);
    expect(clock.nowMs() - machine.nowMs()).toBe(aheadMs);
    expect(machine.pendingCount).toBe(0);
  });

  it('lets timers wait for the rest of their time when the speed changes', async () => {
    const { machine, clock } = start();
    const beganMs = machine.nowMs();
    let ranAtMs = 0;
    clock.schedule(100_000, () => {
      ranAtMs = machine.nowMs() - beganMs;
    });
    await machine.advance(10_000);
    clock.setSpeed(10);
    await machine.advance(5_000); // 50 s
    clock.setSpeed(1);
    await machine.advance(39_000);
    expect(ranAtMs).toBe(0);
    await machine.advance(2_000);
    expect(ranAtMs).toBeCloseTo(55_000, 0);
  });

  it('does not run fast while the process stands still', async () => {
    const { machine, clock } = start();
    clock.setSpeed(20);
    await machine.advance(1_000);
    const beforeMs = clock.elapsedMs();
    machine.jump(3_000, 'macos');
    expect(clock.elapsedMs() - beforeMs).toBeLessThan(5_000);
  });

  it('forgets a timer that was cancelled', async () => {
    const { machine, clock } = start();
    const timer = clock.schedule(1_000, () => expect.unreachable());
    clock.setSpeed(5);
    timer.dispose();
    clock.setSpeed(1);
    expect(machine.pendingCount).toBe(0);
  });

  it('can be put forward, but not back', () => {
    const { machine, clock } = start();
    clock.putForwardTo(machine.nowMs() + 5_000);
    clock.putForwardTo(machine.nowMs());
    expect([clock.nowMs() - machine.nowMs(), clock.elapsedMs() - machine.elapsedMs()]).toEqual([5_000, 0]);
  });
});
