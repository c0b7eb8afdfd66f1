import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { buildKustomization } from '../../../../src/tools/kubectl/kustomize/build.ts';
import { createNodeFiles } from '../../../../src/tools/shared/node/files.ts';
import { createFakeMachine } from '../fake-machine.ts';
import { needsPosix } from '../../../support/needs.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

let folder: string;
beforeEach(() => {
  folder = temporaryFolder();
});

const build = (name: string) =>
  buildKustomization({ ...createFakeMachine(), files: createNodeFiles(folder) }, name).catch(
    (error: Error) => `error: ${error.message.replaceAll(folder, '').replaceAll('\\', '/')}`,
  );

function write(name: string, text: string): void {
  mkdirSync(path.join(folder, name, '..'), { recursive: true });
  writeFileSync(path.join(folder, name), text);
}

const web = 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: web\n';

// On Windows only administrators may make links to files.
it('files behind links have to be in the folder, too', needsPosix, async () => {
  write('key.txt', 'secret');
  write('app/kustomization.yaml', 'configMapGenerator: [{name: web, files: [link.txt]}]');
  symlinkSync('../key.txt', path.join(folder, 'app/link.txt'));
  expect(await build('app')).toBe(
    "error: loading KV pairs: file sources: [link.txt]: security; file '/app/link.txt' is not in or below '/app'",
  );
  write('inner/real.yaml', web);
  write('inner/kustomization.yaml', 'resources: [link.yaml]');
  symlinkSync('real.yaml', path.join(folder, 'inner/link.yaml'));
  expect(await build('inner')).toBe(web);
  mkdirSync(path.join(folder, 'foreign'));
  symlinkSync('../inner/kustomization.yaml', path.join(folder, 'foreign/kustomization.yaml'));
  expect(await build('foreign')).toMatch(/^error: unable to find one of 'kustomization.yaml'/);
});

it('a folder whose name only begins like the own one is outside', async () => {
  write('app-keys/key.txt', 'secret');
  write('app/kustomization.yaml', 'configMapGenerator: [{name: web, files: [../app-keys/key.txt]}]');
  expect(await build('app')).toMatch(/security; file '\/app-keys\/key.txt' is not in or below '\/app'$/);
});

it('bases may be reached through links', async () => {
  write('base/web.yaml', web);
  write('base/kustomization.yaml', 'resources: [web.yaml]');
  write('app/kustomization.yaml', 'resources: [base]');
  symlinkSync(path.join(folder, 'base'), path.join(folder, 'app/base'), 'junction');
  expect(await build('app')).toBe(web);
});

it('folders that come together again and again end with an error', async () => {
  // Each folder uses the next one twice: 2^40 folders to build.
  for (let level = 0; level < 40; level++) {
    write(`${level}/kustomization.yaml`, `resources: [../${level + 1}, ../${level + 1}]`);
  }
  write('40/kustomization.yaml', 'resources: []');
  expect(await build('0')).toMatch(/the kustomization uses more than \d+ folders/);
});
