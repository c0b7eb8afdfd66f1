import { expect, it } from 'vitest';
import { machines, nodes } from '../../../src/kubernetes/api/index.ts';
import { createClient, createInformerFactory } from '../../../src/kubernetes/client/index.ts';
import { runMachines } from '../../../src/lab/controllers/follow-machines.ts';
import { startServer } from '../../control-plane/apiserver/harness.ts';

it('a new Machine waits until the old one with its name is removed, and so keeps its Node', async () => {
  const { admin, world } = await startServer();
  const client = createClient(admin.transport);
  const onError = (error: unknown) => expect.unreachable(String(error));
  const informers = createInformerFactory({ client, clock: world.clock, onError: (_ref, error) => onError(error) });
  const steps: string[] = [];
  const runner = runMachines({
    client,
    informers,
    add(name) {
      steps.push('add');
      void client.resource(nodes).create({ metadata: { name } } as never);
    },
    async remove() {
      await world.clock.sleep(5_000); // its programs take their time to end
      steps.push('removed');
      return true;
    },
    onError,
  });
  informers.start();
  const machine = { apiVersion: 'lab.drydock.dev/v1alpha1', kind: 'Machine', metadata: { name: 'node-2' } };
  await client.resource(machines).create(machine as never);
  await world.clock.advance(1_000);
  await client.resource(machines).delete({ name: 'node-2' });
  await client.resource(machines).create(machine as never);
  await world.clock.advance(10_000);
  expect(steps).toEqual(['add', 'removed', 'add']);
  expect((await client.resource(nodes).list()).items.map(({ metadata }) => metadata.name)).toEqual(['node-2']);
  runner.dispose();
  informers.dispose();
});
