// The API server with HTTPS in its own process, for the benchmark. It sends its port, and answers 'usage' with its CPU
// time.
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { createApiServer } from '../../../src/control-plane/apiserver/index.ts';
import { createCertificates, startHttpServer } from '../../../src/control-plane/apiserver/http/index.ts';
import { version } from '../../../src/lab/cluster/version.ts';
import { openMemoryStore } from '../../../src/control-plane/etcd/index.ts';
import { createRealWorld } from '../../../src/platform/real/index.ts';
import { adminUser, createPods, prepareNamespace } from './fixture.ts';

const pods = Number(process.argv[2]);
const world = createRealWorld(mkdtempSync(path.join(tmpdir(), 'drydock-bench-')));
const certificates = await createCertificates(world);
const apiServer = createApiServer({ world, store: openMemoryStore(), address: { ip: '192.168.1.1', port: 6443 } });
await apiServer.start();
const admin = apiServer.transportFor(adminUser);
await prepareNamespace(admin);
await createPods(admin, 'there', pods);
const http = await startHttpServer({
  apiServer,
  world,
  port: 0,
  certificates,
  version: version,
  kubelets: { connect: () => undefined },
  dialer: { dial: () => Promise.reject(new Error('no network')) },
});
process.on('message', () => process.send?.(process.cpuUsage()));
process.on('disconnect', () => process.exit(0));
process.send?.({
  port: http.port,
  ca: certificates.authority.certificatePem,
  cert: certificates.admin.certificatePem,
  key: certificates.admin.keyPem,
});
