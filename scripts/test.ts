import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { mkdir, rm, writeFile } from 'node:fs/promises';
import { constants, getPriority, setPriority } from 'node:os';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { ensureCodeServer } from './code-server.ts';
import { readCpuMs } from './cpu-time.ts';
import { canRunDesktopCode, namedDesktopCode } from './desktop-code.ts';
import { generateSchema } from './generate-schema.ts';
import { packageVsix } from './package.ts';
import { root } from './root.ts';
import { ensureChromium, findObstacle, tallyOfObstacle } from './test-editor.ts';
import { findTestFiles, type Suite, suiteOf } from './test-kinds.ts';
import { exitStatusOf, runSuite } from './test-process.ts';
import { exitWithTallies, type Tally, tallyArguments, tallyOfVitest } from './test-tally.ts';
import { chooseWalks } from './test-walks.ts';

/*
 * test [--all | --rest]: runs the core suite; with --all, the rest too; with --rest, only the rest.
 * The tests that wait in real time run one after another. What only computes runs beside them at a low priority, and
 * so uses the cores while they wait.
 * The last line is the sum of all parts: `N passed, N failed, N skipped`.
 */
const { all, rest } = parseArgs({ options: { all: { type: 'boolean' }, rest: { type: 'boolean' } } }).values;
const suites: readonly Suite[] = rest ? ['rest'] : all ? ['core', 'rest'] : ['core'];

process.env['DRYDOCK_DOWNLOADS'] = 'off'; // for every cluster that a test starts

const tallies: Tally[] = [];
const results = path.join(root, '.vscode-test', 'results', suites.join('-'));
await rm(results, { recursive: true, force: true });

await part('schema', generateSchema); // the types and the tests need it
const background = checkInBackground();
const { runnable, blocked } = await planEditorTests();
for (const { skips, failures } of blocked) console.log(...skips, ...failures);
const download = runnable.some((name) => name !== 'panels') && downloadVsCode().catch(console.error);
console.log('Building and packaging the extension …');
await part('build and package', async () => {
  await packageVsix();
  process.env['DRYDOCK_TEST_DIST'] = path.join(root, 'dist'); // tests copy these bundles, and build none
});
await vitest('foreground');
await download;
// The tests in VS Code often wait, and the panels need no VS Code, so they share the cores.
const panels = runnable.includes('panels') && testEditor('panels');
for (const name of runnable) if (name !== 'panels') await testEditor(name);
await panels;
await background;

await saveCpuTimes();
const [seconds, cpuSeconds] = [process.uptime(), readCpuMs() / 1000].map(Math.round);
console.log(`\nThis took ${seconds} s, and ${cpuSeconds} s of CPU time. ${describeLeftOut()}`);
exitWithTallies([...tallies, ...blocked]);

/** Lists the test files by their CPU time in seconds, the costliest first. */
async function saveCpuTimes(): Promise<void> {
  const files = tallies.flatMap(({ cpuMs = {} }) => Object.entries(cpuMs)).sort(([, a], [, b]) => b - a);
  const lines = files.map(([file, cpuMs]) => `${(cpuMs / 1000).toFixed(1)}\t${file}\n`);
  await mkdir(results, { recursive: true });
  await writeFile(path.join(results, 'cpu-time.tsv'), lines.join(''));
}

function describeLeftOut(): string {
  if (suites.includes('rest')) return 'Left out: kills, soaks, real tools and most browser tests (npm run test:long).';
  const count = findTestFiles().filter((file) => suiteOf(file) === 'rest').length;
  return (
    `Left out: ${count} test files, among them most lessons, the releases' stored data, the puzzles, and the details ` +
    'of tools and images; the extension host; the panels and typing in a browser. npm run test:all adds them.'
  );
}

