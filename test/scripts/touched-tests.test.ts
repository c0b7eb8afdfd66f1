import { globSync } from 'node:fs';
import { expect, it } from 'vitest';
import { root } from '../../scripts/root.ts';
import { findTestFiles, findWalks } from '../../scripts/test-kinds.ts';
import { touchedTests, touchedWalks } from '../../scripts/touched-tests.ts';

const tests = new Map([
  ['test/docs/links.test.ts', "read('package.json')"],
  ['test/editor/lessons/course.test.ts', ''],
  ['test/nodes/kubelet/probes.test.ts', "import { play } from './play.ts';"],
  ['test/nodes/kubelet/volumes/mount.test.ts', ''],
  ['test/tidy/tidy.test.ts', ''],
  ['test/tools/a.test.ts', "import { b } from '../../src/nodes/kubelet/pod/b.ts';"],
  ['test/tools/c.test.ts', "import { c } from '../../src/nodes/kubelet/index.ts';"],
]);

it.each([
  [
    'src/nodes/kubelet/pod/b.ts',
    ['test/nodes/kubelet/probes.test.ts', 'test/tidy/tidy.test.ts', 'test/tools/a.test.ts'],
  ],
  ['src/nodes/kubelet/index.ts', ['test/nodes/kubelet/probes.test.ts', 'test/tidy/tidy.test.ts']],
  ['test/nodes/kubelet/volumes/testdata/a.txt', ['test/nodes/kubelet/volumes/mount.test.ts']],
  ['test/nodes/kubelet/play.ts', ['test/nodes/kubelet/probes.test.ts']],
  ['test/tools/c.test.ts', ['test/tools/c.test.ts']],
  ['src/nodes/README.md', ['test/docs/links.test.ts']],
  ['package.json', ['test/docs/links.test.ts']],
  ['lessons/course.yaml', ['test/editor/lessons/course.test.ts']],
  ['LICENSE', []],
])('a change of %s touches its tests', (file, touched) => expect(touchedTests([file], tests)).toEqual(touched));

const realTests = new Map(findTestFiles().map((file) => [file, '']));

it.each([
  ['lessons/pods/en.md', 'editor/lessons/voice'],
  ['lessons/practice/apps/shop.yaml', 'editor/practice/puzzles'],
  ['webview/lesson/footer.tsx', 'editor/extension/korean'],
  ['src/editor/lessons/parse/parse-check.ts', 'tidy/messages'],
  ['media/l10n/bundle.l10n.ko.json', 'editor/lessons/voice'],
])('a change of %s runs %s, but does not play the whole course', (file, test) => {
  const touched = touchedTests([file], realTests);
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
