// @module-tag rest
import { spawn } from 'node:child_process';
import { openSync } from 'node:fs';
import { mkdir, readdir, rename, rm, symlink, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { tryRenewFile } from '../../src/platform/real/systems/renewed-file.ts';
import { tryLockFile } from '../../src/platform/real/systems/locked-file.ts';
import { realClock } from '../../src/platform/real/clock.ts';
import { createRealDisk } from '../../src/platform/real/disk.ts';
import { DiskError } from '../../src/platform/index.ts';
import { isAlive, lockHolder } from '../../src/platform/real/index.ts';
import { needsPosix } from '../support/needs.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { askFor, killHolder, startHolder, startTwice } from './double-start.ts';

let folder: string;
beforeAll(async () => {
  folder = temporaryFolder('drydock 잠금-');
});

describe('the lock of a folder', { timeout: 60_000 }, () => {
  it('has only one holder, even if several processes try at once or the last holder was killed', () =>
    startTwice(path.join(folder, 'twice'), 5));

  it('names its holder for every path of the folder, and is free as soon as the holder is killed', async () => {
    const own = path.join(folder, 'own');
    const holder = await startHolder();
    expect(await askFor(holder, own)).toBe('mine');
    await symlink(own, path.join(folder, 'link'), 'junction');
    await expect(createRealDisk(path.join(folder, 'link')).lock()).rejects.toThrow(
      `${path.join(folder, 'link')} is in use by process ${holder.pid}`,
    );
    expect(await lockHolder(own)).toBe(holder.pid);
    await killHolder(holder);
    const lock = await createRealDisk(own).lock();
    expect(await lockHolder(own)).toBe(process.pid);
    lock.dispose();
    expect(await lockHolder(own)).toBeUndefined();
    expect(await readdir(own)).not.toContain('lock');
  });

  // On Windows, a folder with an open file can't be renamed.
  it('stays with a folder that gets another name', needsPosix, async () => {
    const [own, renamed] = [path.join(folder, 'old name'), path.join(folder, 'new name')];
    const lock = await createRealDisk(own).lock();
    await rename(own, renamed);
    await expect(createRealDisk(renamed).lock()).rejects.toMatchObject({ code: 'ELOCKED' });
    lock.dispose();
    (await createRealDisk(renamed).lock()).dispose();
  });

  it.each([
    ['its file is deleted', (own: string) => rm(path.join(own, 'lock')), 'was moved, or its file "lock" was deleted'],
    [
      'another process has taken the folder',
      async (own: string) => {
        await writeFile(path.join(own, 'lock.new'), '4242');
        await rename(path.join(own, 'lock.new'), path.join(own, 'lock'));
      },
      'is now used by process 4242',
    ],
    // On Windows, a folder with an open file can't be renamed.
    ...(process.platform === 'win32'
      ? []
      : [['the folder is moved', (own: string) => rename(own, `${own} moved`), 'was moved, or'] as const]),
  ] as const)('ends all writing within a second after %s', async (cause, lose, message) => {
    const own = path.join(folder, cause);
    const disk = createRealDisk(own);
    const lock = await disk.lock();
    const log = await disk.openAppend('log');
    await log.append(Buffer.from('1'));
    await lose(own);
    const state = async () => [await readdir(folder), await lockHolder(own)];
    const before = await state();
    const now = vi.spyOn(Date, 'now').mockReturnValue(Date.now() + 1_000);
    const refused = { code: 'ELOCKED', message: expect.stringContaining(`${own} ${message}`) as string };
    await expect(log.append(Buffer.from('2'))).rejects.toMatchObject(refused);
    await expect(disk.writeAtomic('other', Buffer.from('2'))).rejects.toMatchObject(refused);
    await expect(disk.remove('log')).rejects.toMatchObject(refused);
    now.mockRestore();
    await log.close();
    lock.dispose();
    expect(await state()).toEqual(before);
  });

  it('is seen from another network by a file that its holder renews', async ({ onTestFinished }) => {
    const own = path.join(folder, 'far');
    await mkdir(own);
    const here = await tryRenewFile(own, 'here');
    expect([here, await tryRenewFile(own, 'there')]).toEqual([expect.anything(), undefined]);
    here?.dispose();
    expect(await readdir(own)).toEqual([]);
    await writeFile(path.join(own, 'lock.held'), 'here'); // as a killed holder leaves it
    const sleep = vi.spyOn(realClock, 'sleep').mockResolvedValue();
    onTestFinished(() => sleep.mockRestore());
    const again = await tryRenewFile(own, 'here');
    expect(again).toBeDefined();
    again?.dispose();
    expect(sleep).not.toHaveBeenCalled();
    await writeFile(path.join(own, 'lock.held'), 'here');
    const there = await tryRenewFile(own, 'there');
    expect(there).toBeDefined();
    there?.dispose();
    expect(sleep.mock.calls.reduce((sum, [ms]) => sum + ms, 0)).toBe(5_000); // only the other network has to watch
  });

  it('is free if another process now has the number of a dead holder', async () => {
    const other = spawn(process.execPath, ['-e', 'setTimeout(() => {}, 60_000)'], { stdio: 'ignore' });
    const own = path.join(folder, 'reused');
    const disk = createRealDisk(own);
    (await disk.lock()).dispose();
    await writeFile(path.join(own, 'lock'), String(other.pid));
    (await disk.lock()).dispose();
    other.kill('SIGKILL');
  });

  it("is on another file of this machine if the folder's disk has no locks", async () => {
    vi.stubEnv('TMPDIR', temporaryFolder()); // each user has one on macOS, where this lock is used
    onTestFinished(() => void vi.unstubAllEnvs());
    const taken = new Set<unknown>();
    const refuse = (code: string) => {
      throw Object.assign(new Error(code), { code });
    };
    const open = ((file: string) => {
      if (file.startsWith(folder)) refuse('ENOTSUP');
      if (taken.has(file)) refuse('EAGAIN');
      taken.add(file);
      return openSync(file, 'w');
    }) as typeof openSync;
    const lock = (place: string) => tryLockFile(place, 0, 'EAGAIN', open);
    const first = lock(folder);
    expect([first, lock(folder)]).toEqual([expect.anything(), undefined]);
    first?.dispose();
    for (const file of taken) await rm(path.dirname(String(file)), { recursive: true });
  });

  it('is released if the file that names the holder cannot be written', async () => {
    const own = path.join(folder, 'unnamed');
    await mkdir(path.join(own, 'lock', 'in-the-way'), { recursive: true });
    await expect(createRealDisk(own).lock()).rejects.toThrow(DiskError);
    await rm(path.join(own, 'lock'), { recursive: true });
    (await createRealDisk(own).lock()).dispose();
  });

  it('can be taken only once, even within one process', async () => {
    const disk = createRealDisk(path.join(folder, 'same'));
    const lock = await disk.lock();
    await expect(disk.lock()).rejects.toMatchObject({ code: 'ELOCKED' });
    lock.dispose();
    (await disk.lock()).dispose();
  });
});

it('counts a process of another user as alive', () => {
  const kill = vi.spyOn(process, 'kill');
  for (const [code, expected] of [
    ['EPERM', true],
    ['ESRCH', false],
  ] as const) {
    kill.mockImplementationOnce(() => {
      throw Object.assign(new Error(`kill ${code}`), { code });
    });
    expect(isAlive(4242)).toBe(expected);
  }
  expect(isAlive(process.pid)).toBe(true);
  kill.mockRestore();
});
