import { expect, it } from 'vitest';
import { decodeText, encodeText } from '../../../../src/base/index.ts';
import { noEncryption, reviveStoredValue } from '../../../../src/control-plane/apiserver/index.ts';
import {
  allKeys,
  openDiskStore,
  openMemoryStore,
  type Store,
  StoreError,
} from '../../../../src/control-plane/etcd/index.ts';
import { folderHome } from '../../../../src/lab/cluster/control-planes/index.ts';
import { upgradeFolder, upgradeStore } from '../../../../src/lab/cluster/format-version.ts';
import type { HostOptions } from '../../../../src/lab/cluster/index.ts';
import { migrateStore } from '../../../../src/lab/cluster/migrations/migrate.ts';
import { planRestore } from '../../../../src/lab/cluster/restore/write.ts';
import type { Disk } from '../../../../src/platform/index.ts';
import { createSimulatedWorld } from '../../../../src/platform/simulated/index.ts';
import { failEachWrite } from '../../../support/failing-writes.ts';

const bytesOf = (key: string) => Buffer.from(key).toString('latin1');
const oldKeys = ['/registry/replicationcontrollers/default/web', '/registry/roles/default/é'];
const newKeys = ['/registry/controllers/default/web', '/registry/roles/default/é'].map(bytesOf);
const world = createSimulatedWorld(1);
const lines: string[] = [];
const optionsFor = (disk: Disk) =>
  ({ world: { ...world, disk }, persistent: true, log: (line: string) => lines.push(line) }) as unknown as HostOptions;

async function put(store: Store, key: string, fields: object = {}): Promise<void> {
  const bytes = encodeText(JSON.stringify({ metadata: { name: key.split('/').at(-1) }, ...fields }));
  const value = (revision: number) => reviveStoredValue(bytes, revision);
  await store.txn({ compare: [], operations: [{ type: 'put', key, value }] });
}

const keysOf = async (store: Store) => (await store.range(allKeys)).items.map(({ key }) => key);
const versionOf = async (disk: Disk) => decodeText((await disk.read('format-version')) ?? new Uint8Array());

async function withStore<T>(disk: Disk, use: (store: Store) => Promise<T>): Promise<T> {
  const home = folderHome({ disk, hadData: false, salvage: false, log: () => undefined });
  const members = await home.open({ clock: world.clock, machineClock: world.clock, random: world.random });
  return use(members.list()[0]?.etcd as Store).finally(() => members.close());
}

async function labOfFormat(version: number) {
  const { disk } = createSimulatedWorld(1);
  await disk.writeAtomic('format-version', encodeText(`${version}\n`));
  await withStore(disk, (store) => Promise.all(oldKeys.map((key) => put(store, key))));
  return disk;
}

/** The steps of a start. Resolves with the store's keys. */
async function open(disk: Disk): Promise<readonly string[]> {
  await upgradeFolder(optionsFor(disk));
  return withStore(disk, (store) => upgradeStore(store, noEncryption, optionsFor(disk)).then(() => keysOf(store)));
}

it('migrates a lab whose power has failed at any write of an earlier attempt', async () => {
  const count = await failEachWrite('lasting', async (makeFail) => {
    const before = await labOfFormat(2);
    await open(makeFail(before)).catch(() => undefined);
    const disk = before.crash();
    const keys = await withStore(disk, keysOf);
    expect((await versionOf(disk)) === '2\n' ? [oldKeys] : [oldKeys, newKeys]).toContainEqual(keys);

    expect(await open(disk)).toEqual(newKeys);
    expect(await versionOf(disk)).toBe('4\n');
    expect(await disk.list('')).not.toContain('migrating');
  });
  expect(count).toBeGreaterThan(3);
});

it("leaves a lab of today's format alone, unless 0.1.0 has run there since", async () => {
  const disk = await labOfFormat(4);
  expect(await open(disk)).toEqual(oldKeys);
  const status = { nodeInfo: { containerRuntimeVersion: 'drydock://0.1.0' } };
  await withStore(disk, (store) => put(store, '/registry/minions/node-1', { status }));
  expect(await open(disk)).toEqual(expect.arrayContaining(newKeys));
});

it('opens a lab whose store is full, and migrates it at the next start', async () => {
  const disk = await labOfFormat(2);
  await upgradeFolder(optionsFor(disk));
  await withStore(disk, (store) => {
    const full = Object.assign(Object.create(store), {
      range: store.range.bind(store),
      txn: () => Promise.reject(new StoreError('no-space')),
    });
    return upgradeStore(full, noEncryption, optionsFor(disk));
  });
  expect(lines.at(-1)).toContain('Make room, and restart the cluster.');
  expect(await open(disk)).toEqual(newKeys);
});

it('holds a download back even if the store has no room for a moved key', async () => {
  const key = '/registry/argoproj.io/applications/argocd/shop';
  const open = (quotaBytes: number) => openDiskStore({ disk, revive: reviveStoredValue, quotaBytes });
  const { disk } = createSimulatedWorld(1);
  const before = await open(1_000_000);
  await put(before, oldKeys[0] as string, { data: 'x'.repeat(20_000) });
  await put(before, key, {
    ...{ apiVersion: 'argoproj.io/v1alpha1', kind: 'Application', spec: {} },
    status: { conditions: [{ type: 'ComparisonError', message: 'The chart lacks redis.' }] },
  });
  await before.close();

  const full = await open(20_000);
  expect(await migrateStore(full, noEncryption, () => undefined)).toBe(false);
  const [application] = (await full.range({ key })).items;
  expect(decodeText(application?.value.bytes() ?? new Uint8Array())).toContain('skip-reconcile":"true"');
  expect(await keysOf(full)).toEqual([key, oldKeys[0]]);
  await full.close();
});

it('migrates what a restore brings', async () => {
  const old = openMemoryStore();
  const korean = '/registry/roles/default/읽기';
  for (const key of [...oldKeys, korean]) await put(old, key);
  const { changes } = await planRestore({
    store: openMemoryStore(),
    source: { ...(await old.range(allKeys)), hasSecrets: true },
    lab: { nodes: 1, authorityPem: '', encryption: noEncryption },
    pause: async () => undefined,
  });
  expect(changes.map(({ key }) => key)).toEqual([...newKeys, bytesOf(korean)]);
});
