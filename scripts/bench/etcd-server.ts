import { once } from 'node:events';
import { createSecureServer } from 'node:http2';
import type { AddressInfo } from 'node:net';
import { loadOrCreateEtcdCertificates } from '../../src/apiserver/http/index.ts';
import { reviveStoredValue } from '../../src/apiserver/index.ts';
import { etcdCertificatesFolder } from '../../src/base/index.ts';
import { Door } from '../../src/etcd/door/index.ts';
import { onlyMember, openDiskStore } from '../../src/etcd/index.ts';
import { subDisk } from '../../src/world/index.ts';
import { createRealWorld } from '../../src/world/real/index.ts';

/* etcd-server <ours|empty> <folder>: serves puts for etcd-grpc.ts, and prints its address. */
const [kind, folder = ''] = process.argv.slice(2);
const world = createRealWorld(folder);
const { ca, server } = await loadOrCreateEtcdCertificates(world.disk, etcdCertificatesFolder, world);
const tls = { ca: ca.certificatePem, cert: server.certificatePem, key: server.keyPem };
console.log(kind === 'ours' ? await serveStore() : await serveNothing());

async function serveStore(): Promise<string> {
  const store = await openDiskStore({ disk: subDisk(world.disk, 'our-etcd'), revive: reviveStoredValue });
  const door = new Door({ world, tls: async () => tls, log: console.error });
  return (await door.serve(onlyMember(store))).join();
}

async function serveNothing(): Promise<string> {
  const emptyMessage = Buffer.alloc(5);
  const listener = createSecureServer({ ...tls, requestCert: true }).on('stream', (stream) => {
    stream.once('data', () => {
      stream.respond({ 'content-type': 'application/grpc' }, { waitForTrailers: true });
      stream.on('wantTrailers', () => stream.sendTrailers({ 'grpc-status': '0' })).end(emptyMessage);
    });
  });
  await once(listener.listen(0, '127.0.0.1'), 'listening');
  return `https://127.0.0.1:${(listener.address() as AddressInfo).port}`;
}
