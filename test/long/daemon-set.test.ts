import { expect, it } from 'vitest';
import { startSimulatedLab } from '../support/simulated-lab.ts';
import { daemonSet } from '../conformance/objects.ts';

it('a DaemonSet fills 5,000 nodes in few passes, not in one for each pod', async () => {
  const nodes = 5000;
  const cluster = await startSimulatedLab({ nodes });
  const sets = cluster.resource('apps/v1', 'daemonsets', 'default');
  const watch = sets.watch();
  await sets.create(daemonSet('agent'));
  await cluster.eventually('all are ready', async () => (await sets.get('agent'))['status'].numberReady === nodes);
  expect(watch.events.length).toBeLessThan(50);
  await cluster.stop();
}, 240_000);
