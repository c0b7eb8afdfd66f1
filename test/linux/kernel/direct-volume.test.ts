import fs from 'node:fs';
import path from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { decodeText, encodeText } from '../../../src/base/index.ts';
import { computerPathAt, DirectVolume } from '../../../src/linux/kernel/files/direct-volume.ts';
import { createFolderNode, FileError } from '../../../src/linux/kernel/files/inodes.ts';
import { FileSystem } from '../../../src/linux/kernel/files/file-system.ts';
import { Volume } from '../../../src/linux/kernel/files/volume.ts';
import { openDirectFolder } from '../../../src/platform/real/systems/index.ts';
import { needsPosix } from '../../support/needs.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';

const scratch = temporaryFolder();

const mounted = (volume: Volume) =>
  new FileSystem(
    new Volume(createFolderNode(undefined)),
    new Map([['/w', { node: volume.root, volume, readOnly: false, source: '' }]]),
  );

/** A folder at /w, and beside it a secret that nothing may reach. */
function setUp(platform = process.platform, additions: Record<string, string> = {}) {
  const outside = fs.mkdtempSync(path.join(scratch, 'case-'));
  const folder = path.join(outside, 'work');
  fs.mkdirSync(folder);
  fs.writeFileSync(path.join(outside, 'secret'), 'secret');
  const added = new Map(Object.entries(additions).map(([name, file]) => [name, path.join(outside, file)]));
  const files = mounted(new DirectVolume(openDirectFolder(folder, added, platform), { ownerId: 0, mountPath: '/w' }));
  return { outside, folder, files, real: (name: string) => path.join(folder, name) };
}

function outcome(work: () => unknown) {
  try {
    return work() ?? 'done';
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    return error.code;
  }
}

