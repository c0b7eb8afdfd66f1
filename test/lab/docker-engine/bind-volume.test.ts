import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { withRunnableScripts } from '../../../src/lab/docker-engine/migrations/runnable-scripts.ts';
import { computerPathAt, type Mount } from '../../../src/linux/kernel/index.ts';
import { type DirectFolder, DiskReserve, type MachineFolder } from '../../../src/platform/index.ts';
import { createSimulatedLab } from '../../nodes/containers/lab.ts';
import { needsPosix } from '../../support/needs.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { createBinder } from './bound-folder.ts';

const home = temporaryFolder();
const refuse = (code: string): never => {
  throw Object.assign(new Error(code), { code });
};

/** A folder of the user with these files, and a container that has it at /m. */
async function setUp(texts: Readonly<Record<string, string>> = {}, adapt?: (given: MachineFolder) => MachineFolder) {
  const root = fs.mkdtempSync(path.join(home, 'm'));
  const real = (name: string): string => path.join(root, name);
  for (const [name, text] of Object.entries(texts)) {
    fs.mkdirSync(path.dirname(real(name)), { recursive: true });
    fs.writeFileSync(real(name), text, { mode: 0o644 });
  }
  const lab = createSimulatedLab();
  const bind = await createBinder();
  const start = async (mounts: readonly Mount[], uid = 0) => {
    const { id } = await lab.run({ image: 'alpine', command: ['sleep', '999'], mounts, runAs: { uid, groups: [] } });
    const run = async (script: string) => (await lab.exec(id, ['sh', '-c', `exec 2>&1; cd /m; ${script}`])).stdout;
    return Object.assign(run, { files: lab.containerOf(id).system.files });
  };
  const mount = await bind(root, '/m', adapt);
  return {
    root,
    real,
    bind,
    mount,
    start,
    run: await start([mount]),
    textOf: (name: string): string => fs.readFileSync(real(name), 'utf8'),
    modeOf: (name: string): string => (fs.statSync(real(name)).mode & 0o7777).toString(8),
  };
}

it('keeps each line that the user and two containers append', async () => {
  const { run, start, bind, real, textOf } = await setUp({ 'logs/log': '' });
  const inner = await start([await bind(real('logs'), '/m')]);
  const user = fs.openSync(real('logs/log'), 'a');
  await run('cp /dev/null logs/log'); // the user's descriptor must stay this file's
  for (const round of [1, 2]) {
    await run(`echo outer${round} >> logs/log`);
    fs.writeSync(user, `user${round}\n`);
    await inner(`echo inner${round} >> log`);
  }
  fs.closeSync(user);
  expect(textOf('logs/log')).toBe('outer1\nuser1\ninner1\nouter2\nuser2\ninner2\n');
});

it('appends to a file that the user creates in the same moment', async () => {
  const racing = (given: MachineFolder): MachineFolder => {
    const createFile: DirectFolder['createFile'] = (name, mode) => {
      fs.writeFileSync(given.folder.computerPath(name), 'user\n');
      given.folder.createFile(name, mode);
    };
    return { ...given, folder: { ...given.folder, createFile } };
  };
  const { run } = await setUp({}, racing);
  expect(await run('echo container >> log; cat log')).toBe('user\ncontainer\n');
});

it('has the same modes on both sides, but gives the computer no setuid file', needsPosix, async () => {
  const { run, modeOf } = await setUp({ 'start.sh': '#!/bin/sh\necho started\n' });
  expect(await run('./start.sh')).toMatch('Permission denied');
  expect(await run('umask 077; echo > key; mkdir own; chmod 4755 start.sh; ./start.sh; stat -c %a start.sh')).toBe(
    'started\n4755\n',
  );
  expect(['key', 'own', 'start.sh'].map(modeOf)).toEqual(['600', '700', '755']);
  expect(await run('chmod 755 start.sh; stat -c %a start.sh')).toBe('755\n');
});

it('lets a container of an earlier release run scripts without x', needsPosix, async () => {
  const { run, modeOf } = await setUp({ start: '#!/bin/sh\necho started\n', data: '' }, withRunnableScripts);
  expect(await run('./start; mv data moved; stat -c %a moved')).toBe('started\n644\n');
  expect(modeOf('start')).toBe('644');
});

it("lets every user own the user's files, and keeps the owners of a container's", async () => {
  const { run, start, bind, root, real } = await setUp({ notes: 'a\n' });
  const other = await start([await bind(root, '/m')], 1000);
  await run('sed -i s/a/b/ notes; mkdir private; (umask 077; echo secret > key); touch given; chown 1000:7 given');
  fs.renameSync(real('given'), real('renamed'));
  expect(await other('echo c >> notes; touch new renamed; cat notes; stat -c %u:%g new renamed')).toBe(
    'b\nc\n1000:0\n1000:7\n',
  );
  for (const script of ['cat key', 'touch private/file', 'mv new private/'])
    expect(await other(script), script).toMatch('Permission denied');

  // Linux gives the new file the old one's number.
  await expect.poll(() => Date.now() - fs.statSync(real('key')).birthtimeMs, { interval: 5 }).toBeGreaterThan(20);
  fs.rmSync(real('key'));
  fs.writeFileSync(real('key'), 'mine', { mode: 0o600 });
  expect(await other('cat key')).toBe('mine');
});

