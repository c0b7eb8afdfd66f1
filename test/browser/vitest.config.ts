import { defineConfig } from 'vitest/config';
import { root } from '../../scripts/root.ts';
import { tags } from '../../scripts/test-kinds.ts';

/** The walks, one at a time: some need fixed ports. test:long starts two such runs side by side. */
export default defineConfig({
  root,
  test: {
    include: ['test/browser/*.test.ts'],
    tags: [...tags],
    fileParallelism: false,
    pool: 'forks',
    // Node.js loads the TypeScript itself. Vite would rewrite the functions that Playwright sends to a page.
    experimental: { viteModuleRunner: false, nodeLoader: false },
    setupFiles: [
      'test/compile-cache.ts',
      'test/resolve-sources.ts',
      'test/record-cpu-time.ts',
      'test/support/setup.ts',
    ],
    disableConsoleIntercept: true, // each step prints one line as it ends
    testTimeout: 1_800_000,
    hookTimeout: 120_000,
  },
});
