import { expect, it } from 'vitest';
import { touchedTests } from '../../scripts/touched-tests.ts';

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
