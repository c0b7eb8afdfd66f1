import { expect, it } from 'vitest';
import { inEnglish } from '../../../src/base/index.ts';
import { checkCmdVariables } from '../../../src/lab/terminal/cmd-variables.ts';
import { DrivePathHints } from '../../../src/lab/terminal/drive-paths.ts';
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

/** The hint after a line that has looked up a file. The workspace is D:\내 app. */
function driveHint(line: string, lookup: string, exitCode: number, madeFolder?: string): string | undefined {
  const files = new FileSystem(new Volume(undefined), mountsOf('D:\\내 app'));
  const hints = new DrivePathHints(inEnglish, files);
  hints.startLine(line);
  hints.noteLookup(lookup);
  if (madeFolder !== undefined) files.makeFolder(madeFolder);
  return hints.endLine(exitCode);
}

it.each([
  ['kubectl apply --filename="/d/내 app/a b.yaml"', '/d/내 app', 'kubectl apply --filename="/workspaces/app/a b.yaml"'],
  ['cat /D/내\\ APP/a\\ b|wc', '/D/내 APP', 'cat /workspaces/app/a\\ b|wc'],
  ["docker run -v '//d/내 app:/d' x", '/d/내 app', "docker run -v '/workspaces/app:/d' x"],
  [
    'docker run --mount type=bind,src=/d/내\\ app,dst=/app x',
    '/d/내 app',
    'docker run --mount type=bind,src=/workspaces/app,dst=/app x',
  ],
  ['cp /mnt/d/내\\ app/a /mnt/d/내\\ app/k8s/', '/mnt/d/내 app/a', 'cp /workspaces/app/a /workspaces/app/k8s/'],
])('the drive in %s gets the path of the workspace', (line, lookup, meant) => {
  expect(driveHint(line, lookup, 1)?.split('Try this instead: ')[1]).toBe(meant);
});

it('mkdir gets a hint only for a drive that the computer has', () => {
  expect(driveHint('mkdir -p /d/other', '/d', 0, '/d')).toContain('Use a path in: /workspaces/app');
  expect(driveHint('mkdir -p /x/other', '/x', 0, '/x')).toBeUndefined();
});

/** The verdict on the last word of a line. */
function checkLastWord(before: string, word: string) {
  const script = `${before} ${word}`;
  const typed = { script, start: before.length + 1, end: script.length };
  return checkCmdVariables(inEnglish, typed, before.split(' ')[0] ?? '');
}

it.each([
  ['docker run -v', '%CD%\\html:/app', 'refuse', 'docker run -v $PWD/html:/app'],
  ['docker run -v', '"%cd%":/app', 'warn', 'docker run -v "$PWD":/app'],
  ['mkdir', '%UserProfile%\\.kube', 'refuse', 'mkdir $HOME/.kube'],
  ['echo', '%errorlevel%', 'warn', 'echo $?'],
  ['kubectl logs', '%pod_name%', 'warn', 'kubectl logs $pod_name'],
  ['date; docker pull', '%HUB%/app:v%TAG%', 'warn', 'date; docker pull $HUB/app:v$TAG'],
  ['cd', '%APPDATA%', 'refuse', 'sees only the files in your workspace'],
])('cmd’s variable in %s %s gets a hint', (before, word, kind, hint) => {
  expect(checkLastWord(before, word)).toEqual({ kind, hint: expect.stringContaining(hint) });
});

it.each([
  ['date', '+%d%m%Y'],
  ['kubectl exec web -- date', '+%FT%T'],
  ['git log', '--format=%cd%n%an'],
  ['git commit -m', '"Explain %PATH% too"'],
  ['curl', 'localhost/%EA%B9%80/%cd%80'],
  ['curl', 'localhost/?q=%kim%'],
  ['psql -c', `"select 1 where a like '%PATH%'"`],
  ['echo', "'%cd%'"],
  ['echo', '"$(date +%H_%M)"'],
  ['sed', 's/%NAME%/web/'],
  ['cmd.exe /c echo', '%cd%'],
])('%s %s is right as it is', (before, word) => {
  expect(checkLastWord(before, word)).toBeUndefined();
});
