import { defineConfig } from 'vitest/config';
import { findTestFiles, hasTag, suiteOf, tags } from './scripts/test-kinds.ts';
import { common, projectsOf, update } from './scripts/test-projects.ts';

/** npm test runs vitest twice at the same time, and names the half and the suites. Without them, all files run. */
const half = process.env['DRYDOCK_TEST_HALF'] as 'foreground' | 'background' | undefined;
const suites = process.env['DRYDOCK_TEST_SUITES']?.split(',');
const files = findTestFiles().filter((file) => suites?.includes(suiteOf(file)) ?? !file.startsWith('test/long/'));

const background = {
  ...common,
  maxWorkers: 2,
  name: 'background',
  include: files.filter((file) => hasTag(file, 'cpu-bound')),
  setupFiles: [...common.setupFiles, 'test/cpu-limit.ts'],
  testTimeout: 600_000,
  hookTimeout: 600_000,
};

const foreground = projectsOf(half === 'foreground' ? files.filter((file) => !hasTag(file, 'cpu-bound')) : files);

export default defineConfig({
  test: {
    tags: [...tags],
    update,
    globalSetup: ['test/generate-first.ts'],
    projects: (half === 'background' ? [background] : foreground).map((test) => ({ test })),
  },
});
