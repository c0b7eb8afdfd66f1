import { defineConfig } from 'vitest/config';
import { findTestFiles, hasTag, suiteOf, tags } from './scripts/test-kinds.ts';

/** npm test runs vitest twice at the same time, and names the half and the suites. Without them, all files run. */
const half = process.env['DRYDOCK_TEST_HALF'] as 'foreground' | 'background' | undefined;
const suites = process.env['DRYDOCK_TEST_SUITES']?.split(',');
const files = findTestFiles().filter((file) => suites?.includes(suiteOf(file)) ?? !file.startsWith('test/long/'));
const sharing = files.filter((file) => !hasTag(file, 'isolated', 'mocks', 'mocks-vscode'));

const setupFiles = [
  'test/compile-cache.ts',
  'test/resolve-sources.ts',
  'test/record-cpu-time.ts',
  'test/fixed-seed.ts',
  'test/support/setup.ts',
];

const common = {
  pool: 'forks', // with threads, each program that a test starts would first copy the memory map of all workers
  // Node.js loads the TypeScript itself, which takes about half the CPU time of Vite's transforms.
  experimental: { viteModuleRunner: false, nodeLoader: false },
  maxWorkers: 3, // many tests wait for a cluster, so two cores keep up with three workers
  setupFiles,
  env: { DRYDOCK_DOWNLOADS: 'off' },
  testTimeout: 60_000, // only a test that hangs takes so long, also on a slow machine
  expect: { poll: { timeout: 40_000, interval: 20 } }, // the same for what a test waits for
  hookTimeout: 60_000, // many build a program first
} as const;

const alone = {
  ...common,
  name: 'alone',
  include: files.filter((file) => hasTag(file, 'isolated')),
};

// Only Vite can replace a module that does not exist, such as 'vscode'. These tests replace only what the extension
// imports, so Node.js loads the rest of src.
const extension = {
  ...common,
  name: 'extension',
  include: files.filter((file) => hasTag(file, 'mocks-vscode')),
  experimental: {},
  server: { deps: { external: [/\/src\/(?!editor\/extension\/|(.*\/)?(src|test)\/).*\.ts$/] } },
};

// Vitest has to see each import to replace it.
const mocking = {
  ...common,
  name: 'mocking',
  include: files.filter((file) => hasTag(file, 'mocks')),
  experimental: { viteModuleRunner: false },
  setupFiles: setupFiles.filter((file) => file !== 'test/resolve-sources.ts'),
};

// Loading src takes longer than most files' tests, so all other files share the modules that a worker has loaded.
const shared = {
  ...common,
  name: 'shared',
  include: half === 'foreground' ? sharing.filter((file) => !hasTag(file, 'cpu-bound')) : sharing,
  isolate: false,
  // Fewer garbage collections, without helper threads, for which no core is free.
  execArgv: [
    '--min-semi-space-size=64',
    '--max-semi-space-size=64',
    '--initial-old-space-size=512',
    '--no-flush-bytecode',
    '--single-threaded-gc',
  ],
};

const background = () => ({
  ...shared,
  maxWorkers: 2,
  name: 'background',
  include: sharing.filter((file) => hasTag(file, 'cpu-bound')),
  setupFiles: [...setupFiles, 'test/cpu-limit.ts'],
  testTimeout: 600_000,
  hookTimeout: 600_000,
});

export default defineConfig({
  test: {
    tags: [...tags],
    update: process.env['UPDATE'] === '1' ? 'all' : 'none', // otherwise a missing or an obsolete snapshot fails
    globalSetup: ['test/generate-first.ts'],
    projects:
      half === 'background' ? [{ test: background() }] : [alone, extension, mocking, shared].map((test) => ({ test })),
  },
});
