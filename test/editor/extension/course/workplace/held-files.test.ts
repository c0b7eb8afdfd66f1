// @module-tag mocks-vscode
// @module-tag isolated
import fs from 'node:fs';
import path from 'node:path';
import { afterEach, expect, it, vi } from 'vitest';
import { copyLessonFiles } from '../../../../../src/editor/extension/course/scene/lesson-files.ts';
import { sayReadError } from '../../../../../src/editor/extension/ui/user-text.ts';
import { removeSync } from '../../../../../src/platform/real/systems/index.ts';
import { temporaryFolder } from '../../../../support/temporary-folder.ts';

vi.mock('vscode', () => import('../../../../support/fake-vscode.ts'));

/** So many of the next tries to delete or rename this file fail. */
const held = await vi.hoisted(async () => {
  const held = { file: '', tries: 0 };
  const { promises } = await import('node:fs');
  for (const name of ['rm', 'rename'] as const) {
    const call = promises[name] as (file: unknown, other: unknown) => Promise<void>;
    promises[name] = async (file: unknown, other?: unknown) => {
      if (file !== held.file || held.tries-- <= 0) return call(file, other);
      throw Object.assign(new Error('EBUSY: resource busy or locked'), { code: 'EBUSY', path: file });
    };
  }
  (await import('node:module')).syncBuiltinESMExports();
  return held;
});

afterEach(() => void vi.restoreAllMocks());

function hold(file: string, tries: number) {
  Object.assign(held, { file, tries });
  vi.spyOn(globalThis, 'setTimeout').mockImplementation(setImmediate as never); // the pauses take no time
}

const contentsOf = (folder: string) =>
  Object.fromEntries(
    fs
      .readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .filter((name) => fs.statSync(path.join(folder, name)).isFile())
      .map((name) => [name.replaceAll(path.sep, '/'), fs.readFileSync(path.join(folder, name), 'utf8')]),
  );

async function beginLesson() {
  const [source, own] = [temporaryFolder(), temporaryFolder()];
  fs.mkdirSync(path.join(source, 'files'));
  for (const name of ['a', 'b', 'c', 'd']) fs.writeFileSync(path.join(source, 'files', name), 'shipped');
  await copyLessonFiles(source, own, false);
  for (const name of ['a', 'c']) fs.writeFileSync(path.join(own, 'files', name), 'mine');
  return { source, own };
}

it.each(['c', 'd'])('Start over outlasts a scanner that holds the file %s for a moment', async (name) => {
  const { source, own } = await beginLesson();
  hold(path.join(own, 'files', name), 10);
  await copyLessonFiles(source, own, true);
  expect(contentsOf(own)).toEqual({
    ...contentsOf(source),
    'drydock-backup/1/files/a': 'mine',
    'drydock-backup/1/files/c': 'mine',
  });
});

it.each(['c', 'd'])('Start over changes nothing while a program keeps the file %s open, and names it', async (name) => {
  const { source, own } = await beginLesson();
  const before = contentsOf(own);
  const file = path.join(own, 'files', name);
  hold(file, Number.POSITIVE_INFINITY);
  expect(await copyLessonFiles(source, own, true).catch(sayReadError)).toBe(
    `${file} is in use or protected (EBUSY). Close the program that has it open, or wait until your virus scanner is done, and try again.`,
  );
  expect(contentsOf(own)).toEqual(before);
});

it('removeSync deletes a folder below a Korean name without rmSync, and follows no link', () => {
  const [folder, other] = [path.join(temporaryFolder(), '김 철수'), temporaryFolder()];
  fs.mkdirSync(path.join(folder, 'a'), { recursive: true });
  for (const place of [path.join(folder, 'a'), other]) fs.writeFileSync(path.join(place, 'file'), 'text');
  fs.symlinkSync(other, path.join(folder, 'link'), 'junction');
  vi.spyOn(fs, 'rmSync').mockImplementation(() => undefined); // as in Node.js 24.11 on Windows
  removeSync(folder);
  removeSync(folder);
  expect([fs.existsSync(folder), contentsOf(other)]).toEqual([false, { file: 'text' }]);
});
