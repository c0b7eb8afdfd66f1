import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { expect, it, vi } from 'vitest';
import type { HostOptions } from '../../../src/lab/cluster/index.ts';
import { allKeys } from '../../../src/control-plane/etcd/index.ts';
import { createHttpsTransport } from '../../../src/editor/extension/cluster/connection/https-transport.ts';
import { parseCredentials } from '../../../src/editor/extension/cluster/connection/kubeconfig.ts';
import { DiskError } from '../../../src/platform/index.ts';
import { createRealWorld } from '../../../src/platform/real/index.ts';
import { fileOf } from '../../control-plane/etcd/backup-samples.ts';
import { temporaryFolder } from '../../support/temporary-folder.ts';
import { startLabInProcess } from '../../support/in-process-lab.ts';

it('closes its store and unlocks its folder if the cluster cannot start', async () => {
  const folder = temporaryFolder();
  const world = createRealWorld(folder);
  const openFiles = new Set<string>();
  const disk: typeof world.disk = {
    ...world.disk,
    async openAppend(name) {
      const file = await world.disk.openAppend(name);
      openFiles.add(name);
      return {
        get lengthBytes() {
          return file.lengthBytes;
        },
        append: file.append,
        sync: file.sync,
        async close() {
          openFiles.delete(name);
          await file.close();
        },
      };
    },
  };
  let openAtFailure = 0;
  const starting = startLabInProcess(folder, {
    world: { ...world, disk },
    persistent: true,
    log() {
      openAtFailure ||= openFiles.size;
      throw new Error('no more lines');
    },
  });
  await expect(starting).rejects.toThrow('no more lines');
  expect([openAtFailure, [...openFiles]]).toEqual([2, []]);
  // A program that another test starts holds all our descriptors for a moment.
  (await vi.waitFor(() => world.disk.lock(), 40_000)).dispose();
});

const startIn = (
  folder: string,
  salvage = false,
  log: (line: string) => void = () => undefined,
  more: Partial<HostOptions> = {},
) => startLabInProcess(folder, { persistent: true, salvage, log, ...more });

it('refuses to start an empty cluster where the data of an older one is missing', async () => {
  const folder = temporaryFolder();
  await (await startIn(folder)).stop();
  await rm(path.join(folder, 'etcd'), { recursive: true });
  await expect(startIn(folder)).rejects.toThrow(
    "The cluster's data is damaged: etcd/log-0000000000000001.v2 is missing: an unknown number of writes is lost.",
  );
  await (await startIn(folder, true)).stop();
  await (await startIn(folder)).stop();
});

it('remembers a start with a fixed port', async () => {
  const folder = temporaryFolder();
  const inMemory = await startIn(folder, false, undefined, { persistent: false });
  await inMemory.stop();
  await (await startIn(folder, false, undefined, { port: Number(new URL(inMemory.server).port) })).stop();
  await rm(path.join(folder, 'etcd'), { recursive: true });
  await expect(startIn(folder).then((host) => host.stop())).rejects.toThrow("The cluster's data is damaged");
});

it('says which file is a folder, and ignores a saved port that is too large', async () => {
  const folder = temporaryFolder();
  await (await startIn(folder)).stop();
  await writeFile(path.join(folder, 'port'), '70000');
  const host = await startIn(folder);
  await host.stop();
  expect(await readFile(path.join(folder, 'port'), 'utf8')).toBe(new URL(host.server).port);

  const log = path.join(folder, 'etcd', 'log-0000000000009999.v2');
  await mkdir(log);
  await expect(startIn(folder, true)).rejects.toThrow(`${log} is a folder, not a file`);
});

