import { defineConfig } from 'vitest/config';
import { root } from '../../scripts/root.ts';

/** One file at a time: each of these tests keeps the machine busy by itself. */
export default defineConfig({
  root,
  test: {
    include: [
      'test/long/**/*.test.ts',
      'test/kubectl/transcripts.test.ts',
      'test/docker/docker-transcripts.test.ts',
      'test/workflow/scripts.test.ts',
    ],
    env: { LONG: '1' },
    globalSetup: ['test/generate-first.ts'],
    pool: 'threads',
    fileParallelism: false,
    testTimeout: 1_800_000,
    hookTimeout: 120_000,
  },
});
