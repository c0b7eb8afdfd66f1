import { describe, expect, it, vi } from 'vitest';
import {
  createCertificates,
  issueClientCertificate,
  loadOrCreateEtcdCertificates,
} from '../../../../src/control-plane/apiserver/http/index.ts';
import { onlyMember, openMemoryStore } from '../../../../src/control-plane/etcd/index.ts';
import { openMembers } from '../../../../src/control-plane/etcd/raft/index.ts';
import { readBackup } from '../../../../src/control-plane/etcd/backup/index.ts';
import { keyFromBytes, keyToBytes as bytes, type EtcdClient } from '../../../../src/control-plane/etcd/wire/index.ts';
import { createRealWorld, realClock, realRandom } from '../../../../src/platform/real/index.ts';
import { connect, eventually, refusalOf, serveEtcd } from './served-etcd.ts';

const outcome = (call: Promise<unknown>) => call.then(() => 'done', refusalOf);
const put = (client: EtcdClient, key: string, length = 1) =>
  outcome(client.put({ key: bytes(key), value: new Uint8Array(length) }));

describe("etcd's door", () => {
  it("lets only certificates of etcd's own authority in", async () => {
    const etcd = await serveEtcd();
    const { admin } = await createCertificates({ clock: realClock, random: realRandom });
    const { endpoint, ca } = etcd.address();
    for (const pair of [{}, { cert: admin.certificatePem, key: admin.keyPem }])
      expect(await put(connect({ endpoint, ca, ...pair }), 'a')).not.toBe('done');
    expect((await etcd.connect().range({ key: bytes('a') })).count).toBe(0n);
  });

  it("refuses a certificate that is not an administrator's, such as guest.crt of earlier releases", async () => {
    const etcd = await serveEtcd();
    const world = createRealWorld(etcd.folder);
    const { ca } = await loadOrCreateEtcdCertificates(world.disk, 'pki/etcd', world);
    const { certificatePem: cert, keyPem: key } = await issueClientCertificate(ca, 'guest', [], world);
    expect(await put(connect({ ...etcd.address(), cert, key }), 'a')).toBe('7 etcdserver: permission denied');
  });

  it('keeps its port and its certificates over a restart', async () => {
    const etcd = await serveEtcd();
    // If another test takes the port in between, it is tried again.
    await eventually(async () => {
      const before = etcd.address();
      await etcd.reopen();
      await vi.waitFor(() => connect(before).status({}), 10_000);
    });
  });

  it('refuses requests that are too large, in the words of etcd', async () => {
    const client = (await serveEtcd()).connect();
    expect([await put(client, 'a', 1_500_000), await put(client, 'a', 1_600_000), await put(client, 'a', 3e6)]).toEqual(
      ['done', '3 etcdserver: request is too large', '8 grpc: received message larger than max (3000008 vs. 2097152)'],
    );
  });

  it('refuses an answer that would fill the host', async () => {
    const client = (await serveEtcd()).connect();
    for (const key of ['a', 'b']) await put(client, key, 1_400_000);
    const success = Array(128).fill({ range: { key: bytes('a'), rangeEnd: bytes('c') } });
    expect(await outcome(client.txn({ success }))).toMatch(/^8 etcdserver: the answer is too large for the lab/);
  });

  it('sends a long list in slices, and lets the host work in between', async () => {
    const store = openMemoryStore();
    const keys = Array.from({ length: 4500 }, (_, index) => `key-${10_000 + index}`);
    for (const key of keys) void store.execute({ type: 'put', key, value: bytes(key) });
    let turns = 0;
    const clock = { ...realClock, sleep: (delayMs: number) => realClock.sleep(delayMs).then(() => void turns++) };
    const client = (await serveEtcd(onlyMember(store), { clock })).connect();
    const { kvs, count } = await client.range({ key: bytes('k'), rangeEnd: bytes('l') });
    expect([kvs.map(({ value }) => keyFromBytes(value)), count, turns > 7]).toEqual([keys, 4500n, true]);
  });

  it('takes no more data while the host is short of memory', async () => {
    let usedBytes = 9;
    const processes = { ...createRealWorld('unused').processes, ownMemory: () => ({ usedBytes, bytesMax: 10 }) };
    const client = (await serveEtcd(undefined, { processes })).connect();
    expect(await put(client, 'a', 1_100_000)).toBe('8 etcdserver: mvcc: database space exceeded');
    usedBytes = 1;
    expect(await put(client, 'a', 1_100_000)).toBe('done');
  });

  it('sends a snapshot that can be restored', async () => {
    const store = openMemoryStore();
    const client = (await serveEtcd(onlyMember(store))).connect();
    await put(client, 'a', 300_000);
    const blobs: Uint8Array[] = [];
    for await (const { blob } of client.snapshot({})) blobs.push(blob);
    const { items } = await readBackup(Buffer.concat(blobs), async () => {});
    expect(items.map(({ key, value }) => [key, value.bytes().length])).toEqual([['a', 300_000]]);
  });

  it('has a port for each member, which refuses while the member is stopped', async () => {
    const members = await openMembers({ count: 3, clock: realClock, random: realRandom });
    const etcd = await serveEtcd(members);
    const { members: listed } = await etcd.connect().memberList({});
    expect(listed.flatMap(({ clientUrls }) => clientUrls).join()).toBe(etcd.variables().ETCDCTL_ENDPOINTS);
    const third = etcd.connect(2);
    await members.setTrouble('etcd-3', { state: 'Stopped' });
    etcd.tellChange();
    await eventually(async () => expect(await outcome(third.status({}))).not.toBe('done'));
    await eventually(() => etcd.connect().put({ key: bytes('a') }));
    await members.setTrouble('etcd-3', {});
    etcd.tellChange();
    await eventually(async () => expect((await etcd.connect(2).range({ key: bytes('a') })).count).toBe(1n));
  });
});
