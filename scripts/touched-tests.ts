import path from 'node:path';

const textRules = 'course dead-ends diagram glossary layout-languages minutes reading summary variants voice words';

/** Tests that read files without importing them, by the start of their path in test/. */
const readers: readonly (readonly [files: RegExp, tests: readonly string[]])[] = [
  [/\.md$/, ['docs/']],
  [/^lessons\/(?!practice\/)/, ['editor/book/', ...textRules.split(' ').map((name) => `editor/lessons/${name}.`)]],
  [/^lessons\/practice\//, ['editor/practice/', 'releases/practice.']],
  [/^(src|webview)\/(?!.*\.md$)|^media\/l10n/, ['tidy/', 'editor/extension/korean.']],
  [/^media\/l10n/, ['editor/lessons/voice.']],
];

/** The files of the walks that draw a changed page. All but `panels` start VS Code. */
export function touchedWalks(changed: readonly string[]): string[] {
  const byPage: Readonly<Record<string, string>> = {
    course: 'course',
    dashboard: 'platform',
    logs: 'workloads',
    preview: 'sample',
    read: 'course',
    trial: 'run',
    welcome: 'first',
  };
  const pages = changed.flatMap((file) => /^webview\/([^/]+)\/(?!.*\.md$)/.exec(file)?.[1] ?? []);
  return [...new Set(pages.map((page) => `test/browser/${byPage[page] ?? 'panels'}.test.ts`))];
}

/** What is known of the tests. All paths are below the root, with slashes. */
export interface TestIndex {
  /** The text of each test file, by its path. */
  readonly texts: ReadonlyMap<string, string>;
  /** From `readImporters`. */
  readonly importers: ReadonlyMap<string, ReadonlySet<string>>;
  /** True for a test that takes too long for a quick run, unless it is about the changed file itself. */
  isSlow(test: string): boolean;
}

/** The tests of a change. */
export interface TouchedTests {
  readonly chosen: readonly string[];
  /** They import a changed file too, through other files. */
  readonly further: readonly string[];
}

/** Nearly every test imports nearly every file in the end, so only the nearest of those tests run. */
const nearCountMax = 20;
/** A longer way through imports says no more about a test. */
const distanceMax = 5;

/**
 * Chooses the test files that have changed, those that read or import a changed file, also through an index, and the
 * nearest of those that reach it through other files.
 */
export function touchedTests(changed: readonly string[], index: TestIndex): TouchedTests {
  const tests = [...index.texts.keys()];
  const distances = measureDistances(changed, index.importers);
  const distanceOf = (test: string): number => distances.get(test) ?? Number.POSITIVE_INFINITY;
  const direct = new Set([
    ...tests.filter((test) => distanceOf(test) <= 1),
    ...changed.flatMap((file) => readersOf(file, index.texts)),
  ]);

  // A test may also reach a file through a lab or a program, so its folder counts as much as its imports.
  const mirrors = changed.filter((file) => /\.tsx?$/.test(file)).map(mirrorOf);
  const neighbours = new Set(mirrors.flatMap((mirror) => nearestTests(mirror, tests)));
  const rankOf = (test: string): number =>
    Math.min(distanceOf(test), distanceMax) + Math.min(...mirrors.map((mirror) => countFoldersUp(mirror, test)));
  const reaching = tests
    .filter((test) => (distances.has(test) || neighbours.has(test)) && !direct.has(test))
    .map((test) => ({ test, rank: rankOf(test) }))
    .sort((a, b) => a.rank - b.rank)
    .map(({ test }) => test);
  const near = reaching.filter((test) => !index.isSlow(test)).slice(0, nearCountMax);
  return { chosen: [...direct, ...near].sort(), further: reaching.filter((test) => !near.includes(test)) };
}

/** The number of imports on the shortest way from each file to a changed one. */
function measureDistances(changed: readonly string[], importers: TestIndex['importers']): Map<string, number> {
  // A changed index only offers other names, and the files that declare or use those have changed too.
  const distances = new Map(changed.filter((file) => !file.endsWith('/index.ts')).map((file) => [file, 0]));
  for (const [file, distance] of distances)
    for (const importer of importers.get(file) ?? [])
      if (!distances.has(importer)) distances.set(importer, distance + 1);
  return distances;
}

/** The tests that read a file without importing it. */
function readersOf(file: string, texts: TestIndex['texts']): string[] {
  const tests = [...texts.keys()];
  const starts = readers.flatMap(([pattern, names]) => (pattern.test(file) ? names : []));
  const declared = tests.filter((test) => starts.some((start) => test.startsWith(`test/${start}`)));
  if (/^(package\.|media\/l10n)/.test(file))
    return [...declared, ...tests.filter((test) => texts.get(test)?.includes(path.posix.basename(file)))];
  if (file.endsWith('.snap')) return tests.filter((test) => file.replace('__snapshots__/', '') === `${test}.snap`);
  const isTestData = file.startsWith('test/') && !/\.(ts|md)$/.test(file);
  return isTestData ? nearestTests(file, tests) : declared;
}

/** The tests that lie directly in the deepest folder above a file that has any. */
function nearestTests(file: string, tests: readonly string[]): string[] {
  for (let folder = path.posix.dirname(file); folder.includes('/'); folder = path.posix.dirname(folder)) {
    const inside = tests.filter((test) => path.posix.dirname(test) === folder);
    if (inside.length > 0) return inside;
  }
  return [];
}

/** Where a source file would lie in test/. */
function mirrorOf(file: string): string {
  return file
    .replace(/^src\//, 'test/')
    .replace(/^webview\//, 'test/editor/')
    .replace(/^scripts\//, 'test/scripts/');
}

/** How many folders one goes up from a file to reach a test. */
function countFoldersUp(file: string, test: string): number {
  const way = path.posix.relative(path.posix.dirname(file), test);
  return way.split('/').filter((name) => name === '..').length;
}
