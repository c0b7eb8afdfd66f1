// @module-tag also-long
import * as fc from 'fast-check';
import nodeFs from 'node:fs';
import { text } from 'node:stream/consumers';
import { finished } from 'node:stream/promises';
import { describe, expect, it } from 'vitest';
import { codeOf } from '../../../src/base/index.ts';
import type { FileChange } from '../../../src/platform/browser/files/change-feed.ts';
import { onFileChanges, tabBytesMax, tabFiles } from '../../../src/platform/browser/files/tab-files.ts';
import { linux as tabSystem } from '../../../src/platform/browser/files/tab-system.ts';
import * as tabFs from '../../../src/platform/browser/node/fs.ts';
import { needsLinux } from '../../support/needs.ts';
import { countOf } from '../../support/gate-sample.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

type Fs = typeof nodeFs;

const ours = tabFs as unknown as Fs;
const isLinux = process.platform === 'linux';
const tabFolder = () => ours.mkdtempSync('/tmp/test-');
const systems = [
  { name: 'the tab', fs: ours, newFolder: tabFolder },
  // The tab is Linux, and other systems have other error codes.
  ...(isLinux ? [{ name: 'Node.js', fs: nodeFs, newFolder: () => temporaryFolder() }] : []),
];

/** The result of a call, or the code of its error. */
function outcomeOf(run: () => unknown): unknown {
  try {
    return run();
  } catch (error) {
    return codeOf(error);
  }
}

