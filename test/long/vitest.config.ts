import { defineConfig } from 'vitest/config';
import { root } from '../../scripts/root.ts';
import { findTestFiles, isInLongSuite, tags } from '../../scripts/test-kinds.ts';
import { projectsOf, update } from '../../scripts/test-projects.ts';

const files = findTestFiles().filter(isInLongSuite);
const isOwn = (file: string): boolean => file.startsWith('test/long/');

/** Each file gets its own process. Only the files of this folder may download packages. */
const projects = [
  ...projectsOf(files.filter(isOwn)).map((project) => ({ ...project, name: `long-${project.name}`, env: {} })),
  ...projectsOf(files.filter((file) => !isOwn(file))),
].map((project) => ({
  ...project,
  root,
  env: { ...project.env, LONG: '1' },
  isolate: true,
  execArgv: [],
  maxWorkers: 1,
  testTimeout: 1_800_000,
  hookTimeout: 120_000,
}));

export default defineConfig({
  root,
  test: {
    tags: [...tags],
    update,
    globalSetup: ['test/generate-first.ts'],
    projects: projects.map((test) => ({ test })),
  },
});
