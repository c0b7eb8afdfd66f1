// @module-tag isolated
import { describe, expect, it } from 'vitest';
import { NodeTable } from '../../../src/control-plane/scheduler/cache/node-table.ts';
import { podInfoOf } from '../../../src/control-plane/scheduler/cache/pod-info.ts';
import { decide } from '../../../src/control-plane/scheduler/filter-and-score.ts';
import { Decisions } from '../../../src/control-plane/scheduler/decision-history.ts';
import { defaultProfile } from '../../../src/control-plane/scheduler/framework/plugins-and-weights.ts';
import { createSimulatedWorld } from '../../../src/platform/simulated/index.ts';
import { collectGarbage } from '../../heap.ts';
import { cpu, nodeOf, podOf, setUpScheduler } from './fixture.ts';

describe('a scheduling decision', () => {
  it('does not keep its pod in memory', async () => {
    const table = new NodeTable();
    for (const name of ['n1', 'n2']) table.setNode(nodeOf(name));
    const profile = defaultProfile({ defaultSelector: () => undefined, namespaceLabels: () => undefined });
    const decisions = new Decisions();
    const schedule = () => {
      const info = podInfoOf(podOf('web', { containers: cpu('1') }));
      decisions.note(table, info, decide(table, info, profile, { nextStart: 0 }, createSimulatedWorld(1).random), 1, 0);
      return new WeakRef(info.pod);
    };
    const pod = schedule();
    await new Promise(setImmediate); // a WeakRef keeps its object until the turn ends
    collectGarbage();
    expect([pod.deref(), decisions.list().length]).toEqual([undefined, 1]);
  });

  it('knows the free room of a node after a pod with an absurd request has left it', async () => {
    const { api, clock, scheduler } = setUpScheduler();
    api.put('nodes', nodeOf('n1'));
    api.put('pods', podOf('there', { nodeName: 'n1', containers: cpu('3') }));
    const absurd = podOf('absurd', { nodeName: 'n1', containers: cpu('9e18') });
    api.put('pods', absurd);
    await clock.advance(10);
    api.put('pods', { ...absurd, status: { phase: 'Failed' } } as typeof absurd);
    api.put('pods', podOf('web', { containers: cpu('2') }));
    await clock.advance(10);
    expect(scheduler.decisions.get('web', 'default')?.status.nodes?.[0]?.free.cpu).toBe('1');
  });

  it('says which filter ruled a node out, how the others were scored, and which node was chosen', async () => {
    const { api, clock, scheduler } = setUpScheduler();
    api.put('nodes', nodeOf('n1', { cpu: '1' }));
    api.put('nodes', nodeOf('n2'));
    api.put('nodes', nodeOf('n3'));
    api.put('nodes', nodeOf('n4', { taints: [{ key: 'k', value: 'v', effect: 'NoSchedule' }] }));
    api.put('pods', podOf('there', { nodeName: 'n3', containers: cpu('1', '1Gi') }));
    api.put('pods', podOf('web', { containers: cpu('1500m', '512Mi') }, { uid: 'u1' }));
    await clock.advance(10);
    expect(scheduler.decisions.get('web', 'default')).toEqual({
      apiVersion: 'lab.drydock.dev/v1alpha1',
      kind: 'SchedulingDecision',
      metadata: {
        name: 'web',
        namespace: 'default',
        uid: 'decision-u1-1',
        resourceVersion: '1',
        creationTimestamp: '2026-01-01T00:00:00Z',
      },
      spec: { podUID: 'u1', requests: { cpu: '1500m', memory: '512Mi' } },
      status: {
        nodeName: 'n2',
        attempts: 1,
        nodeCount: 4,
        nodes: [
          { name: 'n1', free: { cpu: '1', memory: '8Gi' } },
          { name: 'n2', free: { cpu: '4', memory: '8Gi' }, total: 161 },
          { name: 'n3', free: { cpu: '3', memory: '7Gi' }, total: 137 },
          { name: 'n4', free: { cpu: '4', memory: '8Gi' } },
        ],
        filters: [
          { plugin: 'NodeUnschedulable', skipped: true },
          { plugin: 'NodeName', skipped: true },
          {
            plugin: 'TaintToleration',
            nodes: { n1: 'ok', n2: 'ok', n3: 'ok', n4: 'node(s) had untolerated taint(s)' },
          },
          { plugin: 'NodeAffinity', skipped: true },
          { plugin: 'NodePorts', skipped: true },
          { plugin: 'NodeResourcesFit', nodes: { n1: 'Insufficient cpu', n2: 'ok', n3: 'ok' } },
          ...['VolumeRestrictions', 'NodeVolumeLimits', 'VolumeBinding', 'VolumeZone'].map((plugin) => ({
            plugin,
            skipped: true,
          })),
          { plugin: 'PodTopologySpread', skipped: true },
          { plugin: 'InterPodAffinity', skipped: true },
        ],
        scores: [
          {
            plugin: 'NodeResourcesFit',
            weight: 1,
            nodes: { n2: 77, n3: 59 },
            byResource: { n2: { cpu: 62, memory: 93 }, n3: { cpu: 37, memory: 81 } },
          },
          { plugin: 'NodeResourcesBalancedAllocation', weight: 1, nodes: { n2: 84, n3: 78 } },
        ],
      },
    });
  });

  it('says why a node with more free CPU gets fewer points: pods without requests count too', async () => {
    const { api, clock, scheduler } = setUpScheduler();
    for (const name of ['n1', 'n2']) api.put('nodes', nodeOf(name));
    api.put('pods', podOf('three', { nodeName: 'n1', containers: cpu('3') }));
    for (let index = 0; index < 7; index++) api.put('pods', podOf(`system-${index}`, { nodeName: 'n1' }));
    api.put('pods', podOf('more', { nodeName: 'n2', containers: cpu('3500m') }));
    api.put('pods', podOf('web'));
    await clock.advance(10);
    const { nodes = [], scores = [] } = scheduler.decisions.get('web', 'default')?.status ?? {};
    expect(nodes.map(({ free }) => free.cpu)).toEqual(['1', '500m']);
    expect(scores[0]).toEqual({
      plugin: 'NodeResourcesFit',
      weight: 1,
      nodes: { n1: 41, n2: 52 },
      byResource: { n1: { cpu: 5, memory: 78 }, n2: { cpu: 10, memory: 95 } },
    });
  });

  it('says why no node fits, with the number of attempts', async () => {
    const { api, clock, scheduler } = setUpScheduler();
    api.put('nodes', nodeOf('n1', { cpu: '1' }));
    api.put('pods', podOf('large', { containers: cpu('8') }));
    await clock.advance(10);
    const status = () => scheduler.decisions.get('large', 'default')?.status;
    const message = '0/1 nodes are available: 1 Insufficient cpu.';
    expect(status()).toMatchObject({ attempts: 1, message, scores: [], nodes: [{ name: 'n1' }] });
    expect(status()?.nodeName).toBeUndefined();
    api.put('nodes', nodeOf('n2', { cpu: '16' }));
    await clock.advance(20_000);
    expect(status()).toMatchObject({ attempts: 2, nodeName: 'n2' });
    expect(scheduler.decisions.list()).toHaveLength(1);
  });

  it('gives remedies that can be read in one line, without a command that runs into the next one', async () => {
    const { api, clock, scheduler } = setUpScheduler();
    api.put('nodes', nodeOf('n1', { unschedulable: true }));
    api.put('nodes', nodeOf('n2', { taints: [{ key: 'gpu', effect: 'NoSchedule' }] }));
    api.put('pods', podOf('web'));
    await clock.advance(10);
    const filters = scheduler.decisions.get('web', 'default')?.status.filters ?? [];
    expect(filters.flatMap(({ remedy }) => remedy ?? []).join(' ')).toBe(
      'n1 is cordoned. "kubectl uncordon n1" opens it again. ' +
        'n2 has the taint gpu:NoSchedule. Give the pod a toleration for it, or remove the taint.',
    );
  });

  it('is forgotten when there are a thousand newer ones', async () => {
    const { api, clock, scheduler } = setUpScheduler();
    api.put('nodes', nodeOf('n1', { cpu: '64', pods: '2000' }));
    for (let index = 0; index < 1_001; index++) api.put('pods', podOf(`p${index}`));
    await clock.advance(10);
    expect(scheduler.decisions.list()).toHaveLength(1_000);
    expect(scheduler.decisions.get('p0', 'default')).toBeUndefined();
  });

  it('is forgotten sooner in a large cluster, and stays as it was until then', async () => {
    const { api, clock, scheduler } = setUpScheduler();
    for (let index = 0; index < 1000; index++) api.put('nodes', nodeOf(`n${index}`, { cpu: `${1000 + index}m` }));
    const firstReads = new Map<string, unknown>();
    const read = (name: string) => scheduler.decisions.get(name, 'default');
    for (let index = 0; index < 600; index++) {
      api.put('pods', podOf(`p${index}`, { containers: cpu('100m') }));
      await clock.advance(10);
      if (index < 200) firstReads.set(`p${index}`, read(`p${index}`));
    }
    const kept = [...firstReads.keys()].filter(read);
    expect(kept).toEqual([...firstReads.keys()].slice(128));
    expect(kept.map(read)).toEqual(kept.map((name) => firstReads.get(name)));
  });
});
