import { execFileSync } from 'node:child_process';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { namedDesktopCode } from './desktop-code.ts';
import { root } from './root.ts';
import { readFingerprints } from './test-fingerprint.ts';
import { findTestFiles, findWalks, hasTag, isInLongSuite, nameOfWalk, walksConfig } from './test-kinds.ts';
import { extensionHostScript, runExtensionHost, runVitest } from './test-process.ts';
import { type Part, runParts } from './test-resume.ts';
import { exitWithTallies } from './test-tally.ts';

/*
 * test-long [NAME …] [--resume] [--list] [--shard 2/8] [-t PATTERN]: runs the tests that take minutes (kills, soaks,
 * many seeds, walks); with a NAME, only the files and walks whose names contain it. The whole name of a walk
 * also selects one of another suite. -t selects walks by these names too. Other flags go to vitest, as --flag=value.
 * Without a NAME, each sweep takes a sample: see test/long/sample.ts.
 * The top of each test says which environment variable makes it longer or shorter.
 */
const { values, positionals: names } = parseArgs({
  strict: false,
  options: {
    shard: { type: 'string', default: '1/1' },
    testNamePattern: { type: 'string', short: 't' },
    update: { type: 'boolean', short: 'u' },
  },
});
const { resume, list, shard, ...others } = values;
const [shardNumber = 0, shardCount = 0] = /^(\d+)\/(\d+)$/.exec(String(shard))?.slice(1).map(Number) ?? [];
const vitestFlags = Object.entries(others).map(([flag, value]) =>
  value === true ? `--${flag}` : `--${flag}=${value}`,
);
const laneCount = 2;
const extensionHostMsMax = 1_800_000;
const interruption = new AbortController();
const { signal } = interruption;
let built: Promise<void> | undefined;
let prepared: Promise<void> | undefined;

const walks = [
  ...findWalks()
    .filter((file) => isInLongSuite(file) || names.includes(nameOfWalk(file)))
    .map(walkPart),
  extensionHostPart(),
].filter(({ name }) => new RegExp(String(values.testNamePattern ?? '')).test(name));
// The parts with fixed ports come first, because they run one after another. The others fill the time beside them.
const all = [...walks, ...findTestFiles().filter(isInLongSuite).map(filePart)].toSorted(
  (one, other) => Number(other.needs === 'ports') - Number(one.needs === 'ports'),
);
const matches = (part: Part, name: string): boolean =>
  part.name.includes(path.normalize(name).replaceAll(path.sep, '/'));
const parts = all
  .filter((part) => names.length === 0 || names.some((name) => matches(part, name)))
  .filter((_, index) => index % shardCount === shardNumber - 1);
const failures = names
  .filter((name) => !all.some((part) => matches(part, name)))
  .map((name) => `no long test or walk has "${name}" in its name; see --list`);
if (shardNumber < 1 || shardNumber > shardCount)
  failures.push(`--shard takes a part and a count, such as 2/8, not "${shard}"`);

if (failures.length > 0) exitWithTallies([{ passed: 0, failures, skips: [] }]);
else if (list) console.log(parts.map(({ name }) => name).join('\n'));
else {
  for (const name of ['SIGINT', 'SIGTERM']) process.on(name, () => interruption.abort());
  if (names.length === 0) {
    process.env['SAMPLE'] ??= String(readSeedOfCommit());
    await prepareEditor(); // some test files package too, and two must not do that at once
  }
  const folder = path.join(root, '.vscode-test', 'long');
  const readTree = (): ((part: Part) => string) => {
    const fingerprintOf = readFingerprints(root, process.env);
    return ({ entries = [] }) => [fingerprintOf(entries), ...vitestFlags].join(' ');
  };
  const options = { folder, resumes: resume === true, laneCount, readFingerprints: readTree, signal, log: console.log };
  const tallies = await runParts(parts, options);
  console.log(`\nThis took ${Math.round(process.uptime() / 60)} minutes.`);
  exitWithTallies(tallies);
}

/** The same on every day and machine. */
function readSeedOfCommit(): number {
  return Number.parseInt(execFileSync('git', ['rev-parse', 'HEAD'], { cwd: root, encoding: 'utf8' }).slice(0, 6), 16);
}

function needsOf(file: string): Part['needs'] {
  return hasTag(file, 'whole-machine') ? 'machine' : hasTag(file, 'fixed-ports') ? 'ports' : undefined;
}

/** Each file gets its own vitest, which reports unhandled errors only at its end. */
function filePart(file: string): Part {
  return {
    name: file,
    entries: [file],
    needs: needsOf(file),
    async run() {
      if (process.env['DRYDOCK_TEST_DIST'] === undefined) await build();
      const env = { DRYDOCK_TEST_DIST: path.join(root, 'dist'), ...process.env }; // tests copy these bundles
      return runVitest(file, ['--config', 'test/long/vitest.config.ts', file, ...vitestFlags], { env, signal });
    },
  };
}

function walkPart(file: string): Part {
  const flags = vitestFlags.filter((flag) => !flag.startsWith('--testNamePattern'));
  return {
    name: nameOfWalk(file),
    entries: [file, walksConfig],
    needs: needsOf(file),
    async run() {
      await prepareEditor();
      const env = {
        DRYDOCK_TEST_DIST: path.join(root, 'dist'),
        ...process.env,
        ...(hasTag(file, 'also-long') && { LONG: '1' }),
      };
      return runVitest(file, ['--config', walksConfig, file, ...flags], { env, signal });
    },
  };
}

function extensionHostPart(): Part {
  const name = 'walks/extension-host';
  return {
    name,
    entries: [extensionHostScript],
    async run() {
      await prepareEditor();
      // Unlike spawn's own timeout, this also ends the wait for a program that ignores SIGTERM.
      const timeout = AbortSignal.timeout(extensionHostMsMax);
      return runExtensionHost(name, ['(long)'], { signal: AbortSignal.any([signal, timeout]) });
    },
  };
}

/** Builds once, also for parts that start at the same time. */
function build(): Promise<void> {
  return (built ??= import('./build.ts').then(({ buildAll }) => buildAll()));
}

/** Installs a browser and VS Code if they are missing, and packages the extension. Once, like `build`. */
function prepareEditor(): Promise<void> {
  const prepare = async (): Promise<void> => {
    (await import('./test-editor.ts')).ensureChromium();
    if (namedDesktopCode === undefined && process.platform !== 'win32')
      await (await import('./code-server.ts')).ensureCodeServer(console.log);
    await build();
    await (await import('./package.ts')).packageVsix();
  };
  return (prepared ??= prepare());
}
