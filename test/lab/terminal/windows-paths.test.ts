import { expect, it } from 'vitest';
import { inEnglish } from '../../../src/base/index.ts';
import { mapComputerPath } from '../../../src/lab/terminal/folders.ts';
import { checkTypedPath } from '../../../src/lab/terminal/windows-paths.ts';
import { createFolderNode } from '../../../src/linux/kernel/files/inodes.ts';
import { FileSystem } from '../../../src/linux/kernel/files/file-system.ts';
import { readOnlyMount } from '../../../src/linux/kernel/files/mounts.ts';
import { Volume } from '../../../src/linux/kernel/files/volume.ts';

const mountsOf = (source: string) => new Map([['/workspaces/app', readOnlyMount(createFolderNode(undefined), source)]]);
const replace = (text: string) => ({ kind: 'replace', text });

it.each([
  ['c:\\users\\김\\app\\k8s\\a.yaml', replace('/workspaces/app/k8s/a.yaml')],
  ['--filename="C:\\Users\\김\\app\\a b.yaml"', replace('--filename=/workspaces/app/a b.yaml')],
  ['C:/Users/김/app/html/', replace('/workspaces/app/html/')],
  ['C:\\Users\\김\\app:/data:ro', replace('/workspaces/app:/data:ro')],
  ["'C:\\Users\\김\\app:/data'", replace('/workspaces/app:/data')],
  ['C:\\Users\\김\\app\\..\\app2', { kind: 'warn', hint: expect.stringContaining('only the files in your workspace') }],
  ["'C:\\Windows'", undefined],
  ['v:/data', undefined],
  ['jsonpath={.data.tls\\.crt}', undefined],
])('the terminal reads the word %s', (script, verdict) => {
  const files = new FileSystem(new Volume(undefined), mountsOf('C:\\Users\\김\\app'));
  expect(checkTypedPath(inEnglish, files, { script, start: 0, end: script.length }, '/')).toEqual(verdict);
});

it.each([
  ['/Users/kim/app', '/Users/kim/app/a', '/workspaces/app/a'],
  ['/Users/kim/app', '/Users/kim/app2', '/Users/kim/app2'],
  ['/tmp', '/tmp/a', '/tmp/a'],
  ['/home', '/home/learner', '/home/learner'],
])('with the workspace %s, the path %s leads to %s', (source, file, wanted) => {
  expect(mapComputerPath(mountsOf(source), file)).toBe(wanted);
});
