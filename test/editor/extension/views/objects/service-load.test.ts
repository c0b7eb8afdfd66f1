// @module-tag cpu-bound
import { expect, it, onTestFinished } from 'vitest';
import { inEnglish, say } from '../../../../../src/base/index.ts';
import {
  type LoadTally,
  startLoad,
  startLoadLoop,
  stopLoad,
} from '../../../../../src/editor/extension/views/objects/service-load.ts';
import { resourceRefs } from '../../../../../src/kubernetes/api/index.ts';
import { startNodeLab } from '../../../../lab/cluster/node-config/harness.ts';

const namespace = 'default';

async function startWeb(image = 'nginx', resources = {}) {
  const lab = await startNodeLab({ nodes: 1 });
  onTestFinished(() => lab.stop());
  const { client, world } = lab;
  const pods = client.resource(resourceRefs.Pod);
  const metadata = { namespace, name: 'web', labels: { app: 'web' } };
  await lab.passUntil(pods.create({ metadata, spec: { containers: [{ name: 'web', image, resources }] } }));
  const spec = { selector: metadata.labels, ports: [{ port: 80 }] };
  const service = await lab.passUntil(client.resource(resourceRefs.Service).create({ metadata, spec }));
  await lab.advance(10_000);
  const tallies: LoadTally[] = [];
  const start = (path: string, perSecond: number) => {
    const load = { url: `http://web${path}`, perSecond };
    return lab.passUntil(startLoad({ client, clock: world.clock }, service, load, (tally) => tallies.push(tally)));
  };
  const listPods = async () => (await lab.passUntil(pods.list({ namespace }))).items.map((pod) => pod.metadata.name);
  return { lab, service, tallies, start, listPods, stop: () => lab.passUntil(stopLoad(client, service)) };
}

it('a load keeps its rate on a 404, and says what that is', async () => {
  const { lab, tallies, start } = await startWeb();
  await start('/none', 20);
  await lab.advance(10_000);
  const { succeeded, failed = 0, failure = '' } = tallies.at(-1) ?? {};
  expect([succeeded, Math.round(failed / 10), say(failure, inEnglish)]).toEqual([
    0,
    20,
    'HTTP 404, there is nothing at this path',
  ]);
});

it('a load that saturates an app loses no request', async () => {
  const { lab, tallies, start } = await startWeb('registry.k8s.io/hpa-example', { limits: { cpu: '100m' } });
  await start('/', 100);
  await lab.advance(60_000);
  expect(tallies.at(-1)?.succeeded).toBeGreaterThan(40);
  expect(tallies.at(-1)?.failed).toBe(0);
});

it('a load stops with its pod, and one that has ended with its client starts again', async () => {
  const { lab, start, stop, listPods } = await startWeb();
  await lab.passUntil((await start('/', 1)).stop());
  expect([await stop(), await listPods()]).toEqual([false, ['load-web', 'web']]);
  const { ended } = await start('/', 1);
  expect(await stop()).toBe(true);
  await lab.passUntil(ended);
  expect(await listPods()).toEqual(['web']);
});

it('the loop for another cluster requests the path, and stops in the same way', async () => {
  const { lab, service, stop } = await startWeb();
  await lab.passUntil(startLoadLoop(lab.client, service, { url: 'http://web/a;b', perSecond: 2 }));
  await lab.advance(10_000);
  expect(await lab.ssh('node-1', 'sudo crictl logs $(sudo crictl ps -q --name "^web$")')).toContain('GET /a;b ');
  expect(await stop()).toBe(true);
});