describe.each(systems)('node:fs of $name', ({ fs, newFolder }) => {
  const { promises, constants } = fs;

  it('names the call and its paths in an error', async () => {
    const at = newFolder();
    await expect(promises.rename(`${at}/a`, `${at}/b`)).rejects.toMatchObject({
      message: `ENOENT: no such file or directory, rename '${at}/a' -> '${at}/b'`,
      code: 'ENOENT',
      errno: -2,
      syscall: 'rename',
      path: `${at}/a`,
      dest: `${at}/b`,
    });
    expect(outcomeOf(() => fs.readFileSync(`${at}/a\0`))).toBe('ERR_INVALID_ARG_VALUE');
    expect(outcomeOf(() => fs.mkdirSync(`${at}/${'가'.repeat(86)}`))).toBe('ENAMETOOLONG');
  });

  it('has the constants of Linux', () => {
    const { O_DIRECTORY: _folder, O_NOFOLLOW: _link, ...sameOnAllProcessors } = tabFs.constants;
    expect(constants).toMatchObject(sameOnAllProcessors);
  });

  it('obeys the flags of open', async () => {
    const at = newFolder();
    fs.writeFileSync(`${at}/a`, 'abc');
    fs.symlinkSync('a', `${at}/link`);
    await promises.writeFile(`${at}/a`, 'X', { flag: constants.O_WRONLY | constants.O_CREAT });
    const reading = fs.openSync(`${at}/a`, 'r');
    const appending = fs.openSync(`${at}/a`, 'a');
    fs.writeSync(appending, 'd', 0);

    expect([
      outcomeOf(() => fs.openSync(`${at}/a`, 'wx')),
      outcomeOf(() => fs.openSync(`${at}/link`, constants.O_NOFOLLOW)),
      outcomeOf(() => fs.openSync(`${at}/a`, constants.O_DIRECTORY)),
      outcomeOf(() => fs.writeSync(reading, 'x')),
      outcomeOf(() => fs.readSync(appending, Buffer.alloc(1))),
      fs.readFileSync(reading, 'utf8'),
    ]).toEqual(['EEXIST', 'ELOOP', 'ENOTDIR', 'EBADF', 'EBADF', 'Xbcd']);
    for (const descriptor of [reading, appending]) fs.closeSync(descriptor);
  });

  it('reads and writes through a handle, also after its file was replaced', async () => {
    const at = newFolder();
    const handle = await promises.open(`${at}/a`, 'w+', 0o600);
    expect((await handle.write(Buffer.from('--hello'), 2)).bytesWritten).toBe(5);
    await promises.writeFile(`${at}/b`, ['n', 'ew'], { flush: true });
    await promises.rename(`${at}/b`, `${at}/a`);
    await handle.truncate(4);
    await handle.write('!', 6);
    await handle.utimes(1, 2.5);
    await handle.datasync();

    const { buffer, bytesRead } = await handle.read(Buffer.alloc(9, '.'), 1, 8, 1);
    expect([buffer.toString(), bytesRead]).toEqual(['.ell\0\0!..', 6]);
    const facts = { size: 7n, nlink: 0n, mode: 0o100600n, mtimeMs: 2500n, mtimeNs: 2_500_000_000n };
    expect(await handle.stat({ bigint: true })).toMatchObject(facts);
    expect(await promises.readFile(`${at}/a`, 'utf8')).toBe('new');
    await handle.close();
    await expect(handle.stat()).rejects.toMatchObject({ code: 'EBADF' });
  });

  it('lists folders with types, recursively, and with names that are not UTF-8', async () => {
    const at = newFolder();
    expect(await promises.mkdir(`${at}/a/b`, { recursive: true })).toBe(`${at}/a`);
    fs.writeFileSync(Buffer.concat([Buffer.from(`${at}/a/b/`), Buffer.of(255)]), '');
    expect(fs.readdirSync(`${at}/a/b`, 'buffer')).toEqual([Buffer.of(255)]);
    await promises.rm(`${at}/a/b`, { recursive: true });
    fs.writeFileSync(`${at}/a/c`, '');

    expect(await promises.readdir(at, { recursive: true })).toEqual(['a', 'a/c']);
    const entries = fs.readdirSync(at, { recursive: true, withFileTypes: true });
    expect(entries.map((entry) => [entry.parentPath, entry.name, entry.isFile()])).toEqual([
      [at, 'a', false],
      [`${at}/a`, 'c', true],
    ]);
  });

  it('copies a folder with its modes and links, and keeps what exists', async () => {
    const at = newFolder();
    for (const folder of ['from', 'to']) fs.mkdirSync(`${at}/${folder}`);
    for (const name of ['kept', 'new', 'skipped']) fs.writeFileSync(`${at}/from/${name}`, 'copy', { mode: 0o700 });
    fs.writeFileSync(`${at}/to/kept`, 'mine');
    fs.symlinkSync('new', `${at}/from/link`);
    const filter = async (file: string) => !file.endsWith('skipped');
    await promises.cp(`${at}/from`, `${at}/to`, { recursive: true, force: false, verbatimSymlinks: true, filter });
    await promises.cp(`${at}/from`, `${at}/deep/er`, { recursive: true });

    expect(fs.readdirSync(`${at}/to`)).toEqual(['kept', 'link', 'new']);
    expect([fs.readFileSync(`${at}/to/kept`, 'utf8'), fs.statSync(`${at}/to/new`).mode]).toEqual(['mine', 0o100700]);
    expect([fs.readlinkSync(`${at}/to/link`), fs.readlinkSync(`${at}/deep/er/link`)]).toEqual([
      'new',
      `${at}/from/new`,
    ]);
    await expect(promises.cp(`${at}/from`, `${at}/from/in`, { recursive: true })).rejects.toMatchObject({
      code: 'ERR_FS_CP_EINVAL',
    });
  });

  it('streams to and from a file', async () => {
    const file = `${newFolder()}/log`;
    fs.writeFileSync(file, 'one ');
    const stream = fs.createWriteStream(file, { flags: 'a' });
    stream.write('two ');
    await finished(stream.end('three'));

    expect(await text(fs.createReadStream(file, { start: 2, end: 9, highWaterMark: 3 }))).toBe('e two th');
    await expect(text(fs.createReadStream(`${file}-not`))).rejects.toMatchObject({ code: 'ENOENT' });
  });
});

