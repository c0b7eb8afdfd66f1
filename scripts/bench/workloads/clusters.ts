import {
  deployments,
  endpointSlices,
  events,
  formatMicroTime,
  leases,
  nodes,
  pods,
  services,
} from '../../../src/kubernetes/api/index.ts';
import { createCertificates, createTokenSigner } from '../../../src/control-plane/apiserver/http/index.ts';
import {
  type Client,
  createClient,
  createInformerFactory,
  objectReference,
} from '../../../src/kubernetes/client/index.ts';
import { startCluster } from '../../../src/lab/cluster/index.ts';
import { openMemoryStore } from '../../../src/control-plane/etcd/index.ts';
import type { World } from '../../../src/platform/index.ts';
import { createRealWorld } from '../../../src/platform/real/index.ts';
import { createSimulatedWorld } from '../../../src/platform/simulated/index.ts';
import { nodeIsReady } from '../conditions.ts';
import { count } from '../count.ts';
import { pauseDeployment, type Sample, startStopwatch } from '../sample.ts';
import { inBatches, runPod, startBareServer } from './bare-server.ts';

const image = 'registry.k8s.io/pause:3.10';
const hourMs = 3_600_000;
const dayNodes = 100;
const dayPods = 3000;
/** A kubelet renews its Lease every 10 s. */
const renewalsPerHour = 360;

/** Deployments with the same number of pods, on new nodes. */
export interface Rollout {
  readonly nodes: number;
  readonly pods: number;
  readonly deployments: number;
  /** Whether each has a Service, whose slices must list all pods as ready. */
  readonly hasServices: boolean;
}

/** Makes the keys, which a cluster does only at its first start. Returns a function that starts a cluster. */
async function prepare(world: World) {
  const { authority, tokenKeyPem } = await createCertificates(createRealWorld('/nonexistent'));
  const keys = { authorityPem: authority.certificatePem, tokenSigner: createTokenSigner(tokenKeyPem) };
  return async (nodeCount: number) => {
    const cluster = await startCluster({ world, store: openMemoryStore(), spec: { nodes: nodeCount, ...keys } });
    const client = createClient(cluster.adminTransport);
    const informers = createInformerFactory({ client, clock: world.clock });
    await count(informers, nodes, nodeCount, (node) => nodeIsReady(node) && (node.spec.taints ?? []).length === 0);
    return { cluster, client, informers };
  };
}

async function rollOut(
  { client, informers }: Awaited<ReturnType<Awaited<ReturnType<typeof prepare>>>>,
  rollout: Rollout,
) {
  const running = count(
    informers,
    pods,
    rollout.pods,
    (pod) => pod.status?.phase === 'Running' && pod.metadata.namespace === 'default',
  );
  for (let index = 0; index < rollout.deployments; index++) {
    const app = `web-${index}`;
    if (rollout.hasServices) await createService(client, app);
    await client.resource(deployments).create(pauseDeployment(rollout.pods / rollout.deployments, image, app) as never);
  }
  await running;
  while (rollout.hasServices && (await readyEndpoints(client)) < rollout.pods)
    await new Promise((go) => setTimeout(go, 100));
}

const createService = (client: Client, app: string) =>
  client.resource(services).create({
    metadata: { name: app, namespace: 'default' },
    spec: { selector: { app }, ports: [{ port: 80 }] },
  } as never);

async function readyEndpoints(client: Client): Promise<number> {
  const { items } = await client.resource(endpointSlices).list({ namespace: 'default' });
  return items.flatMap(({ endpoints }) => endpoints).filter((one) => one.targetRef && one.conditions?.ready).length;
}

/** From the request until all pods run. With several Deployments, from the start of the cluster. */
export async function measureRollout(rollout: Rollout): Promise<Sample> {
  const start = await prepare(createRealWorld('/nonexistent'));
  let stop = startStopwatch();
  const started = await start(rollout.nodes);
  if (rollout.deployments === 1) stop = startStopwatch();
  await rollOut(started, rollout);
  return withMemory(stop());
}

function withMemory(sample: Sample): Sample {
  globalThis.gc?.();
  return { ...sample, heapBytes: process.memoryUsage().heapUsed, peakBytes: process.resourceUsage().maxRSS * 1024 };
}

/**
 * The floor of a rollout: only the writes that each pod needs, to an API server that nobody watches. With hasTurns its
 * timers run meanwhile, so that it forgets its history and old Events.
 */
export async function measureWrites(podCount: number, hasTurns = false): Promise<Sample> {
  const { client } = await startBareServer(createRealWorld('/nonexistent'));
  const stop = startStopwatch();
  await inBatches(podCount, async (index) => {
    const pod = await runPod(client, `web-${index}`);
    for (const reason of ['SuccessfulCreate', 'Scheduled', 'Pulled', 'Created', 'Started']) {
      if (hasTurns) await new Promise((go) => setImmediate(go));
      await client.resource(events).create({
        metadata: { namespace: 'default', name: `${pod.metadata.name}.${reason.toLowerCase()}` },
        involvedObject: objectReference(pods, pod),
        reason,
      } as never);
    }
  });
  return withMemory(stop());
}

/** Hours of a cluster with 100 nodes and 3,000 running pods, in simulated time. */
export async function measureDay(hours: number): Promise<Sample> {
  const world = createSimulatedWorld(1);
  const start = await prepare(world);
  let isUp = false;
  void start(dayNodes)
    .then((started) => rollOut(started, { nodes: dayNodes, pods: dayPods, deployments: 1, hasServices: false }))
    .then(() => (isUp = true));
  await world.clock.advanceUntil(() => isUp, hourMs);
  const stop = startStopwatch();
  await world.clock.advance(hours * hourMs);
  return stop();
}

/** The floor of those hours: only the renewals of the nodes' Leases. */
export async function measureLeases(hours: number): Promise<Sample> {
  const { client } = await startBareServer(createRealWorld('/nonexistent'));
  const resource = client.resource(leases);
  const stop = startStopwatch();
  await inBatches(dayNodes, async (index) => {
    let lease = await resource.create({ metadata: { namespace: 'default', name: `node-${index}` }, spec: {} } as never);
    for (let renewal = 1; renewal <= hours * renewalsPerHour; renewal++)
      lease = await resource.update({ ...lease, spec: { renewTime: formatMicroTime(renewal * 10_000) } });
  });
  return stop();
}

/** The middle one of many starts of three nodes in one process. */
export async function measureWarmStart(): Promise<Sample> {
  const start = await prepare(createRealWorld('/nonexistent'));
  const samples: Sample[] = [];
  for (let round = 0; round < 41; round++) {
    const stop = startStopwatch();
    const { cluster, informers } = await start(3);
    samples.push(stop());
    informers.dispose();
    await cluster.stop();
  }
  return samples.slice(10).sort((a, b) => a.wallMs - b.wallMs)[15] as Sample;
}
