import { mkdir, mkdtemp, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { copyLessonFiles } from '../../../../src/editor/extension/lessons/lesson-files.ts';

let folder: string;
beforeAll(async () => {
  folder = await mkdtemp(path.join(tmpdir(), 'drydock-lesson-'));
});
afterAll(() => rm(folder, { recursive: true, force: true }));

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
  await copyLessonFiles(source, own, false);
  expect(await readFile(path.join(own, 'files', 'rc.yaml'), 'utf8')).toBe('changed');

  await copyLessonFiles(source, own, true);
  expect((await readdir(own, { recursive: true })).map((name) => name.replaceAll(path.sep, '/')).sort()).toEqual([
    'files',
    'files/app',
    'files/app/app.js',
    'files/rc.yaml',
  ]);
  expect(await readFile(path.join(own, 'files', 'rc.yaml'), 'utf8')).toBe('first');
  const after = await Promise.all(terminalsAreIn.map((place) => stat(place)));
  expect(after.map(({ ino }) => ino)).toEqual(before.map(({ ino }) => ino));
});
