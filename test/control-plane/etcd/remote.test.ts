import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { onlyMember, openMemoryStore, reviveAsBytes, type Store } from '../../../src/control-plane/etcd/index.ts';
import { openRemoteStore } from '../../../src/control-plane/etcd/remote/index.ts';
import type { EtcdAddress } from '../../../src/control-plane/etcd/wire/index.ts';
import { realClock } from '../../../src/platform/real/index.ts';
import { describeStore, putNow } from './store-conformance.ts';
import { eventually, serveEtcd } from './wire/served-etcd.ts';

async function open(...addresses: EtcdAddress[]) {
  const store = await openRemoteStore({ addresses, revive: reviveAsBytes, clock: realClock });
  onTestFinished(() => store.close());
  return store;
}

/** An etcd, and a way to it that can be cut. */
async function startEtcd() {
  const etcd = openMemoryStore();
  const direct = (await serveEtcd(onlyMember(etcd))).address();
  const sockets: Socket[] = [];
  const way = { isOpen: true, cut: () => sockets.splice(0).map((socket) => socket.destroy()) };
  const proxy = createServer((client) => {
    if (!way.isOpen) return client.destroy();
    const server = connect(Number(new URL(direct.endpoint).port), '127.0.0.1');
    sockets.push(...[client, server].map((socket) => socket.on('error', () => undefined)));
    return client.pipe(server).pipe(client);
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void (proxy.close() && way.cut()));
  const proxied = { ...direct, endpoint: `https://127.0.0.1:${(proxy.address() as AddressInfo).port}` };
  return { etcd, direct, proxied, way };
}

function watchAll(store: Store): (number | string)[] {
  const seen: (number | string)[] = [];
  store.watch({
    key: '/',
    rangeEnd: '0',
    startRevision: 0,
    onEvents: (_, revision) => seen.push(revision),
    onClose: ({ code }) => seen.push(code),
  });
  return seen;
}

describeStore("etcd's protocol", async () => open((await serveEtcd()).address()));

it('goes on with the next member, and neither repeats a write nor misses an event', async () => {
  const { etcd, direct, proxied, way } = await startEtcd();
  const store = await open(proxied, direct);
  const seen = watchAll(store);
  await putNow(store, '/a', '1');
  // The connection breaks after etcd has the write, and before its answer.
  etcd.watch({
    key: '/b',
    startRevision: 0,
    onEvents: () => Object.assign(way, { isOpen: false }).cut(),
    onClose: () => undefined,
  });
  await expect(putNow(store, '/b', '1')).rejects.toThrow('etcdserver: request timed out');
  await putNow(etcd, '/c', '1');
  expect([await store.confirm(), seen]).toEqual([4, [2, 3, 4]]);
  expect(store.failures().map((failure) => failure !== undefined)).toEqual([true, false]);
});

it('reads everything again, in pages, if somebody has compacted what it missed', async () => {
  const { etcd, proxied, way } = await startEtcd();
  const store = await open(proxied);
  const seen = watchAll(store);
  Object.assign(way, { isOpen: false }).cut();
  for (let index = 0; index < 600; index++) await putNow(etcd, `/${index}`, 'x');
  await etcd.compact(500);
  way.isOpen = true;
  await eventually(() => expect(seen).toEqual(['compacted']));
  expect([await putNow(store, '/a', '1'), store.status().keyCount]).toEqual([602, 601]);
});

it('says why it cannot get in', async () => {
  const address = (await serveEtcd()).address();
  await expect(open({ ...address, ca: undefined })).rejects.toThrow(
    /^etcd can't be reached: https:.* \(--etcd-cafile must be the authority of its certificate\)$/,
  );
});
