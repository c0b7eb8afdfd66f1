// @module-tag cpu-bound
import { describe, expect, it } from 'vitest';
import { decodeText, encodeText } from '../../src/base/index.ts';
import { Journal } from '../../src/control-plane/apiserver/moments/index.ts';
import { openDiskStore, prefixRangeEnd, type Store } from '../../src/control-plane/etcd/index.ts';
import { parseImageReference } from '../../src/formats/index.ts';
import type { Moment } from '../../src/kubernetes/api/index.ts';
import { Ensemble } from '../../src/lab/cluster/control-planes/etcd-members.ts';
import { folderHome } from '../../src/lab/cluster/control-planes/index.ts';
import { openUndoSnapshots } from '../../src/lab/cluster/restore/undo-snapshots.ts';
import { pullImage } from '../../src/lab/docker-engine/images/pull-and-push.ts';
import { loadEngine } from '../../src/lab/docker-engine/index.ts';
import { createRequest } from '../../src/lab/docker-engine/run-config.ts';
import { FileSystem } from '../../src/linux/kernel/files/file-system.ts';
import { Disks } from '../../src/nodes/containers/index.ts';
import { type Disk, type RootDisk, subDisk } from '../../src/platform/index.ts';
import { createSimulatedWorld } from '../../src/platform/simulated/index.ts';
import { openEnsemble } from '../control-plane/etcd/raft/ensemble.ts';
import { putNow } from '../control-plane/etcd/store-conformance.ts';
import { failEachWrite, type MakeFail, writeFailures } from '../support/failing-writes.ts';
import { passUntil } from '../support/pass-until.ts';

/** Each uses a store on a disk that fails, opens it again on a sound one, and looks at what it has. */
const stores: Readonly<Record<string, (makeFail: MakeFail) => Promise<void>>> = {
  'the log, the snapshots and the past of etcd': tryStore,
  'the files of Raft’s members': tryMembers,
  'a change of the number of members': tryResize,
  'a volume': tryVolume,
  'Docker’s images, containers, volumes and logs': tryDocker,
  'the state before a restore': tryUndoSnapshots,
  'the moments of the timeline': tryMoments,
};

describe.each(Object.entries(stores))('%s', (_, attempt) => {
  it.each(writeFailures)('is whole after each write that is %s', async (failure) => {
    expect(await failEachWrite(failure, attempt)).toBeGreaterThan(1);
  });
});

const ignore = (): undefined => undefined;
const versions = (count: number): readonly string[] =>
  Array.from({ length: count }, (_, index) => `version ${index} `.repeat(8));

/** Writes one text after the other. Returns what may be read afterwards: the last success, and the failures after it. */
async function writeEach(
  texts: readonly string[],
  write: (text: string) => Promise<unknown>,
): Promise<readonly (string | undefined)[]> {
  let allowed: readonly (string | undefined)[] = [undefined];
  for (const text of texts)
    allowed = await write(text).then(
      () => [text],
      () => [...allowed, text],
    );
  return allowed;
}

async function tryStore(makeFail: MakeFail): Promise<void> {
  const { clock, disk } = createSimulatedWorld(1);
  const open = (on: Disk): Promise<Store> =>
    openDiskStore({
      disk: subDisk(on, 'etcd'),
      revive: (bytes) => ({ object: undefined, bytes: () => bytes }),
      logBytesMin: 400,
      past: { disk: subDisk(on, 'past'), clock, leaveOut: [], onProblem: ignore },
    });
  const read = async (store: Store, revision = 0): Promise<string | undefined> => {
    const { items } = await store.range({ key: '/', rangeEnd: prefixRangeEnd('/'), revision, past: true });
    return items[0] && decodeText(items[0].value.bytes());
  };
  const first = await open(makeFail(disk)).catch(ignore);
  const byRevision = new Map<number, string>();
  const allowed = await writeEach(versions(first ? 12 : 0), async (text) => {
    byRevision.set(await putNow(first as Store, '/key', text), text);
    await clock.advance(3_600_000); // the past takes the replaced files
  });
  await first?.close().catch(ignore);

  const second = await open(disk);
  expect(allowed).toContain(await read(second));
  // The past may give up old revisions to make room. It never answers wrongly.
  for (const [revision, text] of byRevision)
    expect([text, 'compacted']).toContain(await read(second, revision).catch(({ code }) => code));
  await putNow(second, '/key', 'later');
  await second.close();
  expect(await read(await open(disk))).toBe('later');
}

