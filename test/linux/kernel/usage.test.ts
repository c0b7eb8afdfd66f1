import { describe, expect, it } from 'vitest';
import type { ContainerConfig } from '../../../src/nodes/containers/index.ts';
import { createAdjustableClock } from '../../../src/platform/index.ts';
import { createSimulatedWorld } from '../../../src/platform/simulated/index.ts';
import { createLab, createSimulatedLab } from '../../nodes/containers/lab.ts';
import { buildPreload } from '../../images/nodejs/node-lab.ts';

const busyLoop = { image: 'busybox', command: ['sh', '-c', 'while :; do :; done'] };
const stress = (...args: string[]) => ({ image: 'polinux/stress', command: ['stress', ...args] });

describe('what a container uses', () => {
  it.each<[string, Partial<ContainerConfig> & { image: string }, number, number, number]>([
    ['an idle server uses no CPU', { image: 'nginx' }, 60_000, 0, 1],
    ['a busy loop uses one processor', busyLoop, 300, 1, 1],
    ['a busy loop is held at its limit', { ...busyLoop, cpuLimitCores: 0.02 }, 20_000, 0.02, 1],
    ['stress uses what it is told', stress('--cpu', '2', '--vm', '1', '--vm-bytes', '150M'), 60_000, 2, 151],
    [
      'vish/stress has other flags',
      { image: 'vish/stress', args: ['-cpus', '2', '-mem-total', '150Mi'] },
      60_000,
      2,
      151,
    ],
    [
      'many digits of pi keep a container at its limit',
      { image: 'kiamol/ch05-pi', command: ['dotnet', 'Pi.Web.dll', '-dp', '100000'], cpuLimitCores: 0.25 },
      60_000,
      0.25,
      1,
    ],
    ['stress is held at its limit', { ...stress('--cpu', '2'), cpuLimitCores: 0.5 }, 60_000, 0.5, 1],
    ['stress gets no more than the machine has', stress('--cpu', '99999'), 60_000, 4, 1],
    [
      'work is forgotten after 20 seconds',
      { image: 'polinux/stress', command: ['sh', '-c', 'stress --cpu 1 --timeout 100; exec sleep 1d'] },
      121_000,
      0,
      1,
    ],
  ])('%s', async (_name, config, afterMs, cores, mebibytes) => {
    const lab = createSimulatedLab();
    const { id } = await lab.run(config);
    await lab.clock.advance(afterMs);
    const stats = lab.runtime.containerStats(id);
    expect(stats?.cores).toBeCloseTo(cores, 2);
    expect(stats?.memoryBytes).toBe(mebibytes * 1024 ** 2);
  });

  it('a busy loop uses one processor under a fast clock too, and the machine does no more work', async () => {
    const world = createSimulatedWorld(1);
    const clock = createAdjustableClock(world.clock);
    clock.setSpeed(20);
    const lab = createLab({ world: { ...world, clock } });
    const { id } = await lab.run({ ...busyLoop, command: ['sh', '-c', 'while :; do echo; done'] });
    await world.clock.advance(100);
    expect(lab.runtime.containerStats(id)?.cores).toBeCloseTo(1, 1);
    expect((await lab.log(id)).length).toBeLessThan(21 * 512);
  });

  it('Node.js reports what it really uses, and counts as busy while it is too busy to report', async () => {
    const preload = await buildPreload();
    const lab = createLab({ processFiles: preload });
    const run = (code: string) => lab.run({ image: 'node', command: ['node', '-e', code] });
    const fat = await run(
      'b = Buffer.alloc(1e8, 1); setInterval(() => { for (t = Date.now(); Date.now() - t < 10; ); }, 100)',
    );
    // It blocks as a busy loop does, but leaves the processor to other tests.
    const silent = await run('Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0)');
    const stats = ({ id }: { id: string }) => lab.runtime.containerStats(id);
    try {
      await expect.poll(() => stats(fat)?.memoryBytes).toBeGreaterThan(1e8);
      await expect.poll(() => stats(fat)?.cpuMs).toBeGreaterThan(20);
      await expect.poll(() => stats(silent)?.cpuMs).toBeGreaterThan(200);
    } finally {
      for (const { sandbox } of [fat, silent]) await lab.runtime.removePodSandbox(sandbox.id);
    }
  }, 60_000);
});
