import { expect, it } from 'vitest';
import { deployments, nodes, parseIp, pods } from '../../../src/kubernetes/api/index.ts';
import { createClient } from '../../../src/kubernetes/client/index.ts';
import { type ClusterSpec, startCluster } from '../../../src/lab/cluster/index.ts';
import { openMemoryStore } from '../../../src/control-plane/etcd/index.ts';
import { createSimulatedWorld } from '../../../src/platform/simulated/index.ts';
import { pauseDeployment } from '../../support/pause-deployment.ts';

/** The nodes and pods of a cluster with a Deployment of six pods. */
async function run(spec: ClusterSpec) {
  const world = createSimulatedWorld(1);
  const cluster = await startCluster({ world, store: openMemoryStore(), spec: { ...spec, systemPods: false } });
  const client = createClient(cluster.adminTransport);
  await world.clock.advance(1000);
  await client.resource(deployments).create(pauseDeployment(6, 'registry.k8s.io/pause:3.10') as never);
  await world.clock.advance(1000);
  const found = {
    nodes: (await client.resource(nodes).list()).items,
    pods: (await client.resource(pods).list()).items,
  };
  await cluster.stop();
  return found;
}

it('more than 256 nodes have addresses and ranges of their own', async () => {
  const all = (await run({ nodes: 300 })).nodes;
  const addresses = all.flatMap(({ spec, status }) => [
    spec.podCIDR?.replace('/24', ''),
    status?.addresses?.[0]?.address,
  ]);
  expect(new Set(addresses.filter((address) => parseIp(address ?? '') !== undefined)).size).toBe(600);
});

it.each([
  [false, 3],
  [true, 1],
])('with bin packing %s, six pods use %i of three nodes', async (binPacking, used) => {
  const all = (await run({ nodes: 3, binPacking })).pods;
  expect([all.length, new Set(all.map(({ spec }) => spec.nodeName)).size]).toEqual([6, used]);
});
