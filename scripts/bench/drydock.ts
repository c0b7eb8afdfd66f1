import { isPodRunning, nodeIsReady } from './conditions.ts';
import { count } from './count.ts';
import { deployments, nodes, pods } from '../../src/kubernetes/api/index.ts';
import { createClient, createInformerFactory } from '../../src/kubernetes/client/index.ts';
import { keysWithoutPast, reviveStoredValue } from '../../src/control-plane/apiserver/index.ts';
import { createTokenSigner, loadOrCreateCertificates } from '../../src/control-plane/apiserver/http/index.ts';
import { startCluster } from '../../src/lab/cluster/index.ts';
import { openDiskStore, openMemoryStore } from '../../src/control-plane/etcd/index.ts';
import { subDisk } from '../../src/platform/index.ts';
import { createRealWorld } from '../../src/platform/real/index.ts';
import { pauseDeployment, readScenario, report, startStopwatch } from './sample.ts';

void run();

async function run(): Promise<void> {
  const scenario = readScenario();
  const storeFolder = process.argv[4]; // without a folder, the store is in memory
  const world = createRealWorld(storeFolder ?? '/nonexistent');
  // The keys are not part of the measurement: a cluster makes them only at its first start.
  const { authority, tokenKeyPem } = await loadOrCreateCertificates(createRealWorld(__dirname).disk, 'pki', world);
  let stop = startStopwatch();
  const cluster = await startCluster({
    world,
    store:
      storeFolder === undefined
        ? openMemoryStore()
        : await openDiskStore({
            disk: world.disk,
            revive: reviveStoredValue,
            past: {
              disk: subDisk(world.disk, 'past'),
              clock: world.clock,
              leaveOut: keysWithoutPast,
              onProblem: console.error,
            },
          }),
    spec: {
      nodes: scenario.nodes,
      authorityPem: authority.certificatePem,
      tokenSigner: createTokenSigner(tokenKeyPem),
    },
  });
  const client = createClient(cluster.adminTransport);
  const informers = createInformerFactory({ client, clock: world.clock });
  await count(informers, nodes, scenario.nodes, nodeIsReady);
  if (scenario.pods > 0) {
    stop = startStopwatch();
    const running = count(informers, pods, scenario.pods, isPodRunning);
    await client.resource(deployments).create(pauseDeployment(scenario.pods, 'registry.k8s.io/pause:3.10') as never);
    await running;
  }
  report(stop());
}
