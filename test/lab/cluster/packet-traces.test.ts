import { expect, it } from 'vitest';
import type { Client } from '../../../src/kubernetes/client/index.ts';
import { PacketTraces } from '../../../src/lab/controllers/packet-traces.ts';
import { createNetwork } from '../../../src/nodes/network/index.ts';
import { createSimulatedWorld } from '../../../src/platform/simulated/index.ts';

it('keeps few traces of a flood, and tells watchers which ones come and go', async () => {
  const world = createSimulatedWorld(1);
  const network = createNetwork({ world, clusterCidr: '10.244.0.0/16', serviceCidr: '10.96.0.0/12' });
  const node = network.addNode({ name: 'node-1', internalIp: '172.18.0.2', podCidr: '10.244.0.0/24' });
  const traces = new PacketTraces(network, world.clock, () => ({}) as Client, world, {
    loadBalancers: { dial: () => undefined, isInPool: () => false, dialPoolAddress: () => Promise.reject() },
  });
  const pods = Array.from({ length: 20 }, (_, index) => {
    const name = `pod-${index}`;
    const sandbox = { sandboxId: name, namespace: 'default', name, hostname: name, hostNetwork: false };
    return node.cni.add({ ...sandbox, dnsSearches: [], hostAliases: [] });
  });
  const flood = async (senders: typeof pods) => {
    for (const pod of senders)
      for (let count = 0; count < 15; count++) await pod.connect('172.18.0.2', 9).catch(() => undefined);
    await world.clock.advance(1000);
    return traces.list().length;
  };
  const watched = new Set<string>();
  traces.watch((events) => {
    for (const { type, object } of events) watched[type === 'ADDED' ? 'add' : 'delete'](object.metadata.name);
  });
  const counts = [await flood(pods.slice(0, 2))];
  for (let second = 0; second < 6; second++) counts.push(await flood(pods));
  expect(counts).toEqual([20, 120, 220, 320, 420, 500, 500]);
  expect([...watched]).toEqual(traces.list().map(({ metadata }) => metadata.name));
});
