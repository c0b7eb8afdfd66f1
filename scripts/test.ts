import { type ChildProcess, execFile, spawn, spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { constants, getPriority, setPriority } from 'node:os';
import path from 'node:path';
import { findChromium } from './browser.ts';
import { ensureCodeServer } from './code-server.ts';
import { canRunDesktopCode } from './desktop-code.ts';
import { generateSchema } from './generate-schema.ts';
import { packageVsix } from './package.ts';
import { root } from './root.ts';
import { exitStatusOf, runSuite } from './test-process.ts';
import { exitWithTallies, type Tally, tallyArguments, tallyOfVitest } from './test-tally.ts';
import { quickWalks } from './test-walks.ts';

/*
 * Runs all checks: types, tidiness, unit tests, simulation, real clients, the extension host, a browser.
 * The suites that wait in real time run one after another. What only computes runs beside them at a low priority, and
 * so uses the cores while they wait.
 * The last line is the sum of all parts: `N passed, N failed, N skipped`.
 */

process.env['DRYDOCK_DOWNLOADS'] = 'off'; // for every cluster that a test starts

const tallies: Tally[] = [];
const results = path.join(root, '.vscode-test', 'results');
await rm(results, { recursive: true, force: true });

await part('schema', generateSchema); // the types and the tests need it
const background = checkInBackground();
await part('build and package', async () => {
  await packageVsix();
  process.env['DRYDOCK_TEST_DIST'] = path.join(root, 'dist'); // tests copy these bundles, and build none
});
const noBrowser =
  process.platform === 'win32'
    ? 'code-server is not made for Windows'
    : (findChromium() ?? installChromium()) === undefined && 'no Chromium, and it could not be installed';
// VS Code is downloaded while the other tests run. If that fails, the first suite tries again and reports it.
const download = noBrowser || ensureCodeServer(() => undefined).catch(() => undefined);
await vitest('foreground');
await download;
// The extension host mostly waits, and the panels need no VS Code, so they share the cores.
const panels = noBrowser || suite('panels', 'test/browser/run.ts', ['panels']);
if (noBrowser && !(await canRunDesktopCode())) skip(`extension host: no desktop VS Code can be had, and ${noBrowser}`);
else await suite('extension host', 'test/extension-host/run.ts');
await panels;
// The other walks are in the long suite: each needs a VS Code of its own, which is slow to start.
if (noBrowser) skip(`browser walk: ${noBrowser}`);
else
  await suite(
    'browser walk',
    'test/browser/run.ts',
    quickWalks.filter((name) => name !== 'panels'),
  );
await background;

exitWithTallies(tallies);

async function checkInBackground(): Promise<void> {
  const tsc = ['typescript/bin/tsc', '--noEmit', '--singleThreaded', '-p'] as const; // more threads repeat work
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

/** Runs a half of the test files. The background half prints at its end, so that the lines of two suites don't mix. */
async function vitest(half: 'foreground' | 'background'): Promise<void> {
  const output = path.join(results, `vitest-${half}.json`);
  const tallyFile = path.join(results, `tally-${half}.json`);
  const program = path.join(root, 'node_modules', 'vitest', 'vitest.mjs');
  const child = spawn(
    process.execPath,
    [program, 'run', ...tallyArguments(tallyFile), '--reporter=json', `--outputFile.json=${output}`],
    {
      cwd: root,
      env: { ...process.env, DRYDOCK_TEST_HALF: half, DRYDOCK_TEST_SUITES: 'core,rest' },
      stdio: half === 'foreground' ? 'inherit' : 'pipe',
    },
  );
  if (half === 'background') lowerPriority(child);
  const printed: Buffer[] = [];
  for (const stream of [child.stdout, child.stderr]) stream?.on('data', (chunk: Buffer) => printed.push(chunk));
  const status = await exitStatusOf(child);
  await new Promise((resolve) => process.stdout.write(Buffer.concat(printed), resolve));
  tallies.push(tallyOfVitest(`vitest, ${half} half`, tallyFile, status));
}

async function suite(name: string, script: string, args: readonly string[] = []): Promise<void> {
  const started = performance.now();
  const tally = await runSuite(name, script, args);
  tallies.push(tally);
  console.log(
    `${tally.failures.length === 0 ? 'ok   ' : 'FAIL '} ${name} (${Math.round(performance.now() - started)} ms)`,
  );
}

function skip(reason: string): void {
  tallies.push({ passed: 0, failures: [], skips: [reason] });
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

/** As root on a system with apt, installs Chromium, a Korean font, and the shells that tests of the terminal use. */
function installChromium(): string | undefined {
  if (process.getuid?.() !== 0 || !existsSync('/usr/bin/apt-get')) return undefined;
  const packages = 'chromium fonts-nanum zsh fish';
  console.log(`There is no Chromium. Installing these system packages with apt-get: ${packages}`);
  const command = `apt-get update -qq && apt-get install -y -qq --no-install-recommends ${packages}`;
  spawnSync('sh', ['-c', command], { stdio: ['ignore', 'ignore', 'inherit'] });
  return findChromium();
}
