import { expect, it } from 'vitest';
import { type Fault, faults, type NewObject, pods } from '../../../src/kubernetes/api/index.ts';
import { createClient } from '../../../src/kubernetes/client/index.ts';
import { startCluster } from '../../../src/lab/cluster/index.ts';
import { openMemoryStore } from '../../../src/control-plane/etcd/index.ts';
import { createSimulatedWorld } from '../../../src/platform/simulated/index.ts';

it('the pod of a stopped component is gone from kube-system, and comes back with it', async () => {
  const world = createSimulatedWorld(1);
  const cluster = await startCluster({ world, store: openMemoryStore(), spec: { nodes: 2 } });
  const client = createClient(cluster.adminTransport);
  const names = async () => {
    await world.clock.advance(5_000);
    return (await client.resource(pods).list({ namespace: 'kube-system', labelSelector: 'tier' })).items.map(
      ({ metadata }) => metadata.name,
    );
  };
  const breakIt = (name: string, spec: Fault['spec']) =>
    client.resource(faults).create({ metadata: { name }, spec } as NewObject<Fault>);
  const all = ['etcd-node-1', 'kube-apiserver-node-1', 'kube-controller-manager-node-1', 'kube-scheduler-node-1'];
  expect(await names()).toEqual(all);
  await breakIt('scheduler', { type: 'ComponentStopped', component: 'kube-scheduler' });
  expect(await names()).toEqual(all.filter((name) => name !== 'kube-scheduler-node-1'));
  await client.resource(faults).deleteCollection({});
  expect(await names()).toEqual(all);
  const stopped = cluster.stop();
  await world.clock.advance(60_000);
  await stopped;
});
