// @module-tag cpu-bound
import { afterEach, expect, it } from 'vitest';
import {
  clocks,
  type Deployment,
  deployments,
  isPodReady,
  leases,
  type NewObject,
  nodes,
  pods,
} from '../../src/kubernetes/api/index.ts';
import { type Client, createClient } from '../../src/kubernetes/client/index.ts';
import { Lab } from './lab.ts';
import { problemsAtRest } from './rest-checks.ts';

let lab: Lab;
let client: Client;

const boot = async () => {
  await lab.boot();
  client = createClient(lab.cluster.adminTransport);
  await lab.advance(2_000);
};
const start = async () => {
  lab = new Lab({ seed: 1, nodes: 2 });
  await boot();
};
const setSpeed = async (speed: number) => {
  await lab.passUntil(client.resource(clocks).patch({ name: 'cluster' }, { spec: { speed } }));
  await lab.advance(10);
};
const aheadMs = () => lab.cluster.clock.nowMs() - lab.world.clock.nowMs();
const deploy = async () => {
  const labels = { app: 'web' };
  const probe = { httpGet: { port: 80, path: '/' }, periodSeconds: 2 };
  const body = {
    metadata: { name: 'web', namespace: 'default' },
    spec: {
      replicas: 2,
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: { containers: [{ name: 'c', image: 'nginx:1.27', livenessProbe: probe, readinessProbe: probe }] },
      },
    },
  };
  await lab.passUntil(client.resource(deployments).create(body as unknown as NewObject<Deployment>));
  await lab.eventually(async () => (await readyPods()).length === 2, 30_000);
};
const readyPods = async () =>
  (await client.resource(pods).list({ namespace: 'default' })).items.filter(
    (pod) => pod.metadata.deletionTimestamp === undefined && isPodReady(pod),
  );

afterEach(async () => {
  await lab.shutDown();
  expect(lab.violations).toEqual([]);
});

it('there is one Clock, with a speed from 1 to 20', async () => {
  await start();
  const clock = await client.resource(clocks).get({ name: 'cluster' });
  expect([clock.spec, clock.status?.speed]).toEqual([{ speed: 1 }, 1]);
  await expect(setSpeed(21)).rejects.toThrow(
    'Clock.lab.drydock.dev "cluster" is invalid: spec.speed: Invalid value: 21: must be between 1 and 20, inclusive',
  );
  await lab.passUntil(client.resource(clocks).delete({ name: 'cluster' }));
  await lab.advance(10);
  expect((await client.resource(clocks).get({ name: 'cluster' })).spec).toEqual({ speed: 1 });
});

it('with speed 20, pods of a stopped node are replaced within 20 seconds', async () => {
  await start();
  await deploy();
  await setSpeed(20);
  await lab.cluster.stopNode('node-2');
  const replaced = async () => (await readyPods()).every(({ spec }) => spec.nodeName === 'node-1');
  await lab.advance(14_000);
  expect((await client.resource(pods).list({ namespace: 'default' })).items.length).toBe(2);
  await lab.eventually(async () => (await replaced()) && (await readyPods()).length === 2, 6_000);
});

it('when the speed changes, nodes stay ready, containers are not restarted, and time never goes back', async () => {
  await start();
  await deploy();
  const seen = new Set<string | undefined>();
  const renewals: string[] = [];
  const watch = client.resource(nodes).watch(
    {},
    {
      onEvents: (events) => {
        for (const { object } of events) {
          const condition = object.status?.conditions?.find(({ type }) => type === 'Ready');
          seen.add(condition?.status);
          if (object.metadata.name === 'node-1') renewals.push(condition?.lastHeartbeatTime ?? '');
        }
      },
      onClose: () => undefined,
    },
  );
  for (const speed of [20, 1, 7, 20, 1]) {
    await setSpeed(speed);
    await lab.advance(31_000);
  }
  watch.dispose();
  expect([...seen]).toEqual(['True']);
  expect(renewals).toEqual([...renewals].sort());
  expect((await readyPods()).map(({ status }) => status?.containerStatuses?.[0]?.restartCount)).toEqual([0, 0]);
  expect(await problemsAtRest(lab)).toEqual([]);
  expect(aheadMs()).toBeGreaterThan(1_300_000);
});

it('after a restart the speed is 1, and time goes on from where it was', async () => {
  await start();
  await setSpeed(20);
  await lab.advance(60_000);
  const beforeMs = lab.cluster.clock.nowMs();
  await lab.crash();
  await boot();
  expect((await client.resource(clocks).get({ name: 'cluster' })).spec).toEqual({ speed: 1 });
  expect(lab.cluster.clock.speed).toBe(1);
  expect(lab.cluster.clock.nowMs()).toBeGreaterThan(beforeMs);
  expect(lab.cluster.clock.nowMs()).toBeLessThan(beforeMs + 60_000);
  await lab.crash();
  await lab.advance(12 * 3_600_000);
  await boot();
  expect(aheadMs()).toBe(0); // the machine's time has caught up
  const { status } = await client.resource(clocks).get({ name: 'cluster' });
  expect(status?.time).toBe(status?.realTime);
});

it('a Lease from the future does not move the time', async () => {
  await start();
  const lease = { namespace: 'kube-node-lease', name: 'far' };
  await lab.passUntil(
    client.resource(leases).create({ metadata: lease, spec: { renewTime: '2500-12-31T00:00:00.000000Z' } } as never),
  );
  await lab.crash();
  await boot();
  expect(aheadMs()).toBe(0);
});
