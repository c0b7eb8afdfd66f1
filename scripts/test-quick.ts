import { execFileSync, spawn } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { root } from './root.ts';
import { findTestFiles, walksConfig } from './test-kinds.ts';
import { touchedTests, touchedWalks } from './touched-tests.ts';

/*
 * test-quick [COMMIT]: lints the files that differ from the commit, checks all types, and runs the tests and lessons
 * that these files touch. Without a commit, it takes what is not committed yet, or else the last commit.
 */
const git = (...args: string[]): string[] => execFileSync('git', args, { cwd: root, encoding: 'utf8' }).split('\0');
const changedSince = (commit: string): string[] =>
  [...git('diff', '--name-only', '-z', commit), ...git('ls-files', '--others', '--exclude-standard', '-z')].filter(
    Boolean,
  );

const uncommitted = changedSince(process.argv[2] ?? 'HEAD');
const changed = uncommitted.length > 0 || process.argv[2] !== undefined ? uncommitted : changedSince('HEAD~1');
const testFiles = findTestFiles().filter((file) => !file.startsWith('test/long/'));
const tests = touchedTests(
  changed,
  new Map(testFiles.map((file) => [file, readFileSync(path.join(root, file), 'utf8')])),
);
const isThere = (file: string): boolean => existsSync(path.join(root, file));
const lessons = [...new Set(changed.map((file) => file.split('/', 2).join('/')))].filter(
  (folder) => folder.startsWith('lessons/') && isThere(`${folder}/lesson.yaml`),
);
const walks = touchedWalks(changed);
/** Windows limits the length of a command line. */
const linted = changed.length > 200 ? ['.'] : changed.filter(isThere);
console.log(
  `${changed.length} changed files touch ${tests.length} test files, ${walks.length} walks and ${lessons.length} lessons`,
);

const tsc = ['node_modules/typescript/bin/tsc', '--noEmit', '-p'];
const results = await Promise.all([
  linted.length === 0 || run('node_modules/@biomejs/biome/bin/biome', 'check', '--no-errors-on-unmatched', ...linted),
  run(...tsc, '.'),
  run(...tsc, 'webview'),
]);
const vitest = ['node_modules/vitest/vitest.mjs', 'run'];
if (tests.length > 0) results.push(await run(...vitest, ...tests));
if (lessons.length > 0) results.push(await run('scripts/lesson.ts', 'check', ...lessons));
if (walks.length > 0)
  results.push((await run('scripts/package.ts')) && (await run(...vitest, '--config', walksConfig, ...walks)));
process.exit(results.every(Boolean) ? 0 : 1);

/** Runs a script with this Node.js. Resolves with true if it succeeds. */
function run(...args: string[]): Promise<boolean> {
  const child = spawn(process.execPath, ['--disable-warning=ExperimentalWarning', ...args], {
    cwd: root,
    stdio: 'inherit',
  });
  return new Promise((resolve) => child.once('exit', (code) => resolve(code === 0)));
}
