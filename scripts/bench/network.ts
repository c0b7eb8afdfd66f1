import { type ByteDuplex, createDuplexPair, encodeText } from '../../src/base/index.ts';
import { deployments, type NewObject, type Deployment, type Service, services } from '../../src/api/index.ts';
import { createClient } from '../../src/client/index.ts';
import { startCluster } from '../../src/cluster/index.ts';
import { openMemoryStore } from '../../src/etcd/index.ts';
import { createRealWorld } from '../../src/world/real/index.ts';
import type { Row } from './row.ts';
import { measureRuleUpdates } from './service-rules.ts';

const requestsPerSecondMin = 20_000;
const requestCount = 60_000;
const clientCount = 32;
const replicas = 4;

/** The network's goals. Each function adds its own rows. */
export async function measureNetwork(): Promise<readonly Row[]> {
  const rows: Row[] = [];
  for (const measure of [measureRuleUpdates, measureRequests]) rows.push(...(await measure()));
  return rows;
}

/** A pod on one node asks nginx in other pods through a Service. The floor: the same bytes through a bare pipe. */
async function measureRequests(): Promise<readonly Row[]> {
  const world = createRealWorld('/nonexistent');
  const cluster = await startCluster({ world, store: openMemoryStore(), spec: { nodes: 3 } });
  const client = createClient(cluster.adminTransport);
  await cluster.ready;
  const metadata = { namespace: 'default', name: 'web' };
  const labels = { app: 'web' };
  const template = { metadata: { labels }, spec: { containers: [{ name: 'web', image: 'nginx:1.27' }] } };
  const spec = { replicas, selector: { matchLabels: labels }, template };
  await client.resource(deployments).create({ metadata, spec } as unknown as NewObject<Deployment>);
  const service = { metadata, spec: { selector: labels, ports: [{ port: 80 }] } };
  await client.resource(services).create(service as unknown as NewObject<Service>);
  while ((await client.resource(deployments).get(metadata)).status?.readyReplicas !== replicas)
    await world.clock.sleep(10);
  await world.clock.sleep(200);
  const sandbox = { sandboxId: 'client', namespace: 'default', name: 'client', hostname: 'client' };
  const pod = cluster.network
    .node('node-2')
    ?.cni.add({ ...sandbox, hostNetwork: false, dnsSearches: [], hostAliases: [] });
  if (pod === undefined) throw new Error('node-2 is missing');
  const connect = () => pod.connect('web', 80);
  const floor = await rateOf(async () => bareServer(), 100);
  const row = async (id: string, perConnection: number, isGoal: boolean): Promise<Row> => {
    await rateOf(connect, perConnection); // compiles the code
    const { perSecond, cpuSeconds } = await rateOf(connect, perConnection);
    return {
      id: `pod-to-pod HTTP through a Service, ${id} (${cpuSeconds.toFixed(2)} s of CPU for ${requestCount}); peer: a bare pipe`,
      ours: perSecond,
      peer: floor.perSecond,
      unit: 'requests/s',
      ratio: perSecond / floor.perSecond,
      goal: isGoal ? `≥ ${requestsPerSecondMin}` : 'for information',
      met: !isGoal || perSecond >= requestsPerSecondMin,
    };
  };
  const rows = [await row('keep-alive', 100, true), await row('a look-up and a connection each', 1, false)];
  await cluster.stop();
  return rows;
}

const question = encodeText('GET / HTTP/1.1\r\nHost: web\r\n\r\n');
const pageEnd = encodeText('</html>\n');

async function rateOf(connect: () => Promise<ByteDuplex>, perConnection: number) {
  let left = requestCount;
  const ask = async ({ reader, writer }: ByteDuplex) => {
    for (let count = 0; count < perConnection && left-- > 0; count++) {
      await writer.write(question);
      for (let isWhole = false; !isWhole; ) {
        const chunk = await reader.read();
        if (chunk === undefined) throw new Error('the server has closed the connection');
        isWhole = pageEnd.every((byte, index) => chunk[chunk.length - pageEnd.length + index] === byte);
      }
    }
    reader.cancel();
    writer.end();
  };
  const [startMs, before] = [performance.now(), process.cpuUsage()];
  await Promise.all(
    Array.from({ length: clientCount }, async () => {
      while (left > 0) await ask(await connect());
    }),
  );
  const { user, system } = process.cpuUsage(before);
  return { perSecond: (requestCount * 1000) / (performance.now() - startMs), cpuSeconds: (user + system) / 1e6 };
}

function bareServer(): ByteDuplex {
  const [near, far] = createDuplexPair();
  void (async () => {
    while ((await far.reader.read()) !== undefined) await far.writer.write(pageEnd);
  })();
  return near;
}