it('says in its log, once, why nothing can be written any more, and what helps', async () => {
  const folder = temporaryFolder();
  const lines: string[] = [];
  const host = await startIn(folder, false, (line) => lines.push(line));
  const transport = createHttpsTransport(parseCredentials(host.kubeconfig));
  await host.ready; // an earlier failure of the disk would end the start
  await rm(path.join(folder, 'lock'));
  const configMaps = { group: '', version: 'v1', resource: 'configmaps', namespace: 'default' } as const;
  const write = () =>
    transport.request({ ...configMaps, verb: 'create', body: { metadata: { generateName: 'early-' } } });
  // The lock is looked at once a second.
  await expect.poll(() => write().then(() => 'written', String), { interval: 100 }).not.toBe('written');
  for (const name of ['a', 'b'])
    await expect(transport.request({ ...configMaps, verb: 'create', body: { metadata: { name } } })).rejects.toThrow(
      'nothing can be written',
    );
  expect(lines.filter((line) => line.startsWith('etcd: '))).toEqual([
    `etcd: nothing can be written any more: ${folder} was moved, or its file "lock" was deleted, so this process no longer writes there. Remove the cause and start the cluster again. All that was acknowledged is safe.`,
  ]);
  transport.dispose();
  await host.stop();
});

it('tells clients its time if it is ahead of the machine, so that they count ages from there', async () => {
  const folder = temporaryFolder();
  const host = await startIn(folder);
  const transport = createHttpsTransport(parseCredentials(host.kubeconfig));
  const aheadMs = async () => {
    await transport.get('/version');
    return transport.nowMs() - Date.now();
  };
  expect(await aheadMs()).toBe(0);
  host.cluster.clock.putForwardTo(Date.now() + 3_600_000);
  expect(Math.abs((await aheadMs()) - 3_600_000)).toBeLessThan(5_000);
  transport.dispose();
  await host.stop();
});

it('starts at the time of a snapshot from a lab that was ahead, and keeps that time', async () => {
  const folder = temporaryFolder();
  const laterMs = Date.now() + 3_600_000;
  await mkdir(path.join(folder, 'other'));
  await writeFile(path.join(folder, 'other', 'clock'), JSON.stringify({ aheadMs: 3_600_000, timeMs: laterMs }));
  const other = await startIn(path.join(folder, 'other'));
  const { store } = other.cluster.controlPlanes;
  const hasClock = async () => (await store.range({ key: '/registry/clocks/cluster' })).items[0]?.value.object;
  await vi.waitFor(async () => expect(await hasClock()).toHaveProperty('status.time'), 40_000);
  const snapshot = await fileOf({ ...(await store.range(allKeys)), leases: [] });
  await other.stop();
  for (const more of [{ snapshot }, {}]) {
    const host = await startIn(path.join(folder, 'own'), false, undefined, more);
    await host.ready;
    const nowMs = host.cluster.clock.nowMs();
    await host.stop();
    expect(nowMs).toBeGreaterThan(laterMs - 2000);
  }
});

it.each([1, 3])(
  'ends a start on a full disk, and starts once there is room (control planes: %i)',
  async (controlPlanes) => {
    const folder = temporaryFolder();
    const first = await startIn(folder, false, undefined, { controlPlanes });
    await first.ready;
    await first.stop();
    const world = createRealWorld(folder);
    const full = () => Promise.reject(new DiskError('ENOSPC', 'no space left on device'));
    const openAppend = async (name: string) => {
      const file = await world.disk.openAppend(name);
      return { lengthBytes: file.lengthBytes, append: full, sync: () => file.sync(), close: () => file.close() };
    };
    const failure = await startIn(folder, false, undefined, {
      world: { ...world, disk: { ...world.disk, openAppend } },
    }).then(
      (host) => host.failed?.finally(host.stop),
      (error: Error) => error,
    );
    expect(failure?.message).toBe(
      "The cluster can't start, because it can't write to its folder: no space left on device. Make room on that disk or remove the cause, and start again. No data is lost.",
    );
    const again = await vi.waitFor(() => startIn(folder), 40_000);
    await again.ready;
    await again.stop();
  },
);
