import { execFileSync } from 'node:child_process';
import { expect, it, onTestFinished, vi } from 'vitest';
import { releaseSpareMemory } from '../../../../src/editor/extension/runtime/release-memory.ts';
import { createSimulatedClock } from '../../../../src/platform/simulated/clock.ts';

/** A host with 100 MB of heap, of whose other memory a collection can free all but `keptBytes`. */
function start(keptBytes: number) {
  const clock = createSimulatedClock(0);
  const memory = { rss: 400e6, heapUsed: 100e6 };
  const cpu = { user: 0, system: 0 };
  const collectAll = vi.fn(async () => {
    memory.rss = memory.heapUsed + keptBytes;
  });
  const releasing = releaseSpareMemory(clock, { memoryUsage: () => memory, cpuUsage: () => ({ ...cpu }), collectAll });
  onTestFinished(() => releasing.dispose());
  return { clock, memory, cpu, collectAll };
}

it('waits until the host is idle, and then collects once', async () => {
  const { clock, cpu, collectAll } = start(130e6);
  cpu.user = 2e6;
  await clock.advance(15_000);
  expect(collectAll).not.toHaveBeenCalled();
  await clock.advance(600_000);
  expect(collectAll).toHaveBeenCalledOnce();
});

it('does not go on collecting for memory that another extension holds', async () => {
  const { clock, memory, collectAll } = start(300e6);
  await clock.advance(600_000);
  expect(collectAll).toHaveBeenCalledOnce();
  memory.rss += 100e6;
  await clock.advance(600_000);
  expect(collectAll).toHaveBeenCalledTimes(2);
});

it('leaves a large heap alone, because the pause would be long', async () => {
  const { clock, memory, collectAll } = start(130e6);
  Object.assign(memory, { rss: 900e6, heapUsed: 500e6 });
  await clock.advance(600_000);
  expect(collectAll).not.toHaveBeenCalled();
});

it.skipIf(process.platform !== 'linux')('gives the pages of young objects back to Linux', () => {
  const module = new URL('../../../../src/editor/extension/runtime/release-memory.ts', import.meta.url);
  const script = `
    const { thisProcess } = await import(${JSON.stringify(module)});
    const kept = [];
    for (let at = 0; at < 6e6; at++) kept[at % 3e5] = { at, list: [at] };
    kept.length = 0;
    const before = process.memoryUsage.rss();
    const keepAlive = setInterval(() => {}, 100);
    await thisProcess.collectAll();
    console.log(before - process.memoryUsage.rss());
    clearInterval(keepAlive);`;
  expect(Number(execFileSync(process.execPath, ['--input-type=module', '-e', script]))).toBeGreaterThan(50e6);
});
