import { readdirSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { runCached } from '../../../src/lab/cli/run-cached.ts';
import { shownMode } from '../../support/portable.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const folder = temporaryFolder();

describe('a program that is run with its bytecode of last time', () => {
  const file = path.join(folder, 'program.js');
  const cacheFolder = path.join(folder, 'cache');
  const runs: string[] = [];
  (globalThis as { ran?: (text: string) => void }).ran = (text) => void runs.push(text);
  const write = (word: string) =>
    writeFileSync(
      file,
      `const { sep } = require('node:path').posix;\nfunction say() { ran(['${word}', sep, __filename === ${JSON.stringify(file)}].join(' ')); }\nsay();\n`,
    );

  it('finds it from the second run on, runs what the file says now, and leaves nothing that others may read', () => {
    write('first');
    const first = runCached(file, cacheFolder);
    expect(first.isCached).toBe(false);
    first.save();
    expect(runCached(file, cacheFolder).isCached).toBe(true);
    write('other'); // as long as before
    expect(runCached(file, cacheFolder).isCached).toBe(false);
    expect(runs).toEqual(['first / true', 'first / true', 'other / true']);
    const [name = ''] = readdirSync(cacheFolder);
    expect([
      readdirSync(cacheFolder).length,
      name.endsWith(`-${process.version}-${process.arch}.bin`),
      statSync(path.join(cacheFolder, name)).mode & 0o077,
      statSync(cacheFolder).mode & 0o077,
    ]).toEqual([1, true, shownMode(0o600) & 0o077, shownMode(0o700) & 0o077]);
  });

  it('keeps no bytecode of what the program was before', () => {
    write('third');
    runCached(file, cacheFolder).save();
    expect([readdirSync(cacheFolder).length, runCached(file, cacheFolder).isCached]).toEqual([1, true]);
  });

  it('keeps that of a short run until a long run replaces it', () => {
    const cache = path.join(folder, 'short');
    const kinds = () => readdirSync(cache).map((name) => (name.includes('-early-') ? 'early' : 'complete'));
    const [short, slow] = [runCached(file, cache), runCached(file, cache)];
    short.saveEarly();
    const long = runCached(file, cache);
    expect([kinds(), long.isCached]).toEqual([['early'], false]);
    long.save();
    slow.saveEarly();
    expect([kinds(), runCached(file, cache).isCached]).toEqual([['complete'], true]);
  });

  it('keeps that of a chunk too, also if only a later run loads it', () => {
    const [main, cache] = [path.join(folder, 'split.js'), path.join(folder, 'chunks')];
    writeFileSync(main, "ran.later = () => require('./split.part.js').word;");
    writeFileSync(path.join(folder, 'split.part.js'), "exports.word = 'loaded';");
    const later = () => (globalThis as unknown as { ran: { later(): string } }).ran.later();
    runCached(main, cache).save();
    const second = runCached(main, cache);
    expect([second.isCached, later(), second.isCached]).toEqual([true, 'loaded', false]);
    second.save();
    const third = runCached(main, cache);
    expect([later(), third.isCached]).toEqual(['loaded', true]);
  });

  it('runs without it where the folder cannot be written to', () => {
    runs.length = 0;
    const blocked = runCached(file, path.join(file, 'not-a-folder'));
    blocked.save();
    expect([blocked.isCached, runs]).toEqual([false, ['third / true']]);
  });
});
