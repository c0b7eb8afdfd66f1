import { defineConfig } from 'vitest/config';
import { root } from '../../scripts/root.ts';
import { findTestFiles, hasTag, isInLongSuite, tags } from '../../scripts/test-kinds.ts';

/** One file at a time: each of these tests keeps the machine busy by itself. */
const common = { root, env: { LONG: '1' }, fileParallelism: false, testTimeout: 1_800_000, hookTimeout: 120_000 };

/** Virtual time can't tell that a thread is idle, or that it waits for Vite. So Node.js loads these itself, in a process. */
const lessons = {
  ...common,
  name: 'lessons',
  include: findTestFiles().filter((file) => file.startsWith('test/long/') && hasTag(file, 'isolated')),
  experimental: { viteModuleRunner: false, nodeLoader: false },
  setupFiles: ['test/compile-cache.ts', 'test/resolve-sources.ts', 'test/support/setup.ts'],
  pool: 'forks',
};

const long = {
  ...common,
  name: 'long',
  include: ['test/long/**/*.test.ts'],
  exclude: lessons.include,
  setupFiles: ['test/support/setup.ts'],
  pool: 'threads',
};

const slowFiles = findTestFiles().filter((file) => isInLongSuite(file) && !file.startsWith('test/long/'));

/** With the settings of the main configuration that they rely on. */
const slow = {
  ...common,
  name: 'slow',
  include: slowFiles.filter((file) => !hasTag(file, 'isolated')),
  env: { ...common.env, DRYDOCK_DOWNLOADS: 'off' },
  setupFiles: ['test/fixed-seed.ts', 'test/support/setup.ts'],
  expect: { poll: { timeout: 40_000, interval: 20 } },
  pool: 'forks',
};

const slowIsolated = {
  ...slow,
  name: 'slow-isolated',
  include: slowFiles.filter((file) => hasTag(file, 'isolated')),
  experimental: lessons.experimental,
  setupFiles: [...lessons.setupFiles, 'test/fixed-seed.ts'],
};

export default defineConfig({
  root,
  test: {
    tags: [...tags],
    globalSetup: ['test/generate-first.ts'],
    projects: [{ test: lessons }, { test: long }, { test: slow }, { test: slowIsolated }],
  },
});
