import { warnOfFlag } from '../lib/error-messages.ts';
import { durationMs, parseSize } from '../lib/units.ts';
import { defineCommand, flag, UsageError } from '../lib/command/index.ts';

/**
 * polinux/stress: only pretends to use processors and memory, to demonstrate limits. Above the container's memory limit
 * it ends as OOMKilled.
 */
export const stress = defineCommand({
  summary: 'Pretend to use processors and memory, to try out limits',
  helpFlags: '-?',
  flags: {
    cpuWorkers: flag.text('-c --cpu N', 'Use N processors'),
    memoryWorkers: flag.text('-m --vm N', 'Use N blocks of memory'),
    blockSize: flag.text('--vm-bytes SIZE', 'The size of each block (default: 256M)'),
    ioWorkers: flag.text('-i --io N', 'Report N workers for I/O, which use nothing'),
    timeout: flag.text('-t --timeout DURATION', 'Stop after this time, such as 30s or 5m'),
    isQuiet: flag.boolean('-q --quiet', 'Print only failures'),
    pattern: flag.noEffect(
      '--vm-hang SECONDS, --vm-keep, --vm-stride BYTES, --backoff TIME',
      'the memory is only counted, from the start to the end',
    ),
    verbose: flag.noEffect('-v --verbose', 'there are no workers to report on'),
    wantsDisk: flag.anyOf(
      flag.text('-d --hdd N', 'Only warns: the lab puts no load on disks'),
      flag.text('--hdd-bytes SIZE', 'Only warns, like --hdd'),
    ),
    lacking: flag.notSimulated('--hdd-noclean'),
  },
  async run(process, { cpuWorkers, memoryWorkers, blockSize, ioWorkers, timeout, isQuiet, wantsDisk }) {
    if (wantsDisk) warnOfFlag(process, '--hdd');
    const inform = (text: string) => (isQuiet ? undefined : process.print(`stress: info: [${process.pid}] ${text}\n`));
    const workers = Number(memoryWorkers ?? '0');
    const bytes = parseSize(blockSize ?? '256M') * workers;
    const seconds = /^(\d+)([smhd]?)$/.exec(timeout ?? '');
    if (seconds === null && timeout !== undefined) throw new UsageError(`invalid timeout '${timeout}'`);
    await inform(`dispatching hogs: ${cpuWorkers ?? 0} cpu, ${ioWorkers ?? 0} io, ${workers} vm, 0 hdd`);
    const limit = process.system.spec.memoryLimitBytes;
    if (limit !== undefined && bytes > limit) {
      await process.write(
        2,
        `stress: FAIL: [${process.pid}] (416) <-- worker ${process.pid + 1} got signal 9\nstress: WARN: [${process.pid}] (418) now reaping child worker processes\nstress: FAIL: [${process.pid}] (452) failed run completed in 0s\n`,
      );
      process.system.noteOutOfMemory(process);
      return 1;
    }
    const cores = Math.min(Number(cpuWorkers), process.system.spec.coresMax);
    process.use({ cores: cores > 0 ? cores : 0, memoryBytes: bytes > 0 ? Math.min(bytes, 2 ** 40) : 0 });
    if (seconds === null) await process.block(new Promise<never>(() => undefined));
    else await process.sleep(durationMs(seconds[1], seconds[2]));
    await inform(`successful run completed in ${seconds?.[1] ?? 0}s`);
    return 0;
  },
});
