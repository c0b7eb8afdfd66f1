// @module-tag cpu-bound
// Upstream's tests of autoscaling, by their names. They are not part of the conformance suite.
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type SimulatedLab, startSimulatedLab } from '../support/simulated-lab.ts';

let lab: SimulatedLab;
beforeAll(async () => {
  lab = await startSimulatedLab({ nodes: 2 });
});
afterAll(() => lab.stop());

const roundMs = 15_000;
const labels = { app: 'consumer' };
const container = (name: string) => ({
  name,
  image: 'polinux/stress',
  command: ['sleep', '1d'],
  resources: { requests: { cpu: '500m', memory: '500Mi' } },
});
const kinds = {
  Deployment: ['apps/v1', 'deployments'],
  ReplicaSet: ['apps/v1', 'replicasets'],
  ReplicationController: ['v1', 'replicationcontrollers'],
} as const;

const utilization = { type: 'Utilization', averageUtilization: 20 };
const cpu = { type: 'Resource', resource: { name: 'cpu', target: utilization } };
const containerCpu = { type: 'ContainerResource', containerResource: { ...cpu.resource, container: 'app' } };

interface Setting {
  readonly kind?: keyof typeof kinds;
  readonly replicas?: number;
  readonly maxReplicas?: number;
  readonly metric?: object;
  readonly behavior?: object;
  /** The pod has a second container. The load goes to the one with this name. */
  readonly busy?: 'app' | 'sidecar';
  /** The load is memory, in MiB, and not CPU, in thousandths. */
  readonly isMemory?: true;
  /** Makes the autoscaler's target in the namespace. Default: the workload itself. */
  readonly target?: (namespace: string) => Promise<readonly [apiVersion: string, plural: string, kind: string]>;
}

/**
 * Spreads each load evenly over the pods for so many minutes, as upstream's resource consumer does. Returns each size
 * that the target gets, with the minute.
 */
async function play(setting: Setting, ...loads: readonly (readonly [load: number, minutes: number])[]) {
  const { kind = 'Deployment', replicas = 1, maxReplicas = 5, metric = cpu, behavior, busy, isMemory } = setting;
  const namespace = await lab.namespace();
  const [apiVersion, plural] = kinds[kind];
  const containers = [container('app'), ...(busy === undefined ? [] : [container('sidecar')])];
  const selector = apiVersion === 'v1' ? labels : { matchLabels: labels };
  const metadata = { name: 'consumer' };
  const template = { metadata: { labels }, spec: { containers } };
  await lab.resource(apiVersion, plural, namespace).create({ metadata, spec: { replicas, selector, template } });
  const target = (await setting.target?.(namespace)) ?? [apiVersion, plural, kind];
  const scaleTargetRef = { apiVersion: target[0], kind: target[2], ...metadata };
  await lab
    .resource('autoscaling/v2', 'horizontalpodautoscalers', namespace)
    .create({ metadata, spec: { scaleTargetRef, maxReplicas, metrics: [metric], ...(behavior && { behavior }) } });
  await lab.advance(1000);
  const sizes: string[] = [];
  let [size, rounds] = [replicas, 0];
  for (const [load, minutes] of loads)
    for (let round = 0; round < minutes * 4; round++) {
      const { items } = await lab.resource('v1', 'pods', namespace).list();
      const share = load / items.length;
      const use = isMemory ? ['--vm', '1', '--vm-bytes', `${Math.floor(share)}M`] : ['--cpu', `${share / 1000}`];
      for (const pod of items)
        void lab.cluster.kubelets
          .connect(pod['spec'].nodeName)
          ?.exec({ namespace, name: pod.metadata.name }, busy ?? 'app', ['stress', ...use, '--timeout', '15'], {
            tty: false,
          });
      await lab.advance(roundMs);
      rounds++;
      const now = (await lab.resource(target[0], target[1], namespace).get('consumer'))['spec'].replicas;
      if (now !== size) sizes.push(`${now} in minute ${Math.ceil(rounds / 4)}`);
      size = now;
    }
  await lab.resource('v1', 'namespaces').delete(namespace);
  await lab.advance(5000);
  return sizes.join(', ');
}

