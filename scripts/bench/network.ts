import { type ByteDuplex, createDuplexPair, encodeText } from '../../src/base/index.ts';
import {
  deployments,
  type NewObject,
  type Deployment,
  type Service,
  services,
} from '../../src/kubernetes/api/index.ts';
import { createClient } from '../../src/kubernetes/client/index.ts';
import { startCluster } from '../../src/lab/cluster/index.ts';
import { openMemoryStore } from '../../src/control-plane/etcd/index.ts';
import { createRealWorld } from '../../src/platform/real/index.ts';
import { measurePortForward } from './port-forward.ts';
import { measureRecording } from './recording.ts';
import type { Row } from './row.ts';
import { measureRuleUpdates } from './service-rules.ts';

const requestCount = 40_000;
const clientCount = 64;
/** A container of the lab may use one processor, and a request counts as 0.5 ms of it. */
const replicas = 24;

/** Measures the network. Each function adds its own rows. */
export async function measureNetwork(folder: string): Promise<readonly Row[]> {
  const rows: Row[] = [];
  for (const measure of [measureRuleUpdates, measureRequests, () => measurePortForward(folder)])
    rows.push(...(await measure()));
  return rows;
}

/** A pod on one node asks servers in other pods through a Service. The floor: the same bytes through a bare pipe. */
async function measureRequests(): Promise<readonly Row[]> {
  const world = createRealWorld('/nonexistent');
  const cluster = await startCluster({ world, store: openMemoryStore(), spec: { nodes: 3 } });
  const client = createClient(cluster.adminTransport);
  await cluster.ready;
  const deploy = async (name: string, container: object) => {
    const [metadata, labels] = [{ namespace: 'default', name }, { app: name }];
    const podSpec = { automountServiceAccountToken: false, containers: [{ name, ...container }] };
    const spec = { replicas, selector: { matchLabels: labels }, template: { metadata: { labels }, spec: podSpec } };
    await client.resource(deployments).create({ metadata, spec } as unknown as NewObject<Deployment>);
    const service = { metadata, spec: { selector: labels, ports: [{ port: 80 }] } };
    await client.resource(services).create(service as unknown as NewObject<Service>);
    while ((await client.resource(deployments).get(metadata)).status?.readyReplicas !== replicas)
      await world.clock.sleep(10);
  };
  await deploy('http-echo', { image: 'hashicorp/http-echo', args: ['-listen=:80', '-text=<html></html>'] });
  await deploy('nginx', { image: 'nginx:1.27' });
  await world.clock.sleep(200);
  const sandbox = { sandboxId: 'client', namespace: 'default', name: 'client', hostname: 'client' };
  const pod = cluster.network
    .node('node-2')
    ?.cni.add({ ...sandbox, hostNetwork: false, dnsSearches: [], hostAliases: [] });
  if (pod === undefined) throw new Error('node-2 is missing');
  const floor = await rateOf(async () => bareServer(), 100);
  const row = async (name: string, perConnection: number): Promise<Row> => {
    const connect = () => pod.connect(name, 80);
    const id = `${name}, ${perConnection > 1 ? 'keep-alive' : 'a look-up and a connection each'}`;
    await rateOf(connect, perConnection); // compiles the code
    const { perSecond, cpuSeconds } = await rateOf(connect, perConnection);
    return {
      id: `pod-to-pod HTTP through a Service, ${id} (${cpuSeconds.toFixed(2)} s of CPU for ${requestCount}); peer: a bare pipe`,
      ours: perSecond,
      peer: floor.perSecond,
      unit: 'requests/s',
      ratio: perSecond / floor.perSecond,
    };
  };
  const rows = [await row('http-echo', 100), await row('nginx', 100), await row('http-echo', 1)];
  rows.push(...(await measureRecording(cluster, pod, (connect, count) => rateOf(connect, 1, count))));
  await cluster.stop();
  return rows;
}

const question = encodeText('GET / HTTP/1.1\r\nHost: web\r\n\r\n');
const pageEnd = encodeText('</html>\n');

async function rateOf(connect: () => Promise<ByteDuplex>, perConnection: number, total = requestCount) {
  let left = total;
  const ask = async ({ reader, writer }: ByteDuplex) => {
    for (let count = 0; count < perConnection && left-- > 0; count++) {
      await writer.write(question);
      for (let isWhole = false; !isWhole;) {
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
  return { perSecond: (total * 1000) / (performance.now() - startMs), cpuSeconds: (user + system) / 1e6 };
}

function bareServer(): ByteDuplex {
  const [near, far] = createDuplexPair();
  void (async () => {
    while ((await far.reader.read()) !== undefined) await far.writer.write(pageEnd);
  })();
  return near;
}
