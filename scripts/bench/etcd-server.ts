import { once } from 'node:events';
import { fdatasync, openSync, writeSync } from 'node:fs';
import { createSecureServer, type ServerHttp2Stream } from 'node:http2';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import { loadOrCreateEtcdCertificates } from '../../src/control-plane/apiserver/http/index.ts';
import { reviveStoredValue } from '../../src/control-plane/apiserver/index.ts';
import { etcdCertificatesFolder } from '../../src/base/index.ts';
import { Door } from '../../src/control-plane/etcd/door/index.ts';
import { onlyMember, openDiskStore } from '../../src/control-plane/etcd/index.ts';
import { subDisk } from '../../src/platform/index.ts';
import { createRealWorld } from '../../src/platform/real/index.ts';

/* etcd-server <ours|empty|bare|store> <folder>: serves puts for etcd-grpc.ts, and prints its address. */
const [kind = '', folder = ''] = process.argv.slice(2);
const world = createRealWorld(folder);
const { ca, server } = await loadOrCreateEtcdCertificates(world.disk, etcdCertificatesFolder, world);
const tls = { ca: ca.certificatePem, cert: server.certificatePem, key: server.keyPem };
const openStore = () => openDiskStore({ disk: subDisk(world.disk, `${kind}-etcd`), revive: reviveStoredValue });
const servers: Readonly<Record<string, () => Promise<string>>> = {
  ours: serveOurs,
  empty: () => serveFloor((_, answer) => answer()),
  bare: () => serveFloor(appendBare()),
  store: async () => serveFloor(await putDirectly()),
};
console.log(await servers[kind]?.());

async function serveOurs(): Promise<string> {
  const door = new Door({ world, tls: async () => tls, log: console.error });
  return (await door.serve(onlyMember(await openStore()))).join();
}

type Keep = (bytes: Buffer, answer: () => void) => void;

async function serveFloor(keep: Keep): Promise<string> {
  const emptyMessage = Buffer.alloc(5);
  const listener = createSecureServer({ ...tls, requestCert: true }).on('stream', (stream: ServerHttp2Stream) => {
    const answer = () => {
      stream.respond({ 'content-type': 'application/grpc' }, { waitForTrailers: true });
      stream.on('wantTrailers', () => stream.sendTrailers({ 'grpc-status': '0' })).end(emptyMessage);
    };
    stream.once('data', (bytes: Buffer) => keep(bytes, answer));
  });
  await once(listener.listen(0, '127.0.0.1'), 'listening');
  return `https://127.0.0.1:${(listener.address() as AddressInfo).port}`;
}

/**
 * The least that makes bytes durable: one append and one fdatasync for all that wait. Like the store, it waits for the
 * disk in another thread, because the host must not stand still.
 */
function appendBare(): Keep {
  const file = openSync(path.join(folder, 'bare-log'), 'a');
  const waiting: Parameters<Keep>[] = [];
  let isFlushing = false;
  const flush = () => {
    const group = waiting.splice(0);
    isFlushing = group.length > 0;
    if (!isFlushing) return;
    writeSync(file, Buffer.concat(group.map(([bytes]) => bytes)));
    fdatasync(file, () => {
      flush();
      for (const [, answer] of group) answer();
    });
  };
  return (...put) => {
    waiting.push(put);
    if (!isFlushing) flush();
  };
}

/** The store without protobuf, limits and rights: it takes key and value from where this client puts them. */
async function putDirectly(): Promise<Keep> {
  const store = await openStore();
  return (bytes, answer) => {
    const keyEnd = 7 + bytes.readUInt8(6);
    const [key, value] = [bytes.toString('latin1', 7, keyEnd), Buffer.from(bytes.subarray(keyEnd + 3))];
    void store.execute({ type: 'put', key, value }).then(answer);
  };
}
