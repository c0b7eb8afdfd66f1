import { usagePeriodMs } from '../node-messages.ts';
import { tell } from './channel.ts';

/** Tells the runtime what this process really uses. Node.js knows that on every system. usedBytes replaces the size of the process. */
export function reportUsage(usedBytes?: () => number): void {
  // The program may replace these functions.
  const { cpuUsage, hrtime, memoryUsage } = process;
  const rss = usedBytes ?? memoryUsage.rss ?? (() => memoryUsage().rss); // the quick one exists from Node.js 14.18 on
  const measure = () => {
    const { user, system } = cpuUsage();
    return { cpuMicros: user + system, timeMicros: Number(hrtime.bigint()) / 1000 };
  };
  let before = measure();
  tell({ type: 'usage', cores: 0, memoryBytes: rss() });
  setInterval(() => {
    const now = measure();
    const cores = (now.cpuMicros - before.cpuMicros) / (now.timeMicros - before.timeMicros);
    before = now;
    tell({ type: 'usage', cores, memoryBytes: rss() });
  }, usagePeriodMs).unref();
}
