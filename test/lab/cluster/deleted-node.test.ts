import { expect, it } from 'vitest';
import { leases, nodes } from '../../../src/kubernetes/api/index.ts';
import { createClient } from '../../../src/kubernetes/client/index.ts';
import { startSimulatedLab } from '../../support/simulated-lab.ts';

it('the Lease of a deleted Node stays away, and belongs to the Node that somebody creates again', async () => {
  const { world, cluster } = await startSimulatedLab();
  const client = createClient(cluster.adminTransport);
  const place = { namespace: 'kube-node-lease', name: 'node-2' };
  await world.clock.advance(10_000);
  const old = await client.resource(leases).get(place);
  await client.resource(nodes).delete({ name: 'node-2' });
  await world.clock.advance(30_000);
  await expect(client.resource(leases).update(old)).rejects.toThrow(
    `Precondition failed: UID in precondition: ${old.metadata.uid}, UID in object meta: `,
  );
  const node = await client.resource(nodes).create({ metadata: { name: 'node-2' } } as never);
  await world.clock.advance(30_000);
  expect((await client.resource(leases).get(place)).metadata.ownerReferences).toMatchObject([
    { uid: node.metadata.uid },
  ]);
  await cluster.stop();
});
