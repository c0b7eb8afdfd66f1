import { globSync, mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { readImporters } from '../../scripts/import-graph.ts';
import { root } from '../../scripts/root.ts';
import { findTestFiles, findWalks } from '../../scripts/test-kinds.ts';
import { touchedTests, touchedWalks } from '../../scripts/touched-tests.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

const checkout = temporaryFolder();
const files = {
  'src/nodes/index.ts': "export * from './probe.ts';\nexport { mount as attach, type Mount } from './mount.ts';",
  'src/nodes/probe.ts': "import { get } from './http.ts';\nexport function probe() {}",
  'src/nodes/http.ts': 'export const get = 1;',
  'src/nodes/mount.ts': 'export class mount {}',
  'test/docs/links.test.ts': "read('package.json')",
  'test/editor/lessons/course.test.ts': '',
  'test/nodes/play.ts': '',
  'test/nodes/scripts.test.ts': "import { play } from './play.ts';",
  'test/tidy/tidy.test.ts': '',
  'test/tools/attach.test.ts': "import {\n  attach,\n} from '../../src/nodes/index.ts';",
  'test/tools/lazy.test.ts': "await import('../../src/nodes/index.ts');",
  'test/tools/probe.test.ts': "import { probe, type Mount } from '../../src/nodes/index.ts';",
  'test/tools/slow.test.ts': "import { probe } from '../../src/nodes/index.ts';",
  'test/tools/types.test.ts': "import type { Mount } from '../../src/nodes/mount.ts';",
};
for (const [file, text] of Object.entries(files)) {
  mkdirSync(path.dirname(path.join(checkout, file)), { recursive: true });
  writeFileSync(path.join(checkout, file), text);
}
const index = {
  texts: new Map(Object.entries(files).filter(([file]) => file.endsWith('.test.ts'))),
  importers: readImporters(checkout, Object.keys(files)),
  isSlow: (file: string) => file.includes('slow'),
};
const namesOf = (tests: readonly string[]) => tests.map((file) => path.basename(file, '.test.ts')).join(' ');

it.each([
  ['src/nodes/mount.ts', 'scripts tidy attach lazy'],
  ['src/nodes/probe.ts', 'scripts tidy lazy probe slow'],
  ['src/nodes/http.ts', 'scripts tidy lazy probe'],
  ['src/nodes/index.ts', 'scripts tidy'],
  ['test/nodes/testdata/a.txt', 'scripts'],
  ['test/tools/__snapshots__/probe.test.ts.snap', 'probe'],
  ['test/nodes/play.ts', 'scripts'],
  ['test/docs/links.test.ts', 'links'],
  ['src/nodes/README.md', 'links'],
  ['package.json', 'links'],
  ['lessons/course.yaml', 'course'],
  ['LICENSE', ''],
])('a change of %s runs the tests: %s', (file, names) =>
  expect(namesOf(touchedTests([file], index).chosen)).toBe(names),
);

it('names a slow test that it leaves out', () => {
  expect(namesOf(touchedTests(['src/nodes/http.ts'], index).further)).toBe('slow');
});

it('takes the nearest of many tests', () => {
  const far = Array.from({ length: 50 }, (_, at) => `test/a/${at}.test.ts`);
  const importers = new Map([
    ['src/z/a.ts', new Set(['src/z/b.ts'])],
    ['src/z/b.ts', new Set(['src/z/c.ts', 'test/b/near.test.ts'])],
    ['src/z/c.ts', new Set(far)],
  ]);
  const texts = new Map([...far, 'test/b/near.test.ts'].map((file) => [file, '']));
  const { chosen, further } = touchedTests(['src/z/a.ts'], { ...index, texts, importers });
  expect(chosen).toContain('test/b/near.test.ts');
  expect([chosen.length, further.length]).toEqual([20, 31]);
});

const realTests = { ...index, texts: new Map(findTestFiles().map((file) => [file, ''])) };

it.each([
  ['lessons/pods/en.md', 'editor/lessons/voice'],
  ['lessons/practice/apps/shop.yaml', 'editor/practice/puzzles'],
  ['webview/lesson/footer.tsx', 'editor/extension/korean'],
  ['src/editor/lessons/parse/parse-check.ts', 'tidy/messages'],
  ['media/l10n/bundle.l10n.ko.json', 'editor/lessons/voice'],
])('a change of %s runs %s, but does not play the whole course', (file, test) => {
  const touched = touchedTests([file], realTests).chosen;
  expect(touched).toContain(`test/${test}.test.ts`);
  expect(touched.join()).not.toContain('/plays/');
});

it('has a walk for each source file of a page', () => {
  const walks = findWalks();
  for (const file of globSync('webview/*/**/*.{ts,tsx}', { cwd: root }))
    expect(
      touchedWalks([file.replaceAll('\\', '/')]).filter((walk) => walks.includes(walk)),
      file,
    ).toHaveLength(1);
});
