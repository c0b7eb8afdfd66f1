// @module-tag cpu-bound
import { afterEach, describe, expect, it } from 'vitest';
import type { Deployment, Lease, Node, Pod } from '../../src/kubernetes/api/index.ts';
import { Lab } from './lab.ts';
import { problemsAtRest } from './rest-checks.ts';

let lab: Lab;

const start = async (nodes: number) => {
  lab = new Lab({ seed: 1, nodes, syncMsMax: 10 });
  await lab.boot();
  await lab.advance(2_000);
};
const deploy = async (replicas: number, more: object = {}) => {
  await lab.passUntil(
    lab.admin.create('deployments', 'default', {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name: 'web' },
      spec: {
        replicas,
        selector: { matchLabels: { app: 'web' } },
        template: { metadata: { labels: { app: 'web' } }, spec: { containers: [{ name: 'c', image: 'nginx:1.27' }] } },
        ...more,
      },
    }),
  );
  await lab.eventually(async () => (await pods()).filter(isReady).length === replicas, 30_000);
};
const pods = async () => (await lab.admin.list<Pod>('pods')).filter(({ metadata }) => metadata.namespace === 'default');
const isReady = (pod: Pod) =>
  pod.metadata.deletionTimestamp === undefined &&
  pod.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True') === true;
const placesOfReadyPods = async () =>
  (await pods())
    .filter(isReady)
    .map((pod) => pod.spec.nodeName)
    .sort();
const setImage = (image: string) =>
  lab.passUntil(
    lab.admin.patch('deployments', 'default', 'web', {
      spec: { template: { spec: { containers: [{ name: 'c', image }] } } },
    }),
  );
const secondsSince = (ms: number) => Math.round((lab.world.clock.nowMs() - ms) / 1000);

afterEach(async () => {
  await lab.shutDown();
  expect(lab.violations).toEqual([]);
});

