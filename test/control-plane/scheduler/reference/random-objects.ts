import type { LabelSelector, Node, Pod } from '../../../../src/kubernetes/api/index.ts';
import type { Random } from '../../../../src/platform/index.ts';

const host = 'kubernetes.io/hostname';
const zone = 'topology.kubernetes.io/zone';
/** Pods are in these, and terms select them by their labels. */
export const namespaces = { default: { team: 'a' }, other: { team: 'b' } };

/** Makes nodes and pods from few values, so that their rules often meet. */
export function randomObjects(random: Random) {
  const pick = <const T>(...values: readonly T[]) => values[Math.floor(random.next() * values.length)] as T;
  const maybe = <T>(chance: number, make: () => T) => (random.next() < chance ? make() : undefined);
  const some = <T>(chance: number, make: () => T) => maybe(chance, () => Array.from({ length: pick(1, 1, 2) }, make));
  const nodeName = () => `n${pick(0, 1, 2, 3, 4, 5, 6, 7)}`;
  const effect = () => pick('NoSchedule', 'PreferNoSchedule', 'PreferNoSchedule', 'NoExecute');
  const topologyKey = () => pick(host, zone, zone, 'disk');
  const app = () => pick('a', 'a', 'b', 'c');
  const group = (): LabelSelector =>
    pick<LabelSelector>(
      { matchLabels: { app: app() } },
      { matchLabels: { app: app(), tier: 'web' } },
      { matchExpressions: [{ key: 'app', operator: pick('In', 'NotIn'), values: [app(), app()] }] },
      { matchExpressions: [{ key: 'tier', operator: pick('Exists', 'DoesNotExist') }] },
    );
  const labelSelector = () => maybe(0.95, () => maybe(0.95, group) ?? {});
  const nodeTerm = () =>
    pick(
      { matchExpressions: [{ key: zone, operator: pick('In', 'NotIn'), values: ['x', pick('y', 'z')] }] },
      { matchExpressions: [{ key: 'disk', operator: pick('Exists', 'DoesNotExist') }] },
      { matchExpressions: [{ key: 'disk', operator: 'Gt', values: ['1'] }] },
      { matchFields: [{ key: 'metadata.name', operator: pick('In', 'NotIn'), values: [nodeName()] }] },
    );
  const podTerm = () => ({
    topologyKey: topologyKey(),
    labelSelector: labelSelector(),
    namespaces: maybe(0.15, () => [pick('default', 'other')]),
    namespaceSelector: maybe(0.15, () => pick({}, { matchLabels: { team: pick('a', 'b') } })),
  });
  const weight = () => pick(1, 10, 35, 100);
  const podSide = () => ({
    requiredDuringSchedulingIgnoredDuringExecution: some(0.4, podTerm),
    preferredDuringSchedulingIgnoredDuringExecution: some(0.6, () => ({
      weight: weight(),
      podAffinityTerm: podTerm(),
    })),
  });
  const container = () => ({
    image: pick('small:1', 'large:1'),
    resources: {
      requests: {
        cpu: maybe(0.6, () => pick('0', '100m', '350m', '1')),
        memory: maybe(0.6, () => pick('64Mi', '500M', '1Gi')),
        'example.com/gpu': maybe(0.04, () => '1'),
      },
    },
  });
  const port = () => ({
    hostPort: pick(80, 81),
    protocol: pick('TCP', 'TCP', 'UDP'),
    hostIP: pick(undefined, '::1', '127.0.0.1'),
  });
  const constraint = () => ({
    maxSkew: pick(1, 1, 2),
    topologyKey: topologyKey(),
    whenUnsatisfiable: pick('DoNotSchedule', 'ScheduleAnyway'),
    labelSelector: labelSelector(),
    minDomains: maybe(0.2, () => pick(2, 4)),
    nodeAffinityPolicy: maybe(0.3, () => 'Ignore'),
    nodeTaintsPolicy: maybe(0.3, () => 'Honor'),
  });
  const node = (name: string) =>
    withoutUndefined<Node>({
      metadata: {
        name,
        labels: {
          [host]: maybe(0.95, () => maybe(0.95, () => name) ?? 'twin'),
          [zone]: maybe(0.9, () => pick('x', 'y', 'z')),
          disk: maybe(0.7, () => pick('1', '2')),
        },
      },
      spec: {
        unschedulable: maybe(0.07, () => true),
        taints: some(0.25, () => ({ key: pick('k', 'l'), value: pick('v', 'w'), effect: effect() })),
      },
      status: {
        allocatable: {
          cpu: pick('2', '4', '4', '8'),
          memory: maybe(0.97, () => pick('4Gi', '8Gi')),
          pods: pick('3', '110', '110'),
          'example.com/gpu': maybe(0.5, () => '1'),
        },
        images: maybe(0.4, () => [
          pick({ names: ['small:1'], sizeBytes: 9e7 }, { names: ['large:1'], sizeBytes: 9e8 }),
        ]),
      },
    });
  const pod = (name: string) =>
    withoutUndefined<Pod>({
      metadata: {
        name,
        namespace: pick('default', 'default', 'default', 'other'),
        labels: { app: app(), tier: maybe(0.5, () => 'web') },
        deletionTimestamp: maybe(0.1, () => '2026-01-01T00:00:00Z'),
      },
      spec: {
        containers: [{ ...container(), ports: some(0.2, port) }, ...(some(0.2, container) ?? [])],
        initContainers: some(0.15, container),
        nodeSelector: maybe(0.1, () => ({ disk: pick('1', '2') })),
        tolerations: some(0.3, () =>
          pick(
            { operator: 'Exists', effect: maybe(0.5, effect) },
            { key: 'k', operator: 'Exists' },
            { key: 'l', value: 'v' },
          ),
        ),
        topologySpreadConstraints: some(0.4, constraint),
        affinity: {
          nodeAffinity: {
            requiredDuringSchedulingIgnoredDuringExecution: maybe(0.15, () => ({
              nodeSelectorTerms: some(1, nodeTerm),
            })),
            preferredDuringSchedulingIgnoredDuringExecution: some(0.2, () => ({
              weight: weight(),
              preference: nodeTerm(),
            })),
          },
          podAffinity: maybe(0.2, podSide),
          podAntiAffinity: maybe(0.25, podSide),
        },
      },
    });
  return { pick, maybe, nodeName, node, pod, group };
}

const withoutUndefined = <T>(value: unknown): T => JSON.parse(JSON.stringify(value));
