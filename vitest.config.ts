import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { defineConfig } from 'vitest/config';
import { root } from './scripts/root.ts';

const files = globSync('test/**/*.test.ts', { cwd: root })
  .map((file) => file.replaceAll(path.sep, '/'))
  .filter((file) => !file.startsWith('test/long/')); // npm run test:long

/**
 * A test file needs a process of its own if it replaces modules, may end while one loads, or measures the memory or the
 * time of its process. The transcripts of kubectl are with them, because some of their commands have a timeout.
 */
const needsOwnProcess = (file: string) =>
  file === 'test/tools/kubectl/transcripts.test.ts' ||
  /\bvi\.(mock|dynamicImportSettled)\(|\bperformance\.now\(|Usage\(|ActiveResources|EventLoopDelay|\/(heap|holds)\.ts'/.test(
    readFileSync(path.join(root, file), 'utf8'),
  );

const common = {
  pool: 'forks', // with threads, each program that a test starts would first copy the memory map of all workers
  setupFiles: 'test/fixed-seed.ts',
  env: { DRYDOCK_DOWNLOADS: 'off' },
  testTimeout: 60_000, // only a test that hangs takes so long, also on a slow machine
  expect: { poll: { timeout: 40_000, interval: 20 } }, // the same for what a test waits for
  hookTimeout: 60_000, // many build a program first
} as const;

const inGroup = (groupOrder: number, maxWorkers: number) => ({ sequence: { groupOrder }, maxWorkers });

export default defineConfig({
  test: {
    globalSetup: ['test/generate-first.ts'],
    projects: [
      // These run first, and only two at once, because some of them measure time.
      { test: { ...common, ...inGroup(0, 2), name: 'alone', include: files.filter(needsOwnProcess) } },
      // Loading src takes longer than most files' tests, so all other files share the modules that a worker has loaded.
      // Many of them wait for a cluster, so two cores keep up with three workers.
      {
        test: {
          ...common,
          ...inGroup(1, 3),
          name: 'shared',
          include: files.filter((file) => !needsOwnProcess(file)),
          isolate: false,
        },
      },
    ],
  },
});
