import type { TestProjectInlineConfiguration } from 'vitest/config';
import { hasTag } from './test-kinds.ts';

type Project = NonNullable<TestProjectInlineConfiguration['test']>;

const setupFiles = [
  'test/compile-cache.ts',
  'test/resolve-sources.ts',
  'test/record-cpu-time.ts',
  'test/fixed-seed.ts',
  'test/support/setup.ts',
];

/** Which snapshots vitest rewrites. Without UPDATE=1, a missing or an obsolete one fails. */
export const update: 'all' | 'none' = process.env['UPDATE'] === '1' ? 'all' : 'none';

/** The settings of all projects. */
export const common = {
  pool: 'forks', // with threads, each program that a test starts would first copy the memory map of all workers
  // Node.js loads the TypeScript itself, which takes about half the CPU time of Vite's transforms.
  experimental: { viteModuleRunner: false, nodeLoader: false },
  maxWorkers: 3, // many tests wait for a cluster, so two cores keep up with three workers
  setupFiles,
  env: { DRYDOCK_DOWNLOADS: 'off' },
  testTimeout: 60_000, // only a test that hangs takes so long, also on a slow machine
  expect: { poll: { timeout: 40_000, interval: 20 } }, // the same for what a test waits for
  hookTimeout: 60_000, // many build a program first
  // Fewer garbage collections, without helper threads, for which no core is free.
  execArgv: [
    '--min-semi-space-size=64',
    '--max-semi-space-size=64',
    '--initial-old-space-size=512',
    '--no-flush-bytecode',
    '--single-threaded-gc',
  ],
  // To load and compile src takes longer than most files' tests, so the files of a project share their workers.
  isolate: false,
} satisfies Project;

/** A file that measures memory needs V8's usual limits too. */
const alone = { isolate: true, execArgv: [] } satisfies Project;

/**
 * Only Vite can replace a module that does not exist, such as 'vscode'. It loads the extension and the tests anew for
 * each file, and Node.js loads the rest of src once.
 */
const extension = {
  ...common,
  experimental: {},
  server: { deps: { external: [/\/src\/(?!editor\/extension\/|(.*\/)?(src|test)\/).*\.ts$/] } },
  setupFiles: ['test/reset-modules.ts', ...setupFiles],
} satisfies Project;

/** Sorts test files into vitest's projects by their tags. vitest runs the projects in the order of their names. */
export function projectsOf(files: readonly string[]): Project[] {
  const isolated = files.filter((file) => hasTag(file, 'isolated'));
  const sharing = files.filter((file) => !hasTag(file, 'isolated'));
  return [
    { ...common, ...alone, name: 'alone', include: isolated.filter((file) => !hasTag(file, 'mocks-vscode')) },
    {
      ...extension,
      ...alone,
      name: 'alone-extension',
      include: isolated.filter((file) => hasTag(file, 'mocks-vscode')),
    },
    { ...extension, name: 'extension', include: sharing.filter((file) => hasTag(file, 'mocks-vscode')) },
    {
      // Virtual time waits for all that its process does, and other tests may leave work behind.
      ...common,
      name: 'in-virtual-time',
      include: files.filter((file) => hasTag(file, 'virtual-time')),
    },
    {
      // Vitest has to see each import to replace it.
      ...common,
      ...alone,
      name: 'mocking',
      include: files.filter((file) => hasTag(file, 'mocks')),
      experimental: { viteModuleRunner: false },
      setupFiles: setupFiles.filter((file) => file !== 'test/resolve-sources.ts'),
    },
    {
      ...common,
      name: 'shared',
      include: sharing.filter((file) => !hasTag(file, 'mocks-vscode', 'virtual-time', 'mocks')),
    },
  ];
}
