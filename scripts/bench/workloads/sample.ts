import { keepMemorySmall } from '../../../src/lab/cli/memory.ts';
import { report, type Sample } from '../sample.ts';
import { measureDay, measureLeases, measureRollout, measureWarmStart, measureWrites } from './clusters.ts';
import { measureScheduler } from './scheduler.ts';

/* sample <name> <arguments…>: takes one measurement in this process, and prints it as one line of JSON. */
const [name = '', ...words] = process.argv.slice(2);
const [first = 0, second = 0, third = 1] = words.map(Number);
const measurements: Readonly<Record<string, () => Promise<Sample>>> = {
  scheduler: () => measureScheduler(words[0] ?? ''),
  rollout: () =>
    measureRollout({ nodes: first, pods: second, deployments: third, hasServices: words[3] === 'services' }),
  largest() {
    keepMemorySmall(); // as `drydock up` does
    return measureRollout({ nodes: first, pods: second, deployments: third, hasServices: false });
  },
  largestWrites() {
    keepMemorySmall();
    return measureWrites(first, true);
  },
  writes: () => measureWrites(first),
  day: () => measureDay(first),
  leases: () => measureLeases(first),
  start: measureWarmStart,
};
void measurements[name]?.().then(report);
