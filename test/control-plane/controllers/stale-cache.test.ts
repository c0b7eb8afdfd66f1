import { expect, it } from 'vitest';
import { deployments, replicaSets } from '../../../src/kubernetes/api/index.ts';
import { startControllers } from '../../../src/control-plane/controllers/index.ts';
import { startControlPlane } from './control-plane.ts';

it('a Deployment keeps to maxSurge while the news of its ReplicaSets is late', async () => {
  const { server, world, admin, settle, createDeployment } = await startControlPlane();
  let held: (() => void)[] | undefined;
  const controllers = startControllers({
    transportFor(user) {
      const transport = server.transportFor(user);
      return {
        request: (request) => transport.request(request),
        watch: (request, sink) =>
          transport.watch(request, {
            onClose: (error) => sink.onClose(error),
            onEvents: (events) =>
              held && request.resource === 'replicasets'
                ? void held.push(() => sink.onEvents(events))
                : sink.onEvents(events),
          }),
      };
    },
    world,
    rootCertificatePem: '',
    resources: server.resources,
    only: ['deployment'],
  });
  const sizes = async () => (await admin.resource(replicaSets).list()).items.map(({ spec }) => spec.replicas).sort();
  const { metadata } = await createDeployment('web', 1);
  await settle();
  held = [];
  for (const version of ['2', '3']) {
    await admin.resource(deployments).patch(metadata, { spec: { template: { metadata: { labels: { version } } } } });
    await settle();
  }
  expect(await sizes()).toEqual([1, 1]);
  for (const deliver of held) deliver();
  held = undefined;
  await settle();
  expect(await sizes()).toHaveLength(3);
  controllers.dispose();
});
