import { mkdirSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { openBuildCache, removeAllBut } from '../../scripts/build-cache.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';

let folder: string;
const write = (file: string, text = '') => writeFileSync(path.join(folder, file), text);
beforeEach(() => {
  folder = temporaryFolder();
  mkdirSync(path.join(folder, 'src'));
  for (const file of ['src/a', 'config']) write(file);
});

async function builds(meanwhile = () => {}) {
  let hasRun = false;
  await openBuildCache(folder, ['config'])('step', async () => {
    hasRun = true;
    write('out');
    meanwhile();
    return { inputs: ['src'], outputs: ['out'] };
  });
  return hasRun;
}

it.each([
  ['an edited input', () => write('src/a', 'new')],
  ['a new input', () => write('src/b')],
  ['a deleted input', () => rmSync(path.join(folder, 'src/a'))],
  ['an edited shared input', () => write('config', 'new')],
  ['an edited output', () => write('out', 'new')],
  ['a deleted output', () => rmSync(path.join(folder, 'out'))],
])('repeats a step only after %s', async (_, change) => {
  expect([await builds(), await builds()]).toEqual([true, false]);
  const isCurrent = () => openBuildCache(folder, ['config']).isCurrent('step');
  expect(isCurrent()).toBe(true);
  change();
  expect(isCurrent()).toBe(false);
  expect([await builds(), await builds()]).toEqual([true, false]);
});

it('repeats a step whose input was edited meanwhile, or that has left out an output', async () => {
  const changedMs = (file: string) => statSync(path.join(folder, file)).ctimeMs;
  await builds(() => {
    while (changedMs('src/a') <= changedMs('out')) write('src/a', 'new');
  });
  expect(await builds(() => rmSync(path.join(folder, 'out')))).toBe(true);
  expect(await builds()).toBe(true);
});

it('removes what no step has made', () => {
  write('src/old');
  removeAllBut(folder, new Set([path.join(folder, 'src', 'a')]));
  expect(readdirSync(folder, { recursive: true })).toEqual(['src', path.join('src', 'a')]);
});
