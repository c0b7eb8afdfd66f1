import { computedStrategy, defineResource } from '../define-resource.ts';
import type { ColumnDefinition } from '../resource-definition.ts';
import { column, nameColumn } from '../printers/columns.ts';
import { addSchema } from '../schema/index.ts';
import { listOf, objectOf, plainObject, text, time } from '../schema/open-api-parts.ts';
import { type Measured, type NodeMetrics, type PodMetrics, podUsage, type ResourceUsage } from './usage.ts';

const api = { group: 'metrics.k8s.io', version: 'v1beta1' } as const;
const common = { ...api, verbs: ['get', 'list'], computed: true } as const;
const usage = {
  type: 'object',
  description: 'cpu: how many processors were busy on average. memory: the bytes in use.',
  additionalProperties: { type: 'string' },
} as const;

/** What nodes use. Kubernetes: metrics-server, pkg/api. */
export const nodeMetrics = defineResource<NodeMetrics>({
  ...common,
  resource: 'nodes',
  kind: 'NodeMetrics',
  namespaced: false,
  storagePrefix: '/registry/metrics.k8s.io/nodes',
  schema: schemaFor('NodeMetrics', 'NodeMetrics says what the containers on a node use.', { usage }),
  columns: columnsFor(({ usage }) => usage),
  strategy: computedStrategy(),
});

/** What the containers of pods use. */
export const podMetrics = defineResource<PodMetrics>({
  ...common,
  resource: 'pods',
  kind: 'PodMetrics',
  namespaced: true,
  storagePrefix: '/registry/metrics.k8s.io/pods',
  schema: schemaFor('PodMetrics', 'PodMetrics says what the containers of a pod use.', {
    containers: listOf('The running containers.', plainObject({ name: text(), usage })),
  }),
  columns: columnsFor(podUsage),
  strategy: computedStrategy(),
});

function schemaFor(kind: string, description: string, properties: Readonly<Record<string, object>>): string {
  const openApi = objectOf(description, {
    timestamp: time('The end of the window.'),
    window: text('The length of the time over which CPU is averaged.'),
    ...properties,
  });
  return addSchema(`io.k8s.metrics.pkg.apis.metrics.v1beta1.${kind}`, { ...api, kind }, openApi);
}

function columnsFor<T extends Measured>(usageOf: (object: T) => ResourceUsage): readonly ColumnDefinition<T>[] {
  return [
    nameColumn,
    ...['cpu', 'memory'].map((name) => column<T>(name, 'string', '', (object) => usageOf(object)[name] ?? '0')),
    column('Window', 'string', '', ({ window }) => window),
  ];
}
