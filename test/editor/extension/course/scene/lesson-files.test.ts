import { mkdir, readdir, readFile, stat, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { expect, it } from 'vitest';
import { copyLessonFiles, discardLessonFiles } from '../../../../../src/editor/extension/course/scene/lesson-files.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

const folder = temporaryFolder();

it('a lesson’s files are the learner’s own until the lesson is reset, and its terminal survives that', async () => {
  const [source, own] = [path.join(folder, 'lesson'), path.join(folder, 'own')];
  await mkdir(path.join(source, 'files', 'app'), { recursive: true });
  for (const file of ['rc.yaml', 'app/app.js']) await writeFile(path.join(source, 'files', file), 'first');
  await copyLessonFiles(source, own, false);
  const terminalsAreIn = [own, path.join(own, 'files'), path.join(own, 'files', 'app')];
  const before = await Promise.all(terminalsAreIn.map((place) => stat(place)));

  await writeFile(path.join(own, 'files', 'rc.yaml'), 'changed');
  await mkdir(path.join(own, 'mine', 'deep'), { recursive: true });
  await writeFile(path.join(own, 'mine', 'deep', 'note'), '');
  for (const made of ['backup', 'files/.git']) await mkdir(path.join(own, made));
  for (const made of ['mine.yaml', 'backup/etcd.db', 'files/.git/HEAD', '.kubeconfig-a'])
    await writeFile(path.join(own, made), 'own');
  await copyLessonFiles(source, own, false);
  expect(await readFile(path.join(own, 'files', 'rc.yaml'), 'utf8')).toBe('changed');

  await copyLessonFiles(source, own, true);
  expect((await readdir(own, { recursive: true })).map((name) => name.replaceAll(path.sep, '/')).sort()).toEqual([
    'drydock-backup',
    'drydock-backup/1',
    'drydock-backup/1/backup',
    'drydock-backup/1/backup/etcd.db',
    'drydock-backup/1/files',
    'drydock-backup/1/files/.git',
    'drydock-backup/1/files/.git/HEAD',
    'drydock-backup/1/files/rc.yaml',
    'drydock-backup/1/mine.yaml',
    'files',
    'files/app',
    'files/app/app.js',
    'files/rc.yaml',
  ]);
  expect(await readFile(path.join(own, 'files', 'rc.yaml'), 'utf8')).toBe('first');
  const after = await Promise.all(terminalsAreIn.map((place) => stat(place)));
  expect(after.map(({ ino }) => ino)).toEqual(before.map(({ ino }) => ino));
});

it('adds a new empty file to an old copy, and keeps what the learner wrote in it over two resets', async () => {
  const [source, own] = [path.join(folder, 'newer'), path.join(folder, 'older')];
  for (const place of [source, own]) await mkdir(path.join(place, 'files'), { recursive: true });
  await writeFile(path.join(source, 'files', 'web.yaml'), '');
  await copyLessonFiles(source, own, false);
  await writeFile(path.join(own, 'files', 'web.yaml'), 'kind: Pod', { flag: 'r+' });
  for (const fresh of [false, true, true]) await copyLessonFiles(source, own, fresh);
  const read = (place: string) => readFile(path.join(own, place, 'web.yaml'), 'utf8');
  expect([await read('files'), await read('drydock-backup/1/files')]).toEqual(['', 'kind: Pod']);
});

it('keeps each version in a numbered folder, beside the backup of an earlier release', async () => {
  const own = path.join(folder, 'changing');
  const names = ['drydock-backup/a', 'a', 'a/b/c', 'a'];
  for (const [version, name] of names.entries()) {
    await mkdir(path.dirname(path.join(own, name)), { recursive: true });
    await writeFile(path.join(own, name), String(version));
    await copyLessonFiles(path.join(folder, 'no-files'), own, true);
  }
  const read = (name: string) => readFile(path.join(own, 'drydock-backup', name), 'utf8');
  expect(await Promise.all(['a', '1/a', '2/a/b/c', '3/a'].map(read))).toEqual(['0', '1', '2', '3']);
});

it('keeps the learner’s files of an exercise that is deleted', async () => {
  const own = path.join(folder, 'exercise');
  await mkdir(own);
  await writeFile(path.join(own, 'task.yaml'), 'kind: Pod');
  await discardLessonFiles(path.join(folder, 'no-files'), own, path.join(folder, 'kept'));
  expect(await readFile(path.join(folder, 'kept', '1', 'task.yaml'), 'utf8')).toBe('kind: Pod');
  expect(await readdir(folder)).not.toContain('exercise');
});
