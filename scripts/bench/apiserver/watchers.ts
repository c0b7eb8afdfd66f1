// A program of the API server's benchmark: 1,000 watchers of all pods in the server's process, while 1,000 pods change
// each second. Prints one line of JSON: the number of events, and their delay from the write to the watcher at p50 and
// p99, in milliseconds.
import type { Pod } from '../../../src/kubernetes/api/index.ts';
import type { WatchEvent } from '../../../src/kubernetes/client/index.ts';
import { createApiServer } from '../../../src/control-plane/apiserver/index.ts';
import { openMemoryStore } from '../../../src/control-plane/etcd/index.ts';
import { createRealWorld } from '../../../src/platform/real/index.ts';
import { adminUser, createPods, percentile, pods, prepareNamespace } from './fixture.ts';

const watchers = 1000;
const eventsPerSecond = 1000;
const seconds = 4;
const turnMs = 10;

const server = createApiServer({
  world: createRealWorld('/nonexistent'),
  store: openMemoryStore(),
  address: { ip: '192.168.1.1', port: 6443 },
});
await server.start();
const admin = server.transportFor(adminUser);
await prepareNamespace(admin);
await createPods(admin, 'there', eventsPerSecond);

const delays = new Float64Array(watchers * eventsPerSecond * seconds);
let delivered = 0;
const sentAt = new Map<string, number>();
const onEvents = (events: readonly WatchEvent[]) => {
  const now = performance.now();
  for (const { object } of events) delays[delivered++] = now - (sentAt.get(object.metadata.name ?? '') ?? now);
};
const {
  metadata: { resourceVersion },
} = (await admin.request({ ...pods, verb: 'list' })) as { readonly metadata: { readonly resourceVersion: string } };
for (let count = 0; count < watchers; count++)
  admin.watch(
    { group: '', version: 'v1', resource: 'pods', query: { resourceVersion } },
    { onEvents, onClose: () => undefined },
  );

const before = process.cpuUsage();
const start = performance.now();
let sent = 0;
await new Promise<void>((resolve) => {
  const timer = setInterval(() => {
    const due = Math.min(eventsPerSecond * seconds, Math.floor(((performance.now() - start) / 1000) * eventsPerSecond));
    for (; sent < due; sent++) void change(`there-${sent % eventsPerSecond}`, sent);
    if (sent < eventsPerSecond * seconds) return;
    clearInterval(timer);
    setTimeout(resolve, 500);
  }, turnMs);
});
const { user, system } = process.cpuUsage(before);
server.stop();
const seen = delays.subarray(0, delivered);
process.stdout.write(
  `${JSON.stringify({ delivered, wanted: delays.length, p50: percentile(seen, 0.5), p99: percentile(seen, 0.99), cpuPerSecond: (user + system) / 1e6 / seconds })}\n`,
  () => process.exit(0),
);

async function change(name: string, turn: number): Promise<void> {
  sentAt.set(name, performance.now());
  const pod = (await admin.request({ ...pods, verb: 'get', name })) as Pod;
  await admin.request({
    ...pods,
    verb: 'update',
    name,
    body: { ...pod, metadata: { ...pod.metadata, labels: { ...pod.metadata.labels, turn: String(turn) } } },
  });
}
