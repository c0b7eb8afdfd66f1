import { deployments } from '../../src/kubernetes/api/index.ts';
import { createCertificates, createTokenSigner } from '../../src/control-plane/apiserver/http/index.ts';
import { keepMemorySmall } from '../../src/lab/cli/memory.ts';
import { createClient } from '../../src/kubernetes/client/index.ts';
import { startCluster } from '../../src/lab/cluster/index.ts';
import { openMemoryStore } from '../../src/control-plane/etcd/index.ts';
import { createRealWorld } from '../../src/platform/real/index.ts';
import { pauseDeployment, readScenario, report, startStopwatch } from './sample.ts';

// many-containers <nodes> <pods>: the memory of a whole cluster in which so many pods run nginx.
void run();

async function run(): Promise<void> {
  const { nodes, pods } = readScenario();
  keepMemorySmall();
  const world = createRealWorld('/nonexistent');
  const { authority, tokenKeyPem } = await createCertificates(world);
  const spec = { nodes, authorityPem: authority.certificatePem, tokenSigner: createTokenSigner(tokenKeyPem) };
  const cluster = await startCluster({ world, store: openMemoryStore(), spec });
  await cluster.ready;
  const stop = startStopwatch();
  const client = createClient(cluster.adminTransport).resource(deployments);
  const { metadata } = await client.create(pauseDeployment(pods, 'nginx:1.27') as never);
  while ((await client.get(metadata)).status?.readyReplicas !== pods) await world.clock.sleep(100);
  report({ ...stop(), peakBytes: process.resourceUsage().maxRSS * 1024 });
}