async function planEditorTests(): Promise<{ runnable: string[]; blocked: Tally[] }> {
  const means = { platform: process.platform, hasBrowser: ensureChromium(), hasDesktopCode: await canRunDesktopCode() };
  const plan = { runnable: [] as string[], blocked: [] as Tally[] };
  for (const { name, suite } of [{ name: 'extension host', suite: 'rest' } as const, ...chooseWalks()]) {
    if (!suites.includes(suite)) continue;
    const obstacle = findObstacle(name, means);
    if (obstacle === undefined) plan.runnable.push(name);
    else plan.blocked.push(tallyOfObstacle(name, obstacle, process.env));
  }
  return plan;
}

async function downloadVsCode(): Promise<void> {
  if (namedDesktopCode !== undefined) return;
  if (process.platform !== 'win32') await ensureCodeServer(() => undefined);
  else process.env['DESKTOP_CODE'] = await (await import('@vscode/test-electron')).downloadAndUnzipVSCode();
}

async function checkInBackground(): Promise<void> {
  const tsc = ['typescript/bin/tsc', '--noEmit', '--singleThreaded', '-p'] as const; // more threads repeat work
  if (suites.includes('core'))
    await Promise.all([
      part('types', () => run(...tsc, '.')),
      part('format and lint', () => run('@biomejs/biome/bin/biome', 'check', '.')),
      part('types of the webviews', () => run(...tsc, 'webview')),
    ]);
  await vitest('background');
}

/** Runs one check. It passes if it does not throw. */
async function part(name: string, check: () => Promise<void>): Promise<void> {
  const started = performance.now();
  try {
    await check();
    tallies.push({ passed: 1, failures: [], skips: [] });
    console.log(`ok    ${name} (${Math.round(performance.now() - started)} ms)`);
  } catch (error) {
    const failure = `${name}: ${error instanceof Error ? error.message : String(error)}`;
    tallies.push({ passed: 0, failures: [failure], skips: [] });
    console.log(`FAIL  ${failure}`);
  }
}

/** Runs a half of the test files. Through a pipe, vitest prints whole lines, which can mix with those of others. */
async function vitest(half: 'foreground' | 'background'): Promise<void> {
  const output = path.join(results, `vitest-${half}.json`);
  const tallyFile = path.join(results, `tally-${half}.json`);
  const program = path.join(root, 'node_modules', 'vitest', 'vitest.mjs');
  const child = spawn(
    process.execPath,
    [program, 'run', ...tallyArguments(tallyFile), '--reporter=json', `--outputFile.json=${output}`],
    {
      cwd: root,
      env: { ...process.env, DRYDOCK_TEST_HALF: half, DRYDOCK_TEST_SUITES: suites.join() },
      stdio: 'pipe',
    },
  );
  if (half === 'background') lowerPriority(child);
  for (const stream of [child.stdout, child.stderr]) stream.pipe(process.stdout);
  const status = await exitStatusOf(child);
  tallies.push(tallyOfVitest(`vitest, ${half} half`, tallyFile, status));
}

async function testEditor(name: string): Promise<void> {
  const started = performance.now();
  const tally = await (name === 'extension host'
    ? runSuite(name, 'test/extension-host/run.ts', [])
    : runSuite(name, 'test/browser/run.ts', [name]));
  tallies.push(tally);
  console.log(
    `${tally.failures.length === 0 ? 'ok   ' : 'FAIL '} ${name} (${Math.round(performance.now() - started)} ms)`,
  );
}

/** Runs a program of a package at a low priority. If it fails, the error has what it printed. */
function run(program: string, ...args: readonly string[]): Promise<void> {
  return new Promise((resolve, reject) => {
    const child = execFile(
      process.execPath,
      [path.join(root, 'node_modules', program), ...args],
      { cwd: root },
      (error, stdout, stderr) =>
        error === null ? resolve() : reject(new Error(`${stdout}${stderr}`.trim() || error.message)),
    );
    lowerPriority(child);
  });
}

/** The programs that the child starts inherit its priority. */
function lowerPriority({ pid }: ChildProcess): void {
  if (pid !== undefined) setPriority(pid, Math.max(getPriority(), constants.priority.PRIORITY_BELOW_NORMAL));
}