async function tryMembers(makeFail: MakeFail): Promise<void> {
  const world = createSimulatedWorld(1);
  const options = { testing: { logBytesMin: 400, keptEntries: 3 }, onFailure: ignore };
  const first = await passUntil(world.clock, openEnsemble(options, { ...world, disk: makeFail(world.disk) })).catch(
    ignore,
  );
  const allowed = await writeEach(versions(first ? 5 : 0), async (text) =>
    expect(await first?.put(1, 'key', text)).toBeTypeOf('number'),
  );
  if (first) await passUntil(world.clock, first.members.close());

  const later = { ...createSimulatedWorld(2), disk: world.disk.crash() };
  const second = await passUntil(later.clock, openEnsemble(options, later));
  expect(await second.put(1, 'other', 'later')).toBeTypeOf('number');
  await second.clock.advance(1000);
  const [state, ...others] = second.states();
  expect(others).toEqual([state, state]);
  expect(allowed.map((text) => (text === undefined ? 'other=later' : `key=${text} other=later`))).toContain(state);
}

async function tryResize(makeFail: MakeFail): Promise<void> {
  const { clock, random, disk } = createSimulatedWorld(1);
  const world = { clock, machineClock: clock, random };
  const open = async (on: Disk, hadData: boolean): Promise<Ensemble> => {
    const home = folderHome({ disk: on, hadData, salvage: false, log: ignore });
    return new Ensemble(home, world, await home.open(world));
  };
  const before = await open(disk, false);
  await before.newest().execute({ type: 'put', key: 'key', value: encodeText('mine') });
  await before.members.close();

  const first = await open(makeFail(disk), true).catch(ignore);
  for (const count of first ? [3, 1] : [])
    await passUntil(clock, (first as Ensemble).resize(count, async () => undefined).catch(ignore), 600_000);

  const second = await passUntil(clock, open(disk.crash(), true));
  const { items } = await passUntil(clock, second.newest().range({ key: 'key' }));
  expect(items.map(({ value }) => decodeText(value.bytes()))).toEqual(['mine']);
}

async function tryVolume(makeFail: MakeFail): Promise<void> {
  const { clock, disk } = createSimulatedWorld(1);
  const damages: string[] = [];
  const open = async (on: Disk): Promise<FileSystem> => {
    const disks = new Disks({ disk: on, clock, onError: ignore, onDamage: (text) => damages.push(text) });
    return new FileSystem((await passUntil(clock, disks.open('claim', 'data'))).volume, new Map(), () => 1000);
  };
  const names = ['/first', '/second'];
  const save = (files: FileSystem, text: string): Promise<unknown> => {
    for (const name of names) files.writeFile(name, encodeText(text));
    return files.sync([files.rootVolume]);
  };
  const read = (files: FileSystem): readonly (string | undefined)[] =>
    names.map((name) => files.find(name) && decodeText(files.readFile(name)));
  const first = await open(makeFail(disk));
  const allowed = await writeEach(versions(4), (text) => save(first, text));

  const afterCrash = disk.crash();
  const second = await open(afterCrash);
  expect(allowed.map((text) => [text, text])).toContainEqual(read(second));
  await save(second, 'later');
  expect([read(await open(afterCrash.crash())), damages]).toEqual([['later', 'later'], []]);
}