it('lets root change a read-only file or folder, although the lab is not root', needsPosix, async () => {
  const asPlainUser = (given: MachineFolder): MachineFolder => {
    const { folder } = given;
    const check = (name: string): void => void (((folder.stat(name)?.mode ?? 0) & 0o200) === 0 && refuse('EACCES'));
    const open: DirectFolder['open'] = (name, mode) => {
      if (mode !== 'read') check(name);
      return folder.open(name, mode);
    };
    const createFile: DirectFolder['createFile'] = (name, mode) => {
      check(name.split('/').slice(0, -1).join('/'));
      folder.createFile(name, mode);
    };
    return { ...given, folder: { ...folder, open, createFile } };
  };
  const { run, modeOf } = await setUp({ 'keys/old': '' }, asPlainUser);
  expect(await run('chmod 500 keys; chmod 400 keys/old; echo 1 > keys/old; echo 2 > keys/new; cat keys/*')).toBe(
    '2\n1\n',
  );
  expect(['keys', 'keys/old'].map(modeOf)).toEqual(['500', '400']);
  await run('chmod 700 keys');
});

it('keeps modes and links in the lab if the computer has none', async () => {
  const onWindows = (given: MachineFolder): MachineFolder => ({
    ...given,
    isPosix: false,
    folder: { ...given.folder, createLink: () => refuse('EPERM'), setMode: () => refuse('EINVAL') },
  });
  const { run, textOf } = await setUp({ start: '#!/bin/sh\necho started\n' }, onWindows);
  const script = 'umask 077; touch key; ln -s start a; ln -s /m/a b; ./b; chmod 640 start; stat -c %a key start .';
  expect(await run(script)).toBe('started\n600\n640\n777\n');
  expect(textOf('b')).toBe('/m/a');
});

it('stores the target of a link as it is, and follows it only inside the container', needsPosix, async () => {
  const { run, real } = await setUp({ a: 'text\n' });
  fs.writeFileSync(path.join(home, 'secret'), 'secret');
  fs.symlinkSync('../secret', real('up'));
  fs.symlinkSync(real('a'), real('absolute'));
  expect(await run(`ln -s /m/a own; ln -s ${home} out; cat own up absolute out/secret 2>/dev/null`)).toBe('text\n');
  expect(fs.readlinkSync(real('own'))).toBe('/m/a');
  expect(computerPathAt(run.files, '/m/a')).toBeUndefined();
});

it.each(['a/b', 'a'])('reaches nothing outside when another container makes %s a link', needsPosix, async (name) => {
  const { run, start, bind, real } = await setUp({ 'a/b/secret': '' });
  const outside = fs.mkdtempSync(path.join(home, 'outside'));
  fs.mkdirSync(path.join(outside, 'b'));
  for (const file of ['secret', 'b/secret']) fs.writeFileSync(path.join(outside, file), 'text');
  const inner = await start([await bind(real('a/b'), '/m'), await bind(real('a/b/secret'), '/file')]);
  await run(`rm -r ${name}; ln -s ${outside} ${name}`);
  const attempts = 'ls /m; cat /m/secret /file; stat /m/secret; echo > /m/new; echo > /file; rm /m/secret';
  expect(await inner(`{ ${attempts}; } 2>/dev/null`)).toBe('');
  expect(fs.readdirSync(outside, { recursive: true }).toSorted()).toEqual(['b', 'b/secret', 'secret']);
  expect(['secret', 'b/secret'].map((file) => fs.readFileSync(path.join(outside, file), 'utf8'))).toEqual([
    'text',
    'text',
  ]);
});

it('changes a file that is mounted alone in its place, and shows what replaces it', async () => {
  const { start, bind, real, root, textOf } = await setUp({ conf: 'old\n', other: '' });
  const run = await start([await bind(real('conf'), '/m/conf')]);
  expect(await run('echo new > /tmp/new; cp /tmp/new conf; echo more >> conf; ls')).toBe('conf\n');
  expect([textOf('conf'), fs.readdirSync(root)]).toEqual(['new\nmore\n', ['conf', 'other']]);
  fs.renameSync(real('other'), real('conf'));
  expect(await run('wc -c < conf')).toBe('0\n');
});

it('renames nothing from one mount to another, so mv copies', async () => {
  const { start, bind, real } = await setUp({ 'in/a': 'text', 'out/b': '' });
  const run = await start([await bind(real('in'), '/m'), await bind(real('out'), '/out')]);
  expect(() => run.files.rename('/m/a', '/out/a')).toThrow('Invalid cross-device link');
  expect(await run('mv a /out; ls; cat /out/a')).toBe('text');
});

it("refuses a write that would take the cluster's room, and lets files be removed", async () => {
  const { run, mount, textOf } = await setUp({ old: 'text', gone: '' });
  const space = { freeBytes: () => 1024, occupy: () => 'unsupported' as const };
  const reserve = new DiskReserve(space);
  Object.assign(mount.volume ?? {}, {
    reserveRoom: (bytes: number) => bytes < 0 || reserve.hasRoomIn('/m', space, bytes),
  });
  expect(await run('echo more >> old')).toMatch('No space left on device');
  expect([await run('rm gone; ls'), textOf('old'), reserve.listFullFolders()]).toEqual(['old\n', 'text', ['/m']]);
});
