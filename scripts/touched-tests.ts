import path from 'node:path';

/**
 * The test files that a change touches: those that have changed, those that import a changed file by its name, and
 * those in the folder of test/ that mirrors its folder best. An index would lead to nearly all tests, so imports are not
 * followed further. tests: the text of each test file by its path. All paths are below the root, with slashes.
 */
export function touchedTests(changed: readonly string[], tests: ReadonlyMap<string, string>): string[] {
  const all = [...tests.keys()];
  const touched = changed.flatMap((file) => {
    if (tests.has(file)) return [file];
    if (file.endsWith('.md')) return all.filter((test) => test.startsWith('test/docs/'));
    if (file.startsWith('lessons/')) return all.filter((test) => test.startsWith('test/editor/lessons/course'));
    if (/^(package\.|media\/l10n)/.test(file))
      return all.filter((test) => tests.get(test)?.includes(path.posix.basename(file)));
    const importers = file.endsWith('/index.ts')
      ? []
      : all.filter((test) => imports(test, tests.get(test) ?? '', file));
    const isSource = /^(src|webview)\//.test(file);
    const rules = isSource ? all.filter((test) => test.startsWith('test/tidy/')) : [];
    return [...importers, ...rules, ...(/^(src|test)\//.test(file) ? nearestTests(file, all) : [])];
  });
  return [...new Set(touched)].sort();
}

function imports(test: string, text: string, file: string): boolean {
  const relative = path.posix.relative(path.posix.dirname(test), file);
  return text.includes(`'${relative}'`) || text.includes(`'./${relative}'`);
}

/** The tests that lie directly in the deepest folder on the mirrored path that has any. */
function nearestTests(file: string, all: readonly string[]): string[] {
  let folder = path.posix.dirname(file.replace(/^src\//, 'test/'));
  for (; folder.includes('/'); folder = path.posix.dirname(folder)) {
    const inside = all.filter((test) => path.posix.dirname(test) === folder);
    if (inside.length > 0) return inside;
  }
  return [];
}
