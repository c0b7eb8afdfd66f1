// @module-tag cpu-bound
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { controllerOf, isPodReady, type Pod } from '../../../src/kubernetes/api/index.ts';
import type { Transport } from '../../../src/kubernetes/client/index.ts';
import { type SimulatedLab, startSimulatedLab } from '../../support/simulated-lab.ts';
import { daemonSet, workload } from '../../conformance/objects.ts';
import { namesOf, strategic } from '../../support/resource.ts';

const numRuns = Number(process.env['RUNS'] ?? 6);
const nodeCount = 4;
const slowStart = { container: { readinessProbe: { tcpSocket: { port: 80 }, initialDelaySeconds: 2 } } };
const newTemplate = (version: number) => ({ template: { metadata: { labels: { version: `v${version}` } } } });
const isStaying = (pod: Pod) => pod.metadata.deletionTimestamp === undefined;
const isUp = (pod: Pod) => isStaying(pod) && isPodReady(pod);

const lagsMs = fc.record({ pods: fc.nat(1500), others: fc.nat(1500) });
const waitMs = fc.nat(8000);
/** Versions come back, and change in the middle of a rollout. */
const rollouts = fc.array(fc.record({ version: fc.nat(2), waitMs }), { minLength: 2, maxLength: 5 });
const troubles = fc.array(
  fc.record({ what: fc.constantFrom('delete', 'fail', 'release', 'scale', 'update'), which: fc.nat(4), waitMs }),
  { minLength: 4, maxLength: 10 },
);
type ValueOf<T> = T extends fc.Arbitrary<infer Value> ? Value : never;

/** Plays on a cluster whose controllers get their news late: that of pods at another time than the rest. */
async function withLateNews(lags: ValueOf<typeof lagsMs>, play: (cluster: SimulatedLab) => Promise<void>) {
  let started: SimulatedLab | undefined;
  const late = (transport: Transport): Transport => ({
    request: (request) => transport.request(request),
    watch: (request, sink) =>
      transport.watch(request, {
        ...sink,
        onEvents(events) {
          const lagMs = request.resource === 'pods' ? lags.pods : lags.others;
          if (started === undefined) sink.onEvents(events);
          else started.world.clock.schedule(lagMs, () => sink.onEvents(events));
        },
      }),
  });
  started = await startSimulatedLab({
    nodes: nodeCount,
    overTransport: (transport, { name }) => (name === 'system:kube-controller-manager' ? late(transport) : transport),
  });
  try {
    await play(started);
  } finally {
    await started.stop();
  }
}

/** A set called `set` in the namespace default. */
function setOn(cluster: SimulatedLab, plural: string) {
  const sets = cluster.resource('apps/v1', plural, 'default');
  const pods = cluster.resource('v1', 'pods', 'default');
  const change = (spec: object) => sets.patch('set', { spec }, strategic);
  const members = async () => (await pods.list({ labelSelector: 'app=set' })).items as unknown as readonly Pod[];
  return {
    sets,
    members,
    /** Rolls out, and returns the pods as they were after each single change. */
    async statesDuring(steps: ValueOf<typeof rollouts>): Promise<readonly (readonly Pod[])[]> {
      const now = new Map((await members()).map((pod) => [pod.metadata.uid, pod]));
      const watch = pods.watch({ resourceVersion: (await pods.list()).metadata.resourceVersion ?? '' });
      for (const step of steps) {
        await change(newTemplate(step.version));
        await cluster.advance(step.waitMs);
      }
      await cluster.advance(90_000);
      watch.stop();
      return watch.events.map(({ type, object }) => {
        if (type === 'DELETED') now.delete(object.metadata.uid);
        else if (type !== 'BOOKMARK') now.set(object.metadata.uid, object as unknown as Pod);
        return [...now.values()];
      });
    },
    /** Afterwards the version is v9, and the pods that were released are gone. */
    async suffer(steps: ValueOf<typeof troubles>, scale: (size: number) => Promise<unknown>) {
      for (const { what, which, waitMs: ms } of steps) {
        const name = (await members())[which]?.metadata.name;
        if (what === 'scale') await scale(which);
        else if (what === 'update') await change(newTemplate(which));
        else if (name !== undefined && what === 'delete') await pods.delete(name);
        else if (name !== undefined && what === 'fail')
          await pods.sub('status').patch(name, { status: { phase: 'Failed' } });
        else if (name !== undefined) await pods.patch(name, { metadata: { labels: { app: 'stray' } } });
        await cluster.advance(ms);
      }
      await change(newTemplate(9));
      await pods.deleteCollection({ labelSelector: 'app=stray' });
      await cluster.advance(120_000);
      for (const pod of await members())
        expect([isUp(pod), pod.metadata.labels?.['version'], controllerOf(pod)?.name]).toEqual([true, 'v9', 'set']);
    },
    async expectNoOrphans() {
      await sets.delete('set');
      await cluster.advance(20_000);
      for (const left of [pods, cluster.resource('apps/v1', 'controllerrevisions')])
        expect(namesOf(await left.list())).toEqual([]);
    },
  };
}

