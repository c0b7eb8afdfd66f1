import { runtimeDifferences } from '../../base/index.ts';
import { usagePeriodMs } from './node-messages.ts';
import type { Process, SteadyUse } from '../../linux/kernel/index.ts';

/** A report may be wrong, because the learner's program can send it too. */
const useMax: SteadyUse = { cores: 64, memoryBytes: 2 ** 40 };

/** Only an event: the program may be writing its own output at that moment. */
const overLimitText = runtimeDifferences.overCpuLimit().text;

/**
 * Returns the function that takes the reports of a Node.js program. A program that computes without a break can't
 * report, so silence counts as one busy processor. The program lives in the machine's time, and so does the timer.
 */
export function followUsage(process: Process): (report: SteadyUse) => void {
  let memoryBytes = 0;
  let overLimit: ReturnType<typeof setTimeout> | undefined;
  const use = (cores: number) => {
    process.use({ cores, memoryBytes });
    if (cores > process.system.spec.coresMax && process.exitCode === undefined)
      overLimit ??= setTimeout(() => process.system.noteDifference(overLimitText), 5 * usagePeriodMs).unref();
    else {
      clearTimeout(overLimit);
      overLimit = undefined;
    }
  };
  process.onExit(() => clearTimeout(overLimit));
  const silence = setTimeout(() => use(1), 2 * usagePeriodMs).unref();
  process.onExit(() => clearTimeout(silence));
  return (report) => {
    const within = (part: keyof SteadyUse) => Math.min(Math.max(report[part], 0), useMax[part]);
    memoryBytes = within('memoryBytes');
    use(within('cores'));
    silence.refresh();
  };
}
