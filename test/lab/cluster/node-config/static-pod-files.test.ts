import { expect, it } from 'vitest';
import { startNodeLab } from './harness.ts';

it('runs a manifest, also after a restart of the lab', async () => {
  const lab = await startNodeLab();
  const pod = '{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: web, image: nginx}]}}';
  await lab.ssh('node-2', `echo '${pod}' > /etc/kubernetes/manifests/web.yaml`);
  await lab.restart();
  await lab.advance(10_000);
  expect((await lab.status('node-2')).staticPods).toMatchObject([{ name: 'web-node-2', state: 'Running' }]);
});