describe('with random rollouts, scalings and failures, and caches that are behind', () => {
  it('a DaemonSet keeps to maxSurge and maxUnavailable, and ends with one pod on each node', () =>
    fc.assert(
      fc.property(
        lagsMs,
        fc.boolean(),
        fc.integer({ min: 1, max: 3 }),
        rollouts,
        troubles,
        (lags, surges, limit, steps, bad) =>
          withLateNews(lags, async (cluster) => {
            const { sets, members, statesDuring, suffer, expectNoOrphans } = setOn(cluster, 'daemonsets');
            const rollingUpdate = { maxSurge: surges ? limit : 0, maxUnavailable: surges ? 0 : limit };
            await sets.create(daemonSet('set', { updateStrategy: { rollingUpdate } }, slowStart));
            await cluster.advance(20_000);
            const states = await statesDuring(steps);
            const nodesUp = states.map((pods) => new Set(pods.filter(isUp).map(({ spec }) => spec.nodeName)).size);
            const counts = states.map((pods) => pods.filter(isStaying).length);
            expect(Math.min(...nodesUp)).toBe(nodeCount - rollingUpdate.maxUnavailable);
            expect(Math.max(...counts)).toBe(nodeCount + rollingUpdate.maxSurge);

            const closed = new Set<string>();
            await suffer(bad, (index) => {
              const name = `node-${(index % nodeCount) + 1}`;
              const taints = closed.delete(name) ? null : closed.add(name) && [{ key: 'closed', effect: 'NoExecute' }];
              return cluster.resource('v1', 'nodes').patch(name, { spec: { taints } });
            });
            const open = namesOf(await cluster.resource('v1', 'nodes').list()).filter((name = '') => !closed.has(name));
            expect((await members()).map(({ spec }) => spec.nodeName).sort()).toEqual(open);
            await expectNoOrphans();
          }),
      ),
      { numRuns, endOnFailure: true },
    ));

  it('a StatefulSet updates one pod at a time, and ends with one pod for each ordinal', () =>
    fc.assert(
      fc.property(lagsMs, fc.constantFrom('OrderedReady', 'Parallel'), rollouts, troubles, (lags, policy, steps, bad) =>
        withLateNews(lags, async (cluster) => {
          const { sets, members, statesDuring, suffer, expectNoOrphans } = setOn(cluster, 'statefulsets');
          let replicas = 3;
          await sets.create(workload('StatefulSet', 'set', replicas, { podManagementPolicy: policy }, slowStart));
          await cluster.advance(60_000);
          // A Parallel set looks only at the pods after the one that it updates, so a second rollout may take another.
          const states = await statesDuring(policy === 'Parallel' ? steps.slice(0, 1) : steps);
          expect(Math.min(...states.map((pods) => pods.filter(isUp).length))).toBe(replicas - 1);

          await suffer(bad, (size) => sets.patch('set', { spec: { replicas: (replicas = size) } }));
          expect((await members()).map(({ metadata }) => metadata.name)).toEqual(
            Array.from({ length: replicas }, (_, ordinal) => `set-${ordinal}`),
          );
          await expectNoOrphans();
        }),
      ),
      { numRuns, endOnFailure: true },
    ));
});

it.each(['OrderedReady', 'Parallel'])(
  'a StatefulSet of a million pods stops when the nodes are full: %s',
  async (policy) => {
    const cluster = await startSimulatedLab({ nodes: 1 });
    const large = { container: { resources: { requests: { cpu: '1' } } } };
    const { sets, members } = setOn(cluster, 'statefulsets');
    await sets.create(workload('StatefulSet', 'set', 1_000_000, { podManagementPolicy: policy }, large));
    await cluster.advance(10_000);
    expect((await members()).length).toBe(policy === 'Parallel' ? 504 : 5);
    await cluster.stop();
  },
);
