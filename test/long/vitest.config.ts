import { defineConfig } from 'vitest/config';
import { root } from '../../scripts/root.ts';

/** One file at a time: each of these tests keeps the machine busy by itself. */
export default defineConfig({
  root,
  test: {
    include: [
      'test/long/**/*.test.ts',
      'test/tools/kubectl/transcripts.test.ts',
      'test/tools/docker/docker-transcripts.test.ts',
      'test/tools/workflow/scripts.test.ts',
      'test/tools/in-container/scripts.test.ts',
    ],
    env: { LONG: '1' },
    globalSetup: ['test/generate-first.ts'],
    pool: 'threads',
    fileParallelism: false,
    testTimeout: 1_800_000,
    hookTimeout: 120_000,
  },
});