describe('A folder of the computer as a volume', () => {
  it('shows a change on the disk at once, and writes its own there at once', () => {
    const { files, real } = setUp();
    expect(files.list('/w')).toEqual([]);
    fs.writeFileSync(real('한글.txt'), 'one');
    expect(decodeText(files.readFile('/w/한글.txt'))).toBe('one');
    files.writeFile('/w/한글.txt', encodeText('2'));
    files.setModified('/w/한글.txt', 86_400_000);
    expect([fs.readFileSync(real('한글.txt'), 'utf8'), fs.statSync(real('한글.txt')).mtimeMs]).toEqual([
      '2',
      86_400_000,
    ]);
  });

  it('behaves like a volume in memory', needsPosix, async () => {
    const name = fc.constantFrom('/w/a', '/w/b', '/w/a/c', '/w/a/c/d', '/w/b/../a');
    const step = fc
      .tuple(fc.constantFrom('write', 'folder', 'remove', 'rename', 'link', 'read'), name, name)
      // In memory, a file can't replace a link that its own path goes through.
      .filter(([verb, one, other]) => verb !== 'rename' || !one.startsWith(`${path.posix.normalize(other)}/`));
    const apply = (files: FileSystem, [verb, one, other]: readonly [string, string, string]) => {
      if (verb === 'write') return files.writeFile(one, encodeText(other));
      if (verb === 'folder') return files.makeFolder(one);
      if (verb === 'remove') return files.remove(one);
      if (verb === 'rename') return files.rename(one, other);
      return verb === 'link' ? files.makeLink('c', one) : decodeText(files.readFile(one));
    };
    const tree = (files: FileSystem, at: string): unknown =>
      [...files.children(at)].map(([child, node]) => [
        child,
        node.kind === 'folder' ? tree(files, `${at}/${child}`) : node.kind === 'file' ? node.lengthBytes : node.kind,
      ]);
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 25, size: 'max' }), (steps) => {
        const [direct, memory] = [setUp().files, mounted(new Volume())];
        for (const next of steps) {
          // If a rename is wrong for two reasons, systems differ in which they name.
          const [ofDirect, ofMemory] = [direct, memory].map((files) =>
            String(outcome(() => apply(files, next))).replace(next[0] === 'rename' ? /^E.*/ : /^$/, 'refused'),
          );
          expect(ofDirect).toBe(ofMemory);
        }
        expect(tree(direct, '/w')).toEqual(tree(memory, '/w'));
      }),
      { numRuns: 150 },
    );
  });

  it('reaches nothing outside by `..` or by a link', needsPosix, () => {
    const { files, outside, real } = setUp();
    fs.symlinkSync('..', real('up'));
    fs.symlinkSync(outside, real('absolute'));
    fs.symlinkSync(path.join(outside, 'new'), real('dangling'));
    for (const file of ['/w/../secret', '/w/up/secret', '/w/absolute/secret', `/w/../..${outside}/secret`]) {
      expect([file, outcome(() => files.readFile(file))]).toEqual([file, 'ENOENT']);
      expect([file, computerPathAt(files, file)]).toEqual([file, undefined]);
    }
    for (const file of ['/w/../new', '/w/up/new', '/w/absolute/new', '/w/dangling']) {
      expect([file, computerPathAt(files, file)]).toEqual([file, undefined]);
      outcome(() => files.writeFile(file, encodeText('x')));
    }
    files.remove('/w/absolute');
    expect(fs.readdirSync(outside)).toEqual(['secret', 'work']);
  });

  it('does not write outside when a link replaces the folder of an open file', needsPosix, () => {
    const { files, outside, real } = setUp();
    files.makeFolder('/w/folder');
    const { node, volume } = files.open('/w/folder/secret', { write: true, create: true });
    const write = () => node.kind === 'file' && volume.writeAt(node, 0, encodeText('changed'), 0);
    fs.rmSync(real('folder/secret'));
    fs.symlinkSync(path.join(outside, 'secret'), real('folder/secret'));
    expect(outcome(write)).toBe('ELOOP');
    fs.renameSync(real('folder'), real('old'));
    fs.symlinkSync(outside, real('folder'));
    expect(outcome(write)).toBe('EACCES');
    expect(fs.readFileSync(path.join(outside, 'secret'), 'utf8')).toBe('secret');
  });

  it('follows an absolute link that stays inside', needsPosix, () => {
    const { files, real } = setUp();
    files.makeFolder('/w/folder');
    files.writeFile('/w/file', encodeText('text'));
    fs.symlinkSync(real('file'), real('folder/link'));
    expect(decodeText(files.readFile('/w/folder/link'))).toBe('text');
  });

  it.each(['..\\secret', 'C:x', 'file:stream', 'NUL', 'con.txt', 'COM1', 'name.', 'name ', 'a*'])(
    'refuses the name "%s" on Windows',
    (name) => {
      const { files, folder } = setUp('win32');
      expect(files.find(`/w/${name}`)).toBeUndefined();
      expect(outcome(() => files.writeFile(`/w/${name}`, encodeText('x')))).toBe('EINVAL');
      expect(fs.readdirSync(folder)).toEqual([]);
    },
  );

  it.each([process.platform, 'win32'] as const)(
    'keeps an open file after it was replaced or removed, on %s',
    (platform) => {
      const { files, folder } = setUp(platform);
      for (const name of ['a', 'b', 'new']) files.writeFile(`/w/${name}`, encodeText(name), 0o444);
      const held = ['/w/a', '/w/b'].map((file) => files.hold(file, 'read').node).filter((node) => node.kind === 'file');
      files.rename('/w/new', '/w/a');
      files.remove('/w/b');
      expect([...held.map((node) => node.data), files.readFile('/w/a')].map(decodeText)).toEqual(['a', 'b', 'new']);
      for (const node of held) node.close?.();
      expect(fs.readdirSync(folder)).toEqual(['a']);
    },
  );

  it('lets scripts run on Windows, which has no bit for that', () => {
    const { files, real } = setUp('win32');
    const texts = { run: '#!/bin/sh\n', 'a.sh': 'echo', 'b.yaml': 'a: 1' };
    for (const [name, text] of Object.entries(texts)) fs.writeFileSync(real(name), text);
    expect(Object.keys(texts).map((name) => outcome(() => files.checkAccess(`/w/${name}`, 1)))).toEqual([
      'done',
      'done',
      'EACCES',
    ]);
  });

  it('shows a file from elsewhere, which can be changed but not removed', () => {
    const { files, outside } = setUp(process.platform, { config: 'secret', missing: 'missing' });
    expect(files.list('/w')).toEqual(['config']);
    files.writeFile('/w/config', encodeText('new'));
    expect([outcome(() => files.remove('/w/config')), outcome(() => files.rename('/w/config', '/w/x'))]).toEqual([
      'EBUSY',
      'EBUSY',
    ]);
    expect(fs.readFileSync(path.join(outside, 'secret'), 'utf8')).toBe('new');
  });

  it('counts a file that a rename replaces as freed', () => {
    const { files } = setUp();
    for (let round = 0; round < 3; round++) {
      files.writeFile('/w/new', encodeText('text'));
      files.rename('/w/new', '/w/file');
    }
    expect(files.get('/w').volume.usedBytes).toBe(4);
  });

  it('refuses to grow by more than 1 GiB, and to read a huge file in one piece', () => {
    const { files, real } = setUp();
    const { node, volume } = files.open('/w/big', { write: true, create: true });
    expect(outcome(() => node.kind === 'file' && volume.truncate(node, 2 ** 30 + 1, 0))).toBe('ENOSPC');
    fs.truncateSync(real('big'), 2 ** 28 + 1);
    expect(outcome(() => files.readFile('/w/big'))).toBe('EFBIG');
  });
});
