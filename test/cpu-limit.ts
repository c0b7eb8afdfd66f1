import { beforeEach, expect } from 'vitest';

/** The usual time limit of a test. */
const cpuMsMax = 60_000;

// A test in the background may wait long for a core. So its limit counts CPU time, and still finds code that is too slow.
beforeEach(({ task }) => {
  if (task.timeout > 600_000) return undefined; // a simulation, which SEEDS can make longer
  const before = process.cpuUsage();
  return () => {
    const { user, system } = process.cpuUsage(before);
    expect((user + system) / 1000, `the CPU time of "${task.name}" in ms`).toBeLessThan(cpuMsMax);
  };
});
