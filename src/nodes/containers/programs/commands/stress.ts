import type { Program } from '../../process/process.ts';
import { flag } from '../apps/web-app.ts';
import { durationMs, parseSize } from '../units.ts';

/**
 * polinux/stress: only pretends to use processors and memory, to demonstrate limits. Above the container's memory limit
 * it ends as OOMKilled.
 */
export const stress: Program = async (process) => {
  const workers = Number(flag(process, 'vm') ?? '0');
  const bytes = parseSize(flag(process, 'vm-bytes') ?? '256M') * workers;
  const seconds = /^(\d+)([smh]?)$/.exec(flag(process, 'timeout') ?? '');
  await process.write(
    1,
    `stress: info: [${process.pid}] dispatching hogs: ${flag(process, 'cpu') ?? 0} cpu, ${flag(process, 'io') ?? 0} io, ${workers} vm, 0 hdd\n`,
  );
  const limit = process.system.spec.memoryLimitBytes;
  if (limit !== undefined && bytes > limit) {
    await process.write(
      2,
      `stress: FAIL: [${process.pid}] (416) <-- worker ${process.pid + 1} got signal 9\nstress: WARN: [${process.pid}] (418) now reaping child worker processes\nstress: FAIL: [${process.pid}] (452) failed run completed in 0s\n`,
    );
    process.system.noteOutOfMemory(process);
    return 1;
  }
  const cores = Math.min(Number(flag(process, 'cpu') ?? flag(process, 'c')), process.system.spec.coresMax);
  process.use({ cores: cores > 0 ? cores : 0, memoryBytes: bytes > 0 ? Math.min(bytes, 2 ** 40) : 0 });
  if (seconds === null) await process.block(new Promise<never>(() => undefined));
  else await process.sleep(durationMs(seconds[1], seconds[2]));
  await process.write(1, `stress: info: [${process.pid}] successful run completed in ${seconds?.[1] ?? 0}s\n`);
  return 0;
};
