import { describe, expect, it } from 'vitest';
import { startHeartbeat } from '../../../src/nodes/kubelet/node/heartbeat.ts';
import { createSimulatedClock } from '../../../src/platform/simulated/clock.ts';

function setUp() {
  const clock = createSimulatedClock(0);
  const beats: string[] = [];
  const start = (name: string) => startHeartbeat(clock, { beat: () => beats.push(`${name} ${clock.elapsedMs()}`) });
  return { clock, beats, start };
}

describe('the heartbeat of nodes', () => {
  it('is shared by nodes that start together, but not with a later one', async () => {
    const { clock, beats, start } = setUp();
    start('a');
    await clock.advance(50);
    start('b');
    await clock.advance(3000);
    start('late');
    await clock.advance(17_000);
    expect(beats).toEqual(['a 10000', 'b 10000', 'late 13050', 'a 20000', 'b 20000']);
    expect(clock.pendingCount).toBe(2);
  });

  it('goes on for the others when one node stops, and ends with the last', async () => {
    const { clock, beats, start } = setUp();
    const [a, b] = [start('a'), start('b')];
    a.dispose();
    await clock.advance(10_000);
    b.dispose();
    expect([beats, clock.pendingCount]).toEqual([['b 10000'], 0]);
  });

  it('begins anew for a node that starts just after the only other one has stopped', async () => {
    const { clock, beats, start } = setUp();
    start('a').dispose();
    start('b');
    await clock.advance(10_000);
    expect(beats).toEqual(['b 10000']);
  });

  it('has at most 100 nodes, so that other work gets a turn', () => {
    const { clock, start } = setUp();
    for (let index = 0; index < 250; index++) start(`node-${index}`);
    expect(clock.pendingCount).toBe(3);
  });
});
