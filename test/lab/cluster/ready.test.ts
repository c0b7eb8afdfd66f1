// @module-tag cpu-bound
import { expect, it, onTestFinished } from 'vitest';
import {
  daemonSets,
  deployments,
  isPodReady,
  namespaces,
  pods,
  resourceRefs,
  wholeClusterLabel,
} from '../../../src/kubernetes/api/index.ts';
import type { Client } from '../../../src/kubernetes/client/index.ts';
import type { ClusterSpec } from '../../../src/lab/cluster/index.ts';
import { type NodeLab, startNodeLab } from './node-config/harness.ts';

const namespace = 'kube-system';
const dns = { namespace, name: 'coredns' };
const warningsOf = ({ log }: NodeLab) => log.filter((line) => line.startsWith('Not all'));
const podSpec = (spec: object) => ({ spec: { template: { spec } } });

async function start(spec: Partial<ClusterSpec> = {}): Promise<NodeLab> {
  const lab = await startNodeLab(spec);
  onTestFinished(() => lab.stop());
  return lab;
}

it.each([1, 3] as const)(
  'is ready when all system pods run, also after restarts, with %i control planes',
  async (controlPlanes) => {
    const lab = await start({ controlPlanes });
    for (const restarts of controlPlanes === 1 ? [0, 1, 2] : [0]) {
      if (restarts > 0) await lab.restart();
      const { items } = await lab.passUntil(lab.client.resource(pods).list());
      expect(items.map(isPodReady)).toEqual(Array(4 + 4 * controlPlanes).fill(true));
      const daemons = items.filter(({ metadata }) => metadata.labels?.['k8s-app']);
      expect(daemons.map(({ status }) => status?.containerStatuses?.[0]?.restartCount)).toEqual(
        Array(4).fill(restarts),
      );
    }
    expect(warningsOf(lab)).toEqual([]);
  },
);

async function stopNode(client: Client): Promise<void> {
  await client
    .resource(namespaces)
    .create({ metadata: { name: 'lesson', labels: { [wholeClusterLabel]: 'x' } }, spec: {} });
  await client
    .resource(resourceRefs.Fault)
    .create({ metadata: { name: 'off' }, spec: { type: 'NodeStopped', node: 'node-2' } });
}

it.each<[string, (client: Client) => Promise<unknown>, string?]>([
  ['CoreDNS scaled down', (client) => client.resource(deployments).patch(dns, { spec: { replicas: 0 } })],
  ['CoreDNS deleted', (client) => client.resource(deployments).delete(dns)],
  [
    'kube-proxy on no node',
    (client) =>
      client.resource(daemonSets).patch({ namespace, name: 'kube-proxy' }, podSpec({ nodeSelector: { no: 'node' } })),
  ],
  ['a stopped node', stopNode],
  [
    'a wrong image',
    (client) => client.resource(deployments).patch(dns, podSpec({ containers: [{ name: 'coredns', image: 'nope' }] })),
    'coredns',
  ],
])('starts promptly with %s', async (_, damage, missing) => {
  const lab = await start();
  await lab.passUntil(damage(lab.client));
  await lab.advance(5000);
  const beforeMs = lab.world.clock.nowMs();
  await lab.restart();
  expect(warningsOf(lab)).toEqual(
    missing ? [`Not all system pods run: ${missing}. See: drydock why -n kube-system`] : [],
  );
  expect(lab.world.clock.nowMs() - beforeMs).toBeLessThan(missing ? 3000 : 1000);
});

it('waits for no pod on empty machines', async () => {
  expect(warningsOf(await start({ emptyMachines: true }))).toEqual([]);
});
