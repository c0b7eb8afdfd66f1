import { execFileSync, spawn } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { generateSchema } from './generate-schema.ts';
import { readImporters } from './import-graph.ts';
import { root } from './root.ts';
import { findTestFiles, walksConfig } from './test-kinds.ts';
import { touchedTests, touchedWalks } from './touched-tests.ts';
import { typeChecks } from './type-checks.ts';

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
const isThere = (file: string): boolean => existsSync(path.join(root, file));
const read = (file: string): string => readFileSync(path.join(root, file), 'utf8');
const sources = git('ls-files', '-z', '--cached', '--others', '--exclude-standard', '*.ts', '*.tsx').filter(
  (file) => file !== '' && isThere(file),
);
const importers = readImporters(root, sources);
const testFiles = findTestFiles().filter((file) => !file.startsWith('test/long/'));
const withProgram = findUsersOfProgram();
const { chosen: tests, further } = touchedTests(changed, {
  texts: new Map(testFiles.map((file) => [file, read(file)])),
  importers,
  isSlow: (file) => withProgram.has(file),
});
const lessons = [...new Set(changed.map((file) => file.split('/', 2).join('/')))].filter(
  (folder) => folder.startsWith('lessons/') && isThere(`${folder}/lesson.yaml`),
);
const walks = touchedWalks(changed);
/** Windows limits the length of a command line. */
const linted = changed.length > 200 ? ['.'] : changed.filter(isThere);
console.log(
  `${changed.length} changed files touch ${tests.length} test files, ${walks.length} walks and ${lessons.length} lessons`,
);

await generateSchema(); // the types need it
const vitest = ['node_modules/vitest/vitest.mjs', 'run'];
const results = await Promise.all([
  linted.length === 0 || run('node_modules/@biomejs/biome/bin/biome', 'check', '--no-errors-on-unmatched', ...linted),
  ...typeChecks.map(({ args }) => run(...args)),
  tests.length === 0 || runTests(),
]);
if (lessons.length > 0) results.push(await run('scripts/lesson.ts', 'check', ...lessons));
if (walks.length > 0)
  results.push((await run('scripts/package.ts')) && (await run(...vitest, '--config', walksConfig, ...walks)));
console.log(`This took ${Math.round(process.uptime())} s. ${further.length} further test files may reach the change.`);
process.exit(results.every(Boolean) ? 0 : 1);

/** The files that run the bundled `drydock`, themselves or through a helper. Its build alone takes most of a minute. */
function findUsersOfProgram(): ReadonlySet<string> {
  const users = new Set(
    [...(importers.get('test/support/program.ts') ?? [])].filter((file) => read(file).includes('buildProgram(')),
  );
  for (const file of users) for (const importer of importers.get(file) ?? []) users.add(importer);
  return users;
}

/** Without one build for all, each worker would bundle the program again. */
async function runTests(): Promise<boolean> {
  if (tests.some((file) => withProgram.has(file))) {
    if (!(await run('scripts/build.ts'))) return false;
    process.env['DRYDOCK_TEST_DIST'] = path.join(root, 'dist');
  }
  return run(...vitest, ...tests);
}

/** Runs a script with this Node.js. Resolves with true if it succeeds. */
function run(...args: string[]): Promise<boolean> {
  const child = spawn(process.execPath, ['--disable-warning=ExperimentalWarning', ...args], {
    cwd: root,
    stdio: 'inherit',
  });
  return new Promise((resolve) => child.once('exit', (code) => resolve(code === 0)));
}
