import { computedStrategy, defineResource } from '../core/define.ts';
import type { KubernetesObject } from '../meta.ts';
import { column, nameColumn } from '../printers/columns.ts';
import { addSchema, schemaFromOpenApi } from '../schema/index.ts';
import type { PolicyDecision } from './packet-parts.ts';

/** One end of a flow. Outside is the real machine, through a node port. */
export interface TrafficEnd {
  readonly kind: 'Pod' | 'Node' | 'Outside' | 'Unknown';
  readonly namespace?: string;
  readonly name?: string;
}

/** The connections from one client to one port of a pod, of a Service or of a node. */
export interface TrafficFlow extends KubernetesObject {
  readonly spec: {
    readonly source: TrafficEnd;
    /** The Service that the client asked for, and its port's name. */
    readonly service?: { readonly namespace: string; readonly name: string; readonly port?: string };
    /** Where the connections went. Absent if they reached no pod or node. */
    readonly destination?: TrafficEnd;
    /** The address that the client asked for. */
    readonly address: string;
    /** The port of the destination, or of the address if there is none. */
    readonly port: number;
  };
  readonly status: {
    readonly connections: number;
    readonly refused: number;
    readonly dropped: number;
    /** All attempts in the last full second. */
    readonly perSecond: number;
    readonly lastDropTime?: string;
    /** The NetworkPolicies that would drop such a connection now. */
    readonly deniedBy?: PolicyDecision;
  };
}

const text = { type: 'string' } as const;
const count = { type: 'integer', format: 'int64' } as const;
const end = {
  type: 'object',
  properties: {
    kind: { ...text, description: 'Pod, Node, Outside or Unknown. Outside is your machine, through a node port.' },
    namespace: text,
    name: text,
  },
} as const;
const schema = addSchema(
  schemaFromOpenApi(
    'dev.drydock.lab.v1alpha1.TrafficFlow',
    { group: 'lab.drydock.dev', version: 'v1alpha1', kind: 'TrafficFlow' },
    {
      description:
        "TrafficFlow counts connections in the cluster's network: from whom, to which Service, and to which pod. Counting begins when somebody first reads the flows. They are kept in memory.",
      type: 'object',
      properties: {
        spec: {
          description: 'Both ends of the connections.',
          type: 'object',
          properties: {
            source: { ...end, description: 'The client.' },
            service: {
              type: 'object',
              description: 'The Service that the client asked for.',
              properties: {
                namespace: text,
                name: text,
                port: { ...text, description: "Name of the Service's port." },
              },
            },
            destination: { ...end, description: 'Where the connections went.' },
            address: { ...text, description: 'The address that the client asked for.' },
            port: { ...count, description: 'The port of the destination.' },
          },
        },
        status: {
          description: 'What was counted.',
          type: 'object',
          properties: {
            connections: { ...count, description: 'Connections that were made.' },
            refused: { ...count, description: 'Connections that were refused, because nothing listens there.' },
            dropped: { ...count, description: 'Connections that got no answer.' },
            perSecond: { ...count, description: 'Connections in the last full second.' },
            lastDropTime: { ...text, format: 'date-time', description: 'When the last connection was dropped.' },
            deniedBy: {
              type: 'object',
              description: 'The NetworkPolicies that would drop such a connection now.',
              properties: { direction: text, namespace: text, policies: { type: 'array', items: text } },
            },
          },
        },
      },
    },
  ),
);

/** Who talks to whom in the cluster's network. */
export const trafficFlows = defineResource<TrafficFlow>({
  group: 'lab.drydock.dev',
  version: 'v1alpha1',
  resource: 'trafficflows',
  kind: 'TrafficFlow',
  namespaced: false,
  schema: schema.name,
  verbs: ['get', 'list', 'watch'],
  computed: true,
  columns: [
    nameColumn,
    column('From', 'string', 'The client.', ({ spec }) => endText(spec.source)),
    column('Service', 'string', 'The Service that the client asked for.', ({ spec: { service } }) =>
      service === undefined ? '<none>' : `${service.namespace}/${service.name}`,
    ),
    column(
      'To',
      'string',
      'Where the connections went.',
      ({ spec: { destination, address, port } }) =>
        `${destination === undefined ? address : endText(destination)}:${port}`,
    ),
    column('Connections', 'integer', 'Connections that were made.', ({ status }) => status.connections),
    column('Refused', 'integer', 'Connections that were refused.', ({ status }) => status.refused),
    column('Dropped', 'integer', 'Connections that got no answer.', ({ status }) => status.dropped),
    column('Per Second', 'integer', 'Connections in the last full second.', ({ status }) => status.perSecond),
  ],
  strategy: computedStrategy(),
});

function endText({ kind, namespace, name }: TrafficEnd): string {
  if (name === undefined) return kind.toLowerCase();
  return namespace === undefined ? name : `${namespace}/${name}`;
}
