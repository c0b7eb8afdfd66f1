import type { Program } from '../kernel/process/process.ts';
import { warnOfFlag, unapplied } from '../lib/error-messages.ts';
import { durationMs, parseSize } from '../lib/units.ts';
import { UsageError } from '../lib/command/index.ts';
import { optionsOf } from '../lib/parse-options.ts';

/**
 * polinux/stress: only pretends to use processors and memory, to demonstrate limits. Above the container's memory limit
 * it ends as OOMKilled.
 */
export const stress: Program = async (process) => {
  const long = {
    cpu: 'c',
    io: 'i',
    vm: 'm',
    hdd: 'd',
    timeout: 't',
    quiet: 'q',
    verbose: 'v',
    'vm-bytes': ':',
    'vm-hang': ':',
    'vm-keep': '',
    'vm-stride': ':',
    'hdd-bytes': ':',
    backoff: ':',
  };
  const options = optionsOf(
    process,
    'c:i:m:d:t:qv',
    long,
    {
      'vm-hang vm-keep vm-stride backoff': 'the memory is only counted, from the start to the end',
      v: 'there are no workers to report on',
    },
    unapplied(process, 'hdd-noclean'),
  );
  if (options.has('d', 'hdd-bytes')) warnOfFlag(process, '--hdd');
  const inform = (text: string) =>
    options.has('q') ? undefined : process.print(`stress: info: [${process.pid}] ${text}\n`);
  const workers = Number(options.value('m') ?? '0');
  const bytes = parseSize(options.value('vm-bytes') ?? '256M') * workers;
  const seconds = /^(\d+)([smhd]?)$/.exec(options.value('t') ?? '');
  if (seconds === null && options.has('t')) throw new UsageError(`invalid timeout '${options.value('t')}'`);
  await inform(`dispatching hogs: ${options.value('c') ?? 0} cpu, ${options.value('i') ?? 0} io, ${workers} vm, 0 hdd`);
  const limit = process.system.spec.memoryLimitBytes;
  if (limit !== undefined && bytes > limit) {
    await process.write(
      2,
      `stress: FAIL: [${process.pid}] (416) <-- worker ${process.pid + 1} got signal 9\nstress: WARN: [${process.pid}] (418) now reaping child worker processes\nstress: FAIL: [${process.pid}] (452) failed run completed in 0s\n`,
    );
    process.system.noteOutOfMemory(process);
    return 1;
  }
  const cores = Math.min(Number(options.value('c')), process.system.spec.coresMax);
  process.use({ cores: cores > 0 ? cores : 0, memoryBytes: bytes > 0 ? Math.min(bytes, 2 ** 40) : 0 });
  if (seconds === null) await process.block(new Promise<never>(() => undefined));
  else await process.sleep(durationMs(seconds[1], seconds[2]));
  await inform(`successful run completed in ${seconds?.[1] ?? 0}s`);
  return 0;
};
