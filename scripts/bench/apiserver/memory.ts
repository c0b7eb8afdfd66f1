// A program of the API server's benchmark: the memory for 150,000 pods, each with a different spec.
// Prints one line of JSON: bytes of resident memory.
import { createApiServer } from '../../../src/control-plane/apiserver/index.ts';
import { openMemoryStore } from '../../../src/control-plane/etcd/index.ts';
import { createRealWorld } from '../../../src/platform/real/index.ts';
import { adminUser, createPods, prepareNamespace } from './fixture.ts';

const pods = 150_000;
const server = createApiServer({
  world: createRealWorld('/nonexistent'),
  store: openMemoryStore(),
  address: { ip: '192.168.1.1', port: 6443 },
});
await server.start();
const admin = server.transportFor(adminUser);
await prepareNamespace(admin);
const start = performance.now();
await createPods(admin, 'pod', pods);
const wallMs = performance.now() - start;
(globalThis as { gc?: () => void }).gc?.();
process.stdout.write(
  `${JSON.stringify({ residentBytes: process.memoryUsage().rss, heapBytes: process.memoryUsage().heapUsed, wallMs })}\n`,
  () => process.exit(0),
);
