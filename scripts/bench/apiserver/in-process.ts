// A program of the API server's benchmark: how long requests take in the server's own process, with RBAC, all admission
// plugins and 10,000 existing pods. Prints one line of JSON: microseconds at p50 and p99 for each operation.
import type { Pod } from '../../../src/kubernetes/api/index.ts';
import { createApiServer } from '../../../src/control-plane/apiserver/index.ts';
import { RequestTraces } from '../../../src/control-plane/apiserver/tracing/index.ts';
import { openMemoryStore } from '../../../src/control-plane/etcd/index.ts';
import { createRealWorld } from '../../../src/platform/real/index.ts';
import { adminUser, controllerUser, createPods, percentile, podBody, pods, prepareNamespace } from './fixture.ts';
import { IncomingCall } from '../../../src/control-plane/apiserver/call.ts';

const thereAlready = 10_000;
const measured = 5_000;

const server = createApiServer({
  world: createRealWorld('/nonexistent'),
  store: openMemoryStore(),
  address: { ip: '192.168.1.1', port: 6443 },
});
await server.start();
const admin = server.transportFor(adminUser);
const controller = server.transportFor(controllerUser);
await prepareNamespace(admin);
await createPods(admin, 'there', thereAlready);

const results: Record<string, { readonly p50: number; readonly p99: number; readonly cpu: number }> = {};

async function measure(what: string, run: (index: number) => Promise<unknown>): Promise<void> {
  const microseconds = new Float64Array(measured);
  const before = process.cpuUsage();
  for (let index = 0; index < measured; index++) {
    const start = performance.now();
    await run(index);
    microseconds[index] = (performance.now() - start) * 1000;
  }
  const { user, system } = process.cpuUsage(before);
  results[what] = {
    p50: percentile(microseconds, 0.5),
    p99: percentile(microseconds, 0.99),
    cpu: (user + system) / measured,
  };
}

await measure('warm-up', (index) => controller.request({ ...pods, verb: 'create', body: podBody(`warm-${index}`) }));
const bodies = Array.from({ length: measured }, (_, index) => podBody(`pod-${index}`));
await measure('create', (index) => controller.request({ ...pods, verb: 'create', body: bodies[index] }));
await measure('get', (index) => controller.request({ ...pods, verb: 'get', name: `pod-${index}` }));
await measure('update', async (index) => {
  const pod = (await controller.request({ ...pods, verb: 'get', name: `pod-${index}` })) as Pod;
  return controller.request({
    ...pods,
    verb: 'update',
    name: `pod-${index}`,
    body: { ...pod, metadata: { ...pod.metadata, labels: { app: 'web', turn: '2' } } },
  });
});
const traceMicroseconds = measureTraces();
delete results['warm-up'];
server.stop();
process.stdout.write(`${JSON.stringify({ requests: results, traceMicroseconds })}\n`, () => process.exit(0));

/** How long it takes to record the trace of one request while nobody watches traces, in microseconds. */
function measureTraces(): number {
  const { clock } = createRealWorld('/nonexistent');
  const traces = new RequestTraces(clock);
  const call = new IncomingCall(controllerUser, { ...pods, verb: 'create', name: 'web' }, false);
  const rounds = 200_000;
  let microseconds = 0;
  for (let turn = 0; turn < 2; turn++) {
    // the first round is only a warm-up
    const start = performance.now();
    for (let index = 0; index < rounds; index++) {
      const note = traces.begin(call);
      note.authorizedMs = clock.elapsedMs();
      note.mutatedMs = clock.elapsedMs();
      note.validatedMs = clock.elapsedMs();
      note.storedMs = clock.elapsedMs();
      traces.end(note, 201);
    }
    microseconds = ((performance.now() - start) * 1000) / rounds;
  }
  return microseconds;
}
