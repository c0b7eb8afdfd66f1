import { computedStrategy, defineResource } from '../core/define.ts';
import type { ColumnDefinition } from '../definition.ts';
import type { KubernetesObject } from '../meta.ts';
import { column, nameColumn } from '../printers/columns.ts';
import { addQuantities, formatQuantity, parseQuantity } from '../quantity.ts';
import { addSchema, schemaFromOpenApi } from '../schema/index.ts';

/** Quantities by the name of the resource: cpu and memory. */
export type ResourceUsage = Readonly<Record<string, string>>;

interface Measured extends KubernetesObject {
  /** CPU is the average of the `window` that ends at this time. */
  readonly timestamp: string;
  readonly window: string;
}

export interface NodeMetrics extends Measured {
  readonly usage: ResourceUsage;
}

export interface PodMetrics extends Measured {
  readonly containers: readonly { readonly name: string; readonly usage: ResourceUsage }[];
}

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
    containers: {
      type: 'array',
      description: 'The running containers.',
      items: { type: 'object', properties: { name: { type: 'string' }, usage } },
    },
  }),
  columns: columnsFor(podUsage),
  strategy: computedStrategy(),
});

/** Adds up cpu and memory. */
export function totalUsage(usages: readonly ResourceUsage[]): ResourceUsage {
  const total = (name: string) =>
    formatQuantity(usages.map((each) => parseQuantity(each[name] ?? '0')).reduce(addQuantities, parseQuantity('0')));
  return { cpu: total('cpu'), memory: total('memory') };
}

/** What all containers of a pod use together. */
export function podUsage({ containers }: PodMetrics): ResourceUsage {
  return totalUsage(containers.map((container) => container.usage));
}

function schemaFor(kind: string, description: string, properties: Readonly<Record<string, object>>): string {
  return addSchema(
    schemaFromOpenApi(
      `io.k8s.metrics.pkg.apis.metrics.v1beta1.${kind}`,
      { ...api, kind },
      {
        description,
        type: 'object',
        properties: {
          timestamp: { type: 'string', format: 'date-time', description: 'The end of the window.' },
          window: { type: 'string', description: 'The length of the time over which CPU is averaged.' },
          ...properties,
        },
      },
    ),
  ).name;
}

function columnsFor<T extends Measured>(usageOf: (object: T) => ResourceUsage): readonly ColumnDefinition<T>[] {
  return [
    nameColumn,
    ...['cpu', 'memory'].map((name) => column<T>(name, 'string', '', (object) => usageOf(object)[name] ?? '0')),
    column('Window', 'string', '', ({ window }) => window),
  ];
}
