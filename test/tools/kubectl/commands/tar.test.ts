import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, readlinkSync, symlinkSync, writeFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { cleanPath, createTarReader, tarEnd, type TarEntry, writeEntry } from '../../../../src/base/index.ts';
import { archiveOf } from '../../../../src/tools/kubectl/commands/cp.ts';
import { createNodeFiles } from '../../../../src/tools/shared/node/files.ts';
import path from 'node:path';
import { isWindows, skipWithoutLinks } from '../../../support/portable.ts';
import { temporaryFolder } from '../../../support/temporary-folder.ts';

// The tar of Git for Windows copies files instead of linking them.
const hasTar = !isWindows && String(spawnSync('tar', ['--version']).stdout).includes('GNU tar');
const noTar = 'it compares with GNU tar on a POSIX system';

const folder = temporaryFolder();

const longName = `${'deep/'.repeat(30)}배.txt`;
const longTarget = `${'../'.repeat(40)}배`;
const big = Buffer.alloc(100_000, 'ship');

it('writes archives that tar reads', ({ skip }) => {
  skip(!hasTar, noTar);
  const entry = { mode: 0o640, modifiedMs: 1_700_000_000_000, type: 'file' as const };
  const archive = Buffer.concat([
    writeEntry({ ...entry, name: 'one', data: Buffer.from('first') }),
    writeEntry({ ...entry, name: 'empty', type: 'folder', mode: 0o755, data: new Uint8Array() }),
    writeEntry({ ...entry, name: longName, data: big }),
    writeEntry({ ...entry, name: 'far', type: 'link', target: longTarget, data: new Uint8Array() }),
    tarEnd,
  ]);
  const listed = execFileSync('tar', ['tf', '-'], { input: archive, env: { LC_ALL: 'C.UTF-8' } }).toString();
  expect(listed).toBe(`one\nempty/\n${longName}\nfar\n`);
  execFileSync('tar', ['xf', '-', '-C', folder], { input: archive, env: { LC_ALL: 'C.UTF-8' } });
  expect(readFileSync(path.join(folder, 'one'), 'utf8')).toBe('first');
  expect(readlinkSync(path.join(folder, 'far'))).toBe(longTarget);
  expect(readFileSync(path.join(folder, longName)).equals(big)).toBe(true);
});

it('copies links as links, so that those in circles end, too', async ({ skip }) => {
  skipWithoutLinks(skip);
  const site = mkdtempSync(path.join(folder, 'site-'));
  writeFileSync(path.join(site, 'index.html'), 'home');
  mkdirSync(path.join(site, 'empty'));
  const links = { again: '.', out: '/etc/hostname', nowhere: 'none', far: longTarget };
  for (const [name, target] of Object.entries(links)) symlinkSync(target, path.join(site, name));
  const found = new Map<string, TarEntry>();
  const reader = createTarReader(async (entry) => void found.set(path.posix.relative('copy', entry.name), entry));
  for await (const piece of archiveOf(createNodeFiles(folder), site, 'copy')) await reader.write(piece);
  expect([...found.keys()].filter(Boolean).sort()).toEqual(['again', 'empty', 'far', 'index.html', 'nowhere', 'out']);
  for (const name of Object.keys(links))
    expect(found.get(name)?.target?.replaceAll('/', path.sep)).toBe(readlinkSync(path.join(site, name)));
});

it.for(['gnu', 'pax', 'ustar'])('reads what tar writes, in pieces of any size (%s)', async (format, { skip }) => {
  skip(!hasTar, noTar);
  const source = mkdtempSync(path.join(folder, 'source-'));
  const name = format === 'ustar' ? 'plain.txt' : longName;
  mkdirSync(path.join(source, path.dirname(name)), { recursive: true });
  writeFileSync(path.join(source, name), big);
  writeFileSync(path.join(source, 'none'), '');
  symlinkSync('none', path.join(source, 'zlink'));
  const archive = execFileSync('tar', ['cf', '-', `--format=${format}`, '-C', source, name, 'none', 'zlink']);
  for (const size of [77, 512, archive.length]) {
    const found: TarEntry[] = [];
    const reader = createTarReader(async (entry) => void found.push(entry));
    for (let start = 0; start < archive.length; start += size)
      await reader.write(archive.subarray(start, start + size));
    expect(found.map((entry) => [entry.name, entry.type, entry.data.length])).toEqual([
      [name, 'file', big.length],
      ['none', 'file', 0],
      ['zlink', 'link', 0],
    ]);
    expect(Buffer.from(found[0]?.data ?? []).equals(big)).toBe(true);
    expect(found[2]?.target).toBe('none');
  }
});

it('refuses what is no archive', async () => {
  const reader = createTarReader(async () => undefined);
  await expect(reader.write(Buffer.alloc(512, 'x'))).rejects.toThrow('archive/tar: invalid tar header');
});

it('cleans paths as Go does', () => {
  const cases = { '/a/../b//c/.': '/b/c', '../../x': '../../x', '/..': '/', '': '.', 'a/..': '.', './a/': 'a' };
  expect(Object.fromEntries(Object.keys(cases).map((text) => [text, cleanPath(text)]))).toEqual(cases);
});
