import { expect, it, onTestFinished } from 'vitest';
import { createDeferred } from '../../../src/base/index.ts';
import { deployments, isPodReady, pods } from '../../../src/kubernetes/api/index.ts';
import { startNodeLab } from './node-config/harness.ts';

async function startUnannounced() {
  const announced = createDeferred<void>();
  const lab = await startNodeLab({ nodes: 1, announced: announced.promise });
  onTestFinished(() => lab.stop());
  const labels = { app: 'web' };
  const template = { metadata: { labels }, spec: { containers: [{ name: 'web', image: 'nginx' }] } };
  const spec = { selector: { matchLabels: labels }, template };
  await lab.passUntil(
    lab.client.resource(deployments).create({ metadata: { namespace: 'default', name: 'web' }, spec }),
  );
  const podsAfter = async (ms: number, labelSelector: string) => {
    await lab.advance(ms);
    return (await lab.passUntil(lab.client.resource(pods).list({ labelSelector }))).items;
  };
  return { announce: announced.resolve, podsAfter };
}

it('runs the workloads’ controllers once the lab is announced, and the system’s pods after that', async () => {
  const { announce, podsAfter } = await startUnannounced();
  expect(await podsAfter(200, 'app=web')).toEqual([]);
  announce();
  expect(await podsAfter(200, 'app=web')).toHaveLength(1);
  expect((await podsAfter(0, 'k8s-app=kube-dns')).map(({ status }) => status?.startTime)).toEqual([
    undefined,
    undefined,
  ]);
  expect((await podsAfter(5000, 'k8s-app=kube-dns')).map(isPodReady)).toEqual([true, true]);
});

it('runs these controllers also if the announcement never comes', async () => {
  const { podsAfter } = await startUnannounced();
  expect(await podsAfter(3000, 'app=web')).toHaveLength(1);
});
