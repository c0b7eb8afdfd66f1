import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { createNodeFiles } from '../../../../src/tools/shared/node/files.ts';
import { runKubectl } from '../../../../src/tools/kubectl/run-kubectl.ts';
import { createFakeMachine } from '../fake-machine.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

const folder = temporaryFolder();
beforeAll(() => {
  mkdirSync(path.join(folder, 'all/inner'), { recursive: true });
  for (const [name, file] of [
    ['a', 'all/a.yaml'],
    ['b', 'all/inner/b.yaml'],
  ] as const)
    writeFileSync(path.join(folder, file), `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}}\n`);
  symlinkSync(path.join(folder, 'all'), path.join(folder, 'all/again'), 'junction');
  symlinkSync(path.join(folder, 'all'), path.join(folder, 'all/once-more'), 'junction');
  symlinkSync(path.join(folder, 'all'), path.join(folder, 'link'), 'junction');
});

/** Texts are those of the real kubectl. */
it.each([
  [['all'], 'configmap/a\n'],
  [['all', '-R'], 'configmap/a\nconfigmap/b\n'],
  [['link/', '-R'], 'configmap/a\nconfigmap/b\n'],
  [['link'], 'error: error parsing link: read link: is a directory\n'],
])('links to folders are not followed: -f %s', async (args, expected) => {
  const machine = { ...createFakeMachine(), files: createNodeFiles(folder) };
  await runKubectl(machine, ['label', '--local', '-o', 'name', 'x=y', '-f', ...args]);
  expect(machine.printed.output + machine.printed.errors).toBe(expected);
});