async function tryDocker(makeFail: MakeFail): Promise<void> {
  const world = createSimulatedWorld(1);
  const { clock } = world;
  const openFolder = () => Promise.reject(new Error('no folders'));
  const around = { runtime: {}, isTrusted: () => true, openFolder, async sleep() {}, log() {} };
  const open = (disk: RootDisk) => passUntil(clock, loadEngine({ ...around, world: { ...world, disk } }));
  // It sleeps first, because an engine starts it again if its end was not saved.
  const script = 'for n in 1 2; do sleep 1; echo $n >/data/note; echo $n >/note; sync && echo saved $n; done';
  const request = createRequest(
    { Image: 'busybox', Cmd: ['sh', '-c', script], HostConfig: { Binds: ['data:/data'] } },
    '',
  );
  type Engine = Awaited<ReturnType<typeof open>>;
  const create = async (engine: Engine, name: string): Promise<void> => {
    const image = await pullImage(engine, parseImageReference('busybox'), async () => undefined);
    await engine.containers.create(name, request, image);
  };
  const readLog = async (engine: Engine): Promise<string> => {
    const reader = engine.containers.get('app').log.read({ follow: false, timestamps: false }, (_, bytes) => bytes);
    let text = '';
    for (let chunk = await reader.read(); chunk; chunk = await reader.read()) text += decodeText(chunk);
    return text;
  };
  let log: string | undefined;
  const use = async (engine: Engine): Promise<void> => {
    await passUntil(clock, create(engine, 'app'));
    await passUntil(clock, engine.containers.get('app').start()).catch(ignore);
    await clock.advance(3000);
    log = await readLog(engine);
  };
  await open(makeFail(world.disk)).then(use).catch(ignore);

  const second = await open(world.disk.crash());
  if (log === undefined) return passUntil(clock, create(second, 'other'));
  const savedCount = Number([...log.matchAll(/saved (\d)/g)].at(-1)?.[1] ?? 0);
  const read = async (files: FileSystem): Promise<readonly string[]> =>
    ['/note', '/data/note'].map((name) => (files.find(name) ? decodeText(files.readFile(name)) : ''));
  for (const text of await passUntil(clock, second.containers.get('app').withFiles(read)))
    expect(['', '1\n', '2\n'].slice(savedCount)).toContain(text);
  const keptLog = await readLog(second);
  expect(keptLog).toBe(log.slice(0, keptLog.length));
}

async function tryUndoSnapshots(makeFail: MakeFail): Promise<void> {
  const { disk } = createSimulatedWorld(1);
  const open = (on: Disk) => openUndoSnapshots(on, async () => undefined);
  const first = open(makeFail(disk));
  const saved: number[] = [];
  for (const revision of [1, 2, 3])
    await first.save({ revision, items: [], hasSecrets: true }).then(() => saved.push(revision), ignore);

  const found = await Promise.all([1, 2, 3].map((revision) => open(disk).find(revision)));
  expect(found.flatMap((one) => one?.revision ?? [])).toEqual(saved);
}

async function tryMoments(makeFail: MakeFail): Promise<void> {
  const { clock, disk } = createSimulatedWorld(1);
  const time = new Date(0).toISOString();
  const add = (journal: Journal, name: string): Promise<void> => {
    const spec = { type: 'Trouble', time, revision: '1' };
    journal.add({ metadata: { name, creationTimestamp: time }, spec } as Moment);
    return journal.close();
  };
  const readNames = async (): Promise<readonly string[]> =>
    (await new Journal(disk, clock, ignore).read()).map(({ metadata }) => metadata.name);
  await add(new Journal(disk, clock, ignore), 'old');
  const first = new Journal(makeFail(disk), clock, ignore);
  for (const name of ['a', 'b']) await add(first, name);
  const before = await readNames();

  await add(new Journal(disk, clock, ignore), 'later');
  expect([before[0], await readNames()]).toEqual(['old', [...before, 'later']]);
}