describe('In virtual time', () => {
  it('a node that loses its power has its pods evicted after five minutes and replaced on another node', async () => {
    await start(2);
    await deploy(2, {
      template: {
        metadata: { labels: { app: 'web' } },
        spec: {
          containers: [{ name: 'c', image: 'nginx' }],
          topologySpreadConstraints: [
            {
              maxSkew: 1,
              topologyKey: 'kubernetes.io/hostname',
              whenUnsatisfiable: 'ScheduleAnyway',
              labelSelector: { matchLabels: { app: 'web' } },
            },
          ],
        },
      },
    });
    expect(await placesOfReadyPods()).toEqual(['node-1', 'node-2']);
    await lab.cluster.stopNode('node-2');
    const offMs = lab.world.clock.nowMs();
    await lab.eventually(async () => (await placesOfReadyPods()).join() === 'node-1', 60_000);
    expect(secondsSince(offMs)).toBeGreaterThanOrEqual(40); // node-monitor-grace-period is 50 s from the last of the Leases, which come each 10 s
    await lab.eventually(async () => (await placesOfReadyPods()).join() === 'node-1,node-1', 400_000);
    expect(secondsSince(offMs)).toBeGreaterThanOrEqual(340);
    expect(secondsSince(offMs)).toBeLessThanOrEqual(375);
    expect((await pods()).length).toBe(3); // the evicted one waits for its kubelet's word
    lab.cluster.startNode('node-2');
    await lab.eventually(async () => (await pods()).length === 2 && (await problemsAtRest(lab)).length === 0, 60_000);
  });

  it('a node that somebody deletes goes with its Lease and its pods, and is back once its kubelet starts again', async () => {
    await start(2);
    await deploy(4);
    const names = async (resource: string) =>
      (await lab.admin.list(resource)).map(({ metadata }) => metadata.name).filter((name) => name.startsWith('node-'));
    expect(new Set(await placesOfReadyPods())).toEqual(new Set(['node-1', 'node-2']));
    await lab.passUntil(lab.admin.delete('nodes', '', 'node-2'));
    await lab.advance(120_000);
    expect([await names('nodes'), await names('leases')]).toEqual([['node-1'], ['node-1']]);
    expect(await placesOfReadyPods()).toEqual(['node-1', 'node-1', 'node-1', 'node-1']);
    expect((await lab.admin.list<Pod>('pods')).filter(({ spec }) => spec.nodeName === 'node-2')).toEqual([]);
    await lab.cluster.stopNode('node-2');
    lab.cluster.startNode('node-2');
    await lab.eventually(async () => (await names('leases')).length === 2, 30_000);
    expect([await names('nodes'), await problemsAtRest(lab)]).toEqual([['node-1', 'node-2'], []]);
  });

  it('a node that is back before five minutes are over keeps its pods, started again', async () => {
    await start(1);
    await deploy(1);
    const [before] = await pods();
    await lab.cluster.stopNode('node-1');
    await lab.advance(120_000);
    lab.cluster.startNode('node-1');
    await lab.eventually(async () => (await problemsAtRest(lab)).length === 0, 60_000);
    const [after] = await pods();
    expect([after?.metadata.uid, after?.status?.containerStatuses?.[0]?.restartCount]).toEqual([
      before?.metadata.uid,
      1,
    ]);
  });

  it('a host killed during a rollout finishes the rollout when it is back', async () => {
    await start(3);
    await deploy(4, { minReadySeconds: 5 });
    await setImage('nginx:1.28');
    await lab.advance(3_000);
    expect((await lab.admin.get<Deployment>('deployments', 'default', 'web')).status?.updatedReplicas).toBeLessThan(4);
    await lab.crash();
    await lab.advance(30_000);
    await lab.boot();
    await lab.eventually(
      async () =>
        (await problemsAtRest(lab)).length === 0 &&
        (await lab.admin.get<Deployment>('deployments', 'default', 'web')).status?.updatedReplicas === 4,
      120_000,
    );
    expect(new Set((await pods()).map((pod) => pod.spec.containers[0]?.image))).toEqual(new Set(['nginx:1.28']));
  });

  it('a disk that is full refuses writes and keeps serving reads; after a restart with room nothing is missing', async () => {
    await start(1);
    await deploy(2);
    lab.fillDisk();
    await lab.advance(20_000);
    await expect(lab.passUntil(lab.admin.create('configmaps', 'default', { metadata: { name: 'a' } }))).rejects.toThrow(
      "the store's disk failed: no space left on device (make room on the disk)",
    );
    expect((await pods()).length).toBe(2);
    await lab.crash();
    await lab.boot();
    await lab.eventually(async () => (await problemsAtRest(lab)).length === 0, 60_000);
    expect((await placesOfReadyPods()).length).toBe(2);
  });

  it.each(['linux', 'macos'] as const)(
    'a lid that was closed for eight hours costs no pod, no node its readiness and nobody the lead (%s)',
    async (system) => {
      await start(3);
      await deploy(3);
      const podsNow = async () =>
        (await pods())
          .map(({ metadata, status }) => `${metadata.uid} ${status?.containerStatuses?.[0]?.restartCount}`)
          .sort();
      const leads = async () =>
        (await lab.admin.list<Lease>('leases'))
          .map(({ metadata, spec }) => `${metadata.name} ${spec.holderIdentity} ${spec.leaseTransitions}`)
          .sort();
      const before = { pods: await podsNow(), leads: await leads() };
      const seen = new Set<string | undefined>();
      const watch = lab.cluster.adminTransport.watch(lab.admin.at('nodes', undefined), {
        onEvents: (events) => {
          for (const { object } of events)
            seen.add((object as Node).status?.conditions?.find(({ type }) => type === 'Ready')?.status);
        },
        onClose: () => undefined,
      });
      // at each moment between two Leases
      for (let nap = 0; nap < 11; nap++) {
        lab.world.clock.jump(8 * 3_600_000, system);
        await lab.advance(20_000 + nap * 1_000);
      }
      await lab.advance(400_000);
      watch.dispose();
      expect({ pods: await podsNow(), leads: await leads() }).toEqual(before);
      expect([...seen]).toEqual(['True']);
      expect(await problemsAtRest(lab)).toEqual([]);
    },
  );
});