describe('the file system of the tab', () => {
  const path = fc.constantFrom('a', 'b', 'c', 'a/a', 'a/b', 'b/a', 'a/b/c');
  const calls: Record<string, (fs: Fs, one: string, other: string, size: number) => unknown> = {
    write: (fs, one, _, size) => fs.writeFileSync(one, Buffer.alloc(size, 'abc')),
    append: (fs, one, _, size) => fs.appendFileSync(one, Buffer.alloc(size, 'de')),
    truncate: (fs, one, _, size) => fs.truncateSync(one, size),
    read: (fs, one) => fs.readFileSync(one, 'latin1'),
    mkdir: (fs, one) => fs.mkdirSync(one),
    mkdirs: (fs, one) => outcomeOf(() => fs.mkdirSync(one, { recursive: true }) === undefined) === false,
    rename: (fs, one, other) => fs.renameSync(one, other),
    link: (fs, one, other) => fs.linkSync(one, other),
    symlink: (fs, one, other) => fs.symlinkSync(other.slice(-1), one),
    unlink: (fs, one) => fs.unlinkSync(one),
    rmdir: (fs, one) => fs.rmdirSync(one),
    list: (fs, one) => fs.readdirSync(one),
    realpath: (fs, one) => fs.realpathSync.native(one).slice(-1),
    stat: (fs, one) => (fs.lstatSync(one).isDirectory() ? 'folder' : [fs.lstatSync(one).size, fs.lstatSync(one).nlink]),
  };
  const size = fc.constantFrom(0, 5, 32_768, 40_000);
  const step = fc.tuple(fc.constantFrom(...Object.keys(calls)), path, path, size);

  it('answers random calls as Linux does', needsLinux, async () => {
    const top = temporaryFolder();
    const property = fc.property(fc.array(step, { minLength: 40, maxLength: 60 }), (steps) => {
      const realFolder = nodeFs.mkdtempSync(`${top}/`);
      const ownFolder = tabFolder();
      for (const [name, one, other, bytes] of steps) {
        const run = (fs: Fs, at: string) => outcomeOf(() => calls[name]?.(fs, `${at}/${one}`, `${at}/${other}`, bytes));
        expect(run(ours, ownFolder), `${name} ${one} ${other}`).toEqual(run(nodeFs, realFolder));
      }
      ours.rmSync(ownFolder, { recursive: true });
    });
    await fc.assert(property, { numRuns: countOf(15, 500) });
  });

  it('refuses to grow beyond its limit, and counts a deleted file until it is closed', () => {
    const at = tabFolder();
    const usedBytes = tabFiles.usedBytes;
    const descriptor = ours.openSync(`${at}/big`, 'a');
    const halfBytes = Math.floor((tabBytesMax - tabFiles.usedBytes) / 2);
    ours.ftruncateSync(descriptor, halfBytes);
    const outcomes = [outcomeOf(() => ours.writeSync(descriptor, 'x'))];
    ours.writeFileSync(`${at}/next`, 'there is still room for other files');
    ours.unlinkSync(`${at}/big`);
    outcomes.push(outcomeOf(() => ours.truncateSync(`${at}/next`, halfBytes)));
    ours.closeSync(descriptor);
    ours.truncateSync(`${at}/next`, halfBytes);
    ours.unlinkSync(`${at}/next`);

    expect(outcomes).toEqual(['ENOSPC', 'ENOSPC']);
    expect(tabFiles.usedBytes).toBe(usedBytes);
  });

  it('obeys modes, as for a user who is not root', () => {
    const at = tabFolder();
    ours.writeFileSync(`${at}/a`, '', { mode: 0o400 });
    ours.chmodSync(at, 0o500);
    const refused = [() => ours.writeFileSync(`${at}/a`, ''), () => ours.unlinkSync(`${at}/a`)];
    expect(refused.map(outcomeOf)).toEqual(['EACCES', 'EACCES']);
  });

  it('reports each changed path once', async () => {
    const at = tabFolder();
    for (const name of ['edited', 'replaced', 'moved']) ours.writeFileSync(`${at}/${name}`, '');
    const changes = await new Promise<readonly FileChange[]>((resolve) => {
      const subscription = onFileChanges((batch) => {
        subscription.dispose();
        resolve(batch);
      });
      ours.appendFileSync(`${at}/edited`, 'x');
      ours.writeFileSync(`${at}/temporary`, 'x');
      ours.renameSync(`${at}/temporary`, `${at}/replaced`);
      ours.renameSync(`${at}/moved`, `${at}/new`);
    });

    const lines = changes.map(({ type, path: changed }) => `${type} ${changed.slice(at.length + 1)}`);
    expect(lines).toEqual(['changed edited', 'changed replaced', 'created new', 'deleted moved']);
  });

  it('locks a folder under its old and its new name, until the lock is disposed', async () => {
    const at = tabFolder();
    const lock = await tabSystem.tryLock(at);
    ours.renameSync(at, `${at}-moved`);
    ours.mkdirSync(at);
    expect([await tabSystem.tryLock(at), await tabSystem.tryLock(`${at}-moved`)]).toEqual([undefined, undefined]);
    lock?.dispose();
    expect(await tabSystem.tryLock(at)).toBeDefined();
  });
});
