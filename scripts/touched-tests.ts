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
    dashboard: 'dashboard',
    logs: 'logs',
    preview: 'objects',
    read: 'read',
    trial: 'trial',
    welcome: 'first',
  };
  const pages = changed.flatMap((file) => /^webview\/([^/]+)\/(?!.*\.md$)/.exec(file)?.[1] ?? []);
  return [...new Set(pages.map((page) => `test/browser/${byPage[page] ?? 'panels'}.test.ts`))];
}

/**
 * The test files that a change touches: those that have changed, those that import a changed file by its name, and
 * those in the folder of test/ that mirrors its folder best. An index would lead to nearly all tests, so imports are not
 * followed further. tests: the text of each test file by its path. All paths are below the root, with slashes.
 */
export function touchedTests(changed: readonly string[], tests: ReadonlyMap<string, string>): string[] {
  const all = [...tests.keys()];
  const touched = changed.flatMap((file) => {
    if (tests.has(file)) return [file];
    const starts = readers.flatMap(([pattern, names]) => (pattern.test(file) ? names : []));
    const declared = all.filter((test) => starts.some((start) => test.startsWith(`test/${start}`)));
    if (file.endsWith('.md')) return declared;
    if (/^(package\.|media\/l10n)/.test(file))
      return [...declared, ...all.filter((test) => tests.get(test)?.includes(path.posix.basename(file)))];
    const importers = file.endsWith('/index.ts')
      ? []
      : all.filter((test) => imports(test, tests.get(test) ?? '', file));
    return [...declared, ...importers, ...nearestTests(file, all)];
  });
  return [...new Set(touched)].sort();
}

function imports(test: string, text: string, file: string): boolean {
  const relative = path.posix.relative(path.posix.dirname(test), file);
  return text.includes(`'${relative}'`) || text.includes(`'./${relative}'`);
}

/** The tests that lie directly in the deepest folder on the mirrored path that has any. */
function nearestTests(file: string, all: readonly string[]): string[] {
  let folder = path.posix.dirname(file.replace(/^src\//, 'test/').replace(/^webview\//, 'test/editor/'));
  for (; folder.includes('/'); folder = path.posix.dirname(folder)) {
    const inside = all.filter((test) => path.posix.dirname(test) === folder);
    if (inside.length > 0) return inside;
  }
  return [];
}
