import { parseDuration } from '../../formats/index.ts';
import type { Random } from '../../platform/index.ts';
import { defineSubcommand, flag, formatCalendar, parseCount, UsageError } from '../../linux/lib/index.ts';

/** logs-generator: writes numbered lines in klog's format, spread evenly over a duration. */
export const logsGenerator = defineSubcommand({
  summary: 'Write numbered log lines at an even pace',
  flags: {
    total: flag.text('-t --log-lines-total N', 'How many lines to write'),
    duration: flag.text('-d --run-duration DURATION', 'How long to take, such as 30s'),
  },
  async run(process, { total, duration = '0s' }, [extra]) {
    if (extra !== undefined) throw new UsageError(`unexpected argument '${extra}'`);
    const lineCount = parseCount(total ?? '0');
    const intervalMs = parseDuration(duration) / lineCount;
    if (lineCount <= 0) return process.complain(`Invalid total number of lines: ${lineCount}`, 255);
    if (!(intervalMs > 0)) return process.complain(`Invalid duration: ${duration}`, 255);
    const { system } = process;
    const startMs = system.clock.nowMs();
    for (let index = 0; index < lineCount; index++) {
      const time = formatCalendar('%m%d %T.%N', system.nowMs()).slice(0, -3);
      const header = `I${time} ${String(process.pid).padStart(7)} logs_generator.go:76]`;
      await process.write(2, `${header} ${index} ${randomRequest(system.host.random)}\n`);
      const waitMs = startMs + (index + 1) * intervalMs - system.clock.nowMs();
      if (waitMs >= 1) await process.sleep(waitMs);
    }
    return 0;
  },
});

function randomRequest(random: Random): string {
  const below = (limit: number) => Math.floor(random.next() * limit);
  const pick = (...choices: string[]) => choices[below(choices.length)];
  const path = `/api/v1/namespaces/${pick('kube-system', 'default', 'ns')}/pods/${random.uuid().slice(0, 4)}`;
  return `${pick('GET', 'POST', 'PUT')} ${path} ${200 + below(400)}`;
}
