import { beforeAll } from 'vitest';
import { readCpuMs } from '../scripts/cpu-time.ts';

// Vitest runs this before it loads each test file. What the first beforeAll returns runs after the file's clean-up.
const startMs = readCpuMs();
// biome-ignore lint/correctness/noEmptyPattern: vitest demands a pattern for the fixtures
beforeAll(({}, file) => () => {
  Object.assign(file.meta, { cpuMs: Math.round(readCpuMs() - startMs) });
});
