// @module-tag isolated
import { expect, it, onTestFinished, vi } from 'vitest';
import { alpineLayer } from '../../../src/images/catalog/base-layers.ts';
import type { ContainerConfig } from '../../../src/nodes/containers/index.ts';
import { followUsage } from '../../../src/images/nodejs/node-usage.ts';
import type { Process } from '../../../src/linux/kernel/process/process.ts';
import { createLab, logHas } from './lab.ts';

async function start(image: string, config: Partial<ContainerConfig>) {
  const lab = createLab();
  const told: unknown[] = [];
  lab.registry.add({ names: ['me/app'], config: {}, layers: [alpineLayer] });
  lab.runtime.onContainerEvent(({ reason, message }) => void (reason && told.push(message)));
  const { id, sandbox } = await lab.run({ image, ...config });
  onTestFinished(() => lab.runtime.removePodSandbox(sandbox.id));
  return { lab, id, told };
}

it.each([
  ['me/app', '', true],
  ['me/app', 'trap "exit 143" TERM;', false],
  ['alpine', '', true],
])('in %s with "%s", says that PID 1 would ignore SIGTERM: %s', async (image, trap, says) => {
  const { lab, id, told } = await start(image, { command: ['sh', '-c', `${trap} echo up; sleep 99 & wait`] });
  await logHas(lab, id, 'up');
  await lab.runtime.stopContainer(id, 30_000);
  expect(told.join().includes('no handler for SIGTERM')).toBe(says);
});

it('says when Node.js stays above its CPU limit, but not for a short peak', async () => {
  const { lab, id, told } = await start('alpine', { command: ['sleep', '99'] });
  const { system } = lab.containerOf(id);
  system.spec = { ...system.spec, coresMax: 0.1 };
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const report = followUsage(system.main as Process);
  const play = (...uses: number[]) => {
    for (const cores of uses) {
      report({ cores, memoryBytes: 0 });
      vi.advanceTimersByTime(1000);
    }
    return told.join();
  };
  expect(play(1, 1, 1, 0, 1, 1, 1, 0)).toBe('');
  expect(play(1, 1, 1, 1, 1, 1)).toContain('would be throttled');
});

it.each([
  ['0', true],
  ['2mb', false],
])('with maxmemory %s, Redis is killed at its memory limit: %s', async (maxmemory, isKilled) => {
  const { lab, id } = await start('redis', { args: ['--maxmemory', maxmemory], memoryLimitBytes: 4 * 1024 ** 2 });
  await logHas(lab, id, 'Ready to accept');
  const { system } = lab.containerOf(id);
  await lab.exec(id, ['sh', '-c', 'value=$(seq 20000); for key in $(seq 50); do redis-cli set $key "$value"; done']);
  expect(system.ranOutOfMemory).toBe(isKilled);
});
