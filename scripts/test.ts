import { type ChildProcess, execFile } from 'node:child_process';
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
import { type EditorNeed, ensureChromium, findObstacle, tallyOfObstacle } from './test-editor.ts';
import { findTestFiles, findWalks, hasTag, nameOfWalk, type Suite, suiteOf, walksConfig } from './test-kinds.ts';
import { runExtensionHost, runVitest } from './test-process.ts';
import { exitWithTallies, type Tally } from './test-tally.ts';
import { typeChecks } from './type-checks.ts';

/** A walk, or the extension host's tests. */
interface EditorTest {
  readonly name: string;
  readonly suite: Suite;
  readonly need: EditorNeed;
  run(): Promise<Tally>;
}

/*
 * test [--all | --rest]: runs the core suite; with --all, the rest too; with --rest, only the rest.
 * What only computes runs at a low priority, and so uses the cores while other tests wait.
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
const download = runnable.some(({ need }) => need !== 'browser') && downloadVsCode().catch(console.error);
console.log('Building and packaging the extension …');
await part('build and package', async () => {
  await packageVsix();
  process.env['DRYDOCK_TEST_DIST'] = path.join(root, 'dist'); // tests copy these bundles, and build none
});
// These walks open no fixed port, so they may run beside the lessons. The site is built from the download.
const early = runnable.filter(({ need, suite }) => need === 'browser' || suite === 'core');
const walks = Promise.resolve(download).then(() => testEditor(early));
await vitest('foreground');
await download;
// One browser runs at a time: several starve each other on a slow machine, and the background fills the idle core.
await walks;
await testEditor(runnable.filter((test) => !early.includes(test)));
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
    `Left out: ${count} test files, among them most lessons, the extension, Why?, the releases' stored data, and the ` +
    'details of tools and images; the panels, the site and typing in a browser. npm run test:all adds them.'
  );
}

async function planEditorTests(): Promise<{ runnable: EditorTest[]; blocked: Tally[] }> {
  const means = { platform: process.platform, hasBrowser: ensureChromium(), hasDesktopCode: await canRunDesktopCode() };
  const tests: readonly EditorTest[] = [
    {
      name: 'extension host',
      suite: 'rest',
      need: 'extension host',
      run: () => runExtensionHost('extension host', []),
    },
    ...findWalks().map(
      (file): EditorTest => ({
        name: nameOfWalk(file),
        suite: suiteOf(file),
        need: hasTag(file, 'browser-only') ? 'browser' : 'window',
        run: () => runVitest(file, ['--config', walksConfig, file], { stdio: 'pipe' }, forwardOutput),
      }),
    ),
  ];
  const plan = { runnable: [] as EditorTest[], blocked: [] as Tally[] };
  for (const test of tests) {
    if (!suites.includes(test.suite)) continue;
    const obstacle = findObstacle(test.need, means);
    if (obstacle === undefined) plan.runnable.push(test);
    else plan.blocked.push(tallyOfObstacle(test.name, obstacle, process.env));
  }
  return plan;
}

async function downloadVsCode(): Promise<void> {
  if (namedDesktopCode !== undefined) return;
  if (process.platform !== 'win32') await ensureCodeServer(() => undefined);
  else process.env['DESKTOP_CODE'] = await (await import('@vscode/test-electron')).downloadAndUnzipVSCode();
}

async function checkInBackground(): Promise<void> {
  if (suites.includes('core'))
    await Promise.all([
      ...typeChecks.map(({ name, args }) => part(name, () => run(...args))),
      part('format and lint', () => run('node_modules/@biomejs/biome/bin/biome', 'check', '.')),
    ]);
  if (suites.includes('rest')) await vitest('background');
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

/** Runs a half of the test files. */
async function vitest(half: 'foreground' | 'background'): Promise<void> {
  const args = ['--reporter=json', `--outputFile.json=${path.join(results, `vitest-${half}.json`)}`];
  const env = { ...process.env, DRYDOCK_TEST_HALF: half, DRYDOCK_TEST_SUITES: suites.join() };
  const tally = await runVitest(`vitest, ${half} half`, args, { env, stdio: 'pipe' }, (child) => {
    if (half === 'background') lowerPriority(child);
    forwardOutput(child);
  });
  tallies.push(tally);
}

/** Through a pipe, vitest prints whole lines, which can mix with those of others. */
function forwardOutput({ stdout, stderr }: ChildProcess): void {
  for (const stream of [stdout, stderr]) stream?.pipe(process.stdout);
}

/** Runs these tests one after another. */
async function testEditor(tests: readonly EditorTest[]): Promise<void> {
  for (const { name, run } of tests) {
    const started = performance.now();
    const tally = await run();
    tallies.push(tally);
    console.log(
      `${tally.failures.length === 0 ? 'ok   ' : 'FAIL '} ${name} (${Math.round(performance.now() - started)} ms)`,
    );
  }
}

/** Runs a script at a low priority. If it fails, the error has what it printed. */
function run(...args: readonly string[]): Promise<void> {
  return new Promise((resolve, reject) => {
    const child = execFile(process.execPath, args, { cwd: root }, (error, stdout, stderr) =>
      error === null ? resolve() : reject(new Error(`${stdout}${stderr}`.trim() || error.message)),
    );
    lowerPriority(child);
  });
}

/** The programs that the child starts inherit its priority. */
function lowerPriority({ pid }: ChildProcess): void {
  if (pid !== undefined) setPriority(pid, Math.max(getPriority(), constants.priority.PRIORITY_BELOW_NORMAL));
}
