// @module-tag core
import { spawnSync } from 'node:child_process';
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { root } from '../../scripts/root.ts';
import { findTestFiles, findWalks, hasTag, nameOfWalk, suiteOf } from '../../scripts/test-kinds.ts';
import longConfig from '../long/vitest.config.ts';
import { readSourceFiles } from '../support/source-files.ts';

const node = (...args: string[]) => spawnSync(process.execPath, args, { cwd: root, encoding: 'utf8' });
const glob = (patterns: string[]) => globSync(patterns, { cwd: root }).map((file) => file.replaceAll(path.sep, '/'));
const listed = node('scripts/test-long.ts', '--list').stdout.split('\n');
const walks = findWalks();

it('has each walk in one suite', () => {
  const others = walks.filter((file) => !listed.includes(nameOfWalk(file)));
  expect(others.map((file) => [nameOfWalk(file), suiteOf(file)])).toEqual([
    ['walks/first', 'core'],
    ['walks/panels', 'rest'],
    ['walks/site-first', 'rest'],
    ['walks/typing', 'rest'],
  ]);
});

it('takes a walk of another suite by its whole name', () => {
  expect(node('scripts/test-long.ts', '--list', 'walks/first').stdout).toBe('walks/first\n');
});

it('loads the helpers that open a window without vitest, so that plain scripts can use them', () => {
  const helpers = ['scripts/browser.ts', 'test/support/window/walk.ts', 'test/support/window/take-lesson.ts'];
  const sources = new Map(readSourceFiles('scripts', 'test/support').map((source) => [source.path, source.imports]));
  const loaded = new Set(helpers);
  for (const file of loaded)
    for (const { target, specifier, typeOnly } of sources.get(file) ?? [])
      if (!typeOnly) loaded.add(target ?? specifier);
  expect(loaded).toContain('playwright-core');
  expect(loaded).not.toContain('vitest');
});

it('has no browser test that no suite or benchmark loads', () => {
  const sources = readSourceFiles('test/browser');
  const loaded = new Set([
    ...walks,
    ...[...sources, ...readSourceFiles('scripts/bench')].flatMap(({ imports }) => imports.map(({ target }) => target)),
  ]);
  const tests = sources.filter(({ text }) => text.includes("'node:assert")).map((source) => source.path);
  expect(tests.filter((file) => !loaded.has(file))).toEqual([]);
});

it('has each file that mentions the variable of the long suite in that suite, so no helper hides a case', () => {
  const projects = longConfig.test?.projects as { test: { include: string[] } }[];
  const included = glob(projects.flatMap(({ test }) => test.include));
  expect(listed.filter((name) => name.startsWith('test/')).sort()).toEqual(included.sort());
  const isGated = (file: string) => /\bLONG\b|gate-sample\.ts';/.test(readFileSync(path.join(root, file), 'utf8'));
  const gated = glob(['test/**/*.ts']).filter(isGated);
  const runsInFull = (file: string) => included.includes(file) || (walks.includes(file) && hasTag(file, 'also-long'));
  expect(gated.filter((file) => !runsInFull(file)).sort()).toEqual([
    'test/long/vitest.config.ts',
    'test/support/gate-sample.ts',
  ]);
});

it('keeps out of the shared workers each file that calls for virtual time', () => {
  const call = /\b(inVirtualTime|withLab|playLessons?|retryLesson|replayInNewLab|openPracticeLab)\(/;
  const sharing = findTestFiles().filter((file) => !hasTag(file, 'virtual-time', 'isolated', 'mocks', 'mocks-vscode'));
  expect(sharing.filter((file) => call.test(readFileSync(path.join(root, file), 'utf8')))).toEqual([]);
});

it('has no file for the background in npm test, which would not run it', () => {
  expect(findTestFiles().filter((file) => hasTag(file, 'cpu-bound') && suiteOf(file) === 'core')).toEqual([]);
});

it('has each long test in one shard, and refuses a shard that does not exist', () => {
  const list = (shard: string) => node('scripts/test-long.ts', '--list', '--shard', shard);
  expect(`${list('1/2').stdout}${list('2/2').stdout}`.split('\n').sort()).toEqual(listed.toSorted());
  expect(list('3/2')).toMatchObject({ status: 1, stdout: expect.stringContaining('such as 2/8, not "3/2"') });
});

it('fails for an unknown name, also beside a known one', () => {
  expect(node('scripts/test-long.ts', '--list', 'walks', 'frist')).toMatchObject({
    status: 1,
    stdout: 'failed: no long test or walk has "frist" in its name; see --list\n\n0 passed, 1 failed, 0 skipped\n',
  });
});
