import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { lessonsFolder } from '../../../../../scripts/lesson/course.ts';
import { putFilesBack } from '../../../../../src/editor/extension/course/replay/put-files-back.ts';
import { copyLessonFiles } from '../../../../../src/editor/extension/course/scene/lesson-files.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

const source = path.join(lessonsFolder, 'labels');

async function replay(own: Readonly<Record<string, string>>, played: Readonly<Record<string, string>>) {
  const folder = temporaryFolder();
  const write = (files: typeof own): void => {
    for (const [name, text] of Object.entries(files)) {
      mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
      writeFileSync(path.join(folder, name), text);
    }
  };
  await copyLessonFiles(source, folder, false);
  write(own);
  const backup = path.relative(folder, (await copyLessonFiles(source, folder, true)) ?? '');
  write(played);
  const hasRest = await putFilesBack(source, folder, backup);
  const read = (name: string) =>
    existsSync(path.join(folder, name)) ? readFileSync(path.join(folder, name), 'utf8') : undefined;
  return { folder, hasRest, read };
}

it('gives the learner’s files their places back, and leaves no backup', async () => {
  const own = { 'files/any-kubia.yaml': 'mine', 'notes/a.txt': 'note', 'files/.git/HEAD': 'mine' };
  const played = { 'files/any-kubia.yaml': 'example', 'other.yaml': 'example', 'files/.git/ORIG_HEAD': 'example' };
  const { folder, hasRest, read } = await replay(own, played);
  expect(Object.keys(own).map(read)).toEqual(Object.values(own));
  expect([read('other.yaml'), read('files/.git/ORIG_HEAD')]).toEqual(['example', undefined]);
  expect([hasRest, existsSync(path.join(folder, 'drydock-backup'))]).toEqual([false, false]);
});

it('keeps a snapshot or a certificate of the new lab, and the old one in the backup', async () => {
  const certificate = '-----BEGIN CERTIFICATE-----\n';
  const own = { 'before.db': '\0old', 'tls.crt': `${certificate}old`, 'only-mine.db': '\0mine' };
  const { hasRest, read } = await replay(own, { 'before.db': '\0new', 'tls.crt': `${certificate}new` });
  expect(Object.keys(own).map(read)).toEqual(['\0new', `${certificate}new`, '\0mine']);
  expect([hasRest, read('drydock-backup/1/before.db')]).toEqual([true, '\0old']);
});
