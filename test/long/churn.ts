import { deployments } from '../../src/kubernetes/api/index.ts';
import type { TokenSigner } from '../../src/control-plane/apiserver/index.ts';
import { createClient } from '../../src/kubernetes/client/index.ts';
import { type Cluster, startCluster } from '../../src/lab/cluster/index.ts';
import { openMemoryStore } from '../../src/control-plane/etcd/index.ts';
import { createSimulatedWorld } from '../../src/platform/simulated/index.ts';
import { pauseDeployment } from '../support/pause-deployment.ts';

/** The size of the heap after garbage collection, in bytes: before, at most, and after all rounds. */
export interface Churned {
  readonly before: number;
  readonly most: number;
  /** Measured twenty minutes after the last deletion. By then, the cluster has forgotten everything except Events. */
  readonly after: number;
}

const pods = 10;
const stepMs = 3_000;
const pastMs = 1_260_000;
const eventTtlMs = 3_600_000;
const warmUpRounds = 20;

/** Makes tokens without a real signature. */
const tokenSigner: TokenSigner = {
  issuer: 'https://kubernetes.default.svc.cluster.local',
  sign: (claims) => btoa(JSON.stringify(claims)),
  verify: () => undefined,
};

/**
 * Runs a cluster of three nodes in virtual time. Every six seconds, a Deployment of ten pods is created and deleted.
 */
export async function churn(rounds: number, collectGarbage: () => void): Promise<Churned> {
  const world = createSimulatedWorld(1);
  const { clock } = world;
  let cluster: Cluster | undefined;
  const starting = startCluster({ world, store: openMemoryStore(), spec: { nodes: 3, tokenSigner } }).then(
    (started) => {
      cluster = started;
      return started;
    },
  );
  await clock.advanceUntil(() => cluster !== undefined, 60_000);
  const { adminTransport, stop } = await starting;
  const resource = createClient(adminTransport).resource(deployments);
  const round = async () => {
    await resource.create(pauseDeployment(pods, 'registry.k8s.io/pause:3.10') as never);
    await clock.advance(stepMs);
    await resource.delete({ namespace: 'default', name: 'web' });
    await clock.advance(stepMs);
  };
  const heapBytes = () => {
    collectGarbage();
    return process.memoryUsage().heapUsed;
  };
  // Every function is compiled, and all that came of these rounds is forgotten, Events too.
  for (let count = 0; count < warmUpRounds; count++) await round();
  await clock.advance(eventTtlMs + pastMs);
  const before = heapBytes();
  let most = before;
  for (let index = 1; index <= rounds; index++) {
    await round();
    if (index % 20 === 0) most = Math.max(most, heapBytes());
  }
  await clock.advance(pastMs);
  const after = heapBytes();
  const stopping = stop();
  await clock.advance(stepMs);
  await stopping;
  return { before, most, after };
}