describe('[sig-autoscaling] [Feature:HPA] Horizontal pod autoscaling (scale resource: CPU)', () => {
  const up = 'Should scale from 1 pod to 3 pods and then from 3 pods to 5 pods';
  const averageValue = { ...cpu, resource: { name: 'cpu', target: { type: 'AverageValue', averageValue: '100m' } } };
  it.each<[string, Setting]>([
    [`Deployment (Pod Resource) ${up} using Average Utilization for aggregation`, {}],
    [`Deployment (Pod Resource) ${up} using Average Value for aggregation`, { metric: averageValue }],
    [`Deployment (Container Resource) ${up} using Average Utilization for aggregation`, { metric: containerCpu }],
    [`ReplicaSet ${up}`, { kind: 'ReplicaSet' }],
    [`ReplicationController ${up} and verify decision stability`, { kind: 'ReplicationController' }],
    [
      `ReplicaSet with idle sidecar (ContainerResource use case) ${up} on a busy application with an idle sidecar container`,
      { kind: 'ReplicaSet', metric: containerCpu, busy: 'app' },
    ],
  ])('%s', async (_name, setting) => {
    expect(await play(setting, [250, 2], [700, 1])).toBe('3 in minute 1, 5 in minute 3');
  });

  it('Deployment (Pod Resource) Should scale from 5 pods to 3 pods and then from 3 pods to 1 pod using Average Utilization for aggregation', async () => {
    expect(await play({ replicas: 5 }, [280, 6], [10, 6])).toBe('3 in minute 6, 1 in minute 11');
  });

  it('ReplicaSet with idle sidecar (ContainerResource use case) Should not scale up on a busy sidecar with an idle application', async () => {
    expect(await play({ kind: 'ReplicaSet', metric: containerCpu, busy: 'sidecar' }, [250, 2])).toBe('');
  });

  it('CustomResourceDefinition Should scale with a CRD targetRef', async () => {
    const scale = {
      specReplicasPath: '.spec.replicas',
      statusReplicasPath: '.status.replicas',
      labelSelectorPath: '.status.selector',
    };
    const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
    await lab.resource('apiextensions.k8s.io/v1', 'customresourcedefinitions').create({
      metadata: { name: 'herds.example.com' },
      spec: {
        group: 'example.com',
        scope: 'Namespaced',
        names: { plural: 'herds', kind: 'Herd' },
        versions: [{ name: 'v1', served: true, storage: true, schema, subresources: { scale } }],
      },
    });
    const target = async (namespace: string) => {
      await lab.advance(1000);
      await lab.resource('example.com/v1', 'herds', namespace).create({
        apiVersion: 'example.com/v1',
        kind: 'Herd',
        metadata: { name: 'consumer' },
        spec: { replicas: 1 },
        status: { replicas: 1, selector: 'app=consumer' },
      });
      return ['example.com/v1', 'herds', 'Herd'] as const;
    };
    expect(await play({ target }, [150, 1])).toBe('2 in minute 1');
  });
});

describe('[sig-autoscaling] [Feature:HPA] Horizontal pod autoscaling (scale resource: Memory)', () => {
  it('Deployment (Pod Resource) Should scale from 1 pod to 3 pods and then from 3 pods to 5 pods using Average Utilization for aggregation', async () => {
    const metric = { type: 'Resource', resource: { name: 'memory', target: utilization } };
    expect(await play({ metric, isMemory: true }, [250, 2], [700, 1])).toBe('3 in minute 1, 5 in minute 3');
  });
});

describe('[sig-autoscaling] [Feature:HPA] Horizontal pod autoscaling (non-default behavior)', () => {
  const atOnce = { stabilizationWindowSeconds: 0 };
  const policy = (type: string, value: number) => ({ ...atOnce, policies: [{ type, value, periodSeconds: 60 }] });
  it.each<[string, Setting, load: number, sizes: string]>([
    [
      'with short downscale stabilization window should scale down soon after the stabilization period',
      { replicas: 3, behavior: { scaleDown: { stabilizationWindowSeconds: 60 } } },
      170,
      '2 in minute 2',
    ],
    [
      'with long upscale stabilization window should scale up only after the stabilization period',
      { replicas: 2, behavior: { scaleUp: { stabilizationWindowSeconds: 150 } } },
      280,
      '3 in minute 3',
    ],
    ["with autoscaling disabled shouldn't scale up", { behavior: { scaleUp: { selectPolicy: 'Disabled' } } }, 400, ''],
    [
      "with autoscaling disabled shouldn't scale down",
      { replicas: 3, behavior: { scaleDown: { ...atOnce, selectPolicy: 'Disabled' } } },
      50,
      '',
    ],
    [
      'with scale limited by number of Pods rate should scale up no more than given number of Pods per minute',
      { behavior: { scaleUp: policy('Pods', 1) } },
      280,
      '2 in minute 1, 3 in minute 2',
    ],
    [
      'with scale limited by number of Pods rate should scale down no more than given number of Pods per minute',
      { replicas: 3, behavior: { scaleDown: policy('Pods', 1) } },
      50,
      '2 in minute 1, 1 in minute 2',
    ],
    [
      'with scale limited by percentage should scale up no more than given percentage of current Pods per minute',
      { replicas: 2, behavior: { scaleUp: policy('Percent', 50) } },
      800,
      '3 in minute 1, 5 in minute 2',
    ],
    [
      'with scale limited by percentage should scale down no more than given percentage of current Pods per minute',
      { replicas: 7, maxReplicas: 10, behavior: { scaleDown: policy('Percent', 25) } },
      50,
      '5 in minute 1, 3 in minute 2, 2 in minute 3',
    ],
    ['with large configurable tolerance should not scale', { behavior: { scaleUp: { tolerance: '10' } } }, 400, ''],
  ])('%s', async (_name, setting, load, sizes) => {
    expect(await play(setting, [load, 3])).toBe(sizes);
  });
});
