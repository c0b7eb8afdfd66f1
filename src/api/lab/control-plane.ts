import { defineResource, scaleSubresource } from '../core/define.ts';
import { invalid } from '../field-error.ts';
import type { KubernetesObject } from '../meta.ts';
import { column, nameColumn } from '../printers/columns.ts';
import { addSchema, schemaFromOpenApi } from '../schema/index.ts';
import { controlPlaneCounts, controlPlaneName } from './node-names.ts';
import { labStrategy } from './strategy.ts';

/** How many control planes the lab has. */
export interface ControlPlane extends KubernetesObject {
  readonly spec: { readonly replicas?: number };
  /** The change is complete when replicas and readyReplicas are as in the spec. */
  readonly status: {
    readonly replicas: number;
    readonly readyReplicas: number;
    readonly quorum: number;
    readonly hasQuorum: boolean;
    readonly message?: string;
  };
}

const count = { type: 'integer', format: 'int32' } as const;
const schema = addSchema(
  schemaFromOpenApi(
    'dev.drydock.lab.v1alpha1.ControlPlane',
    { group: 'lab.drydock.dev', version: 'v1alpha1', kind: 'ControlPlane' },
    {
      description: `ControlPlane says how many control planes the lab has. Each has a member of etcd, an API server, a scheduler and a controller manager. There is one object, called ${controlPlaneName}. Change it with: kubectl scale controlplane lab --replicas=3. Pods run on meanwhile.`,
      type: 'object',
      properties: {
        spec: {
          description: 'The wanted number.',
          type: 'object',
          properties: {
            replicas: { ...count, description: '1, 3 or 5. It can only be changed while etcd has a quorum.' },
          },
        },
        status: {
          description: 'What there is now.',
          type: 'object',
          properties: {
            replicas: { ...count, description: 'How many control planes there are.' },
            readyReplicas: { ...count, description: 'How many of them serve requests and can write.' },
            quorum: { ...count, description: 'How many members must agree to a write: more than half.' },
            hasQuorum: { type: 'boolean', description: 'True if etcd has a leader that reaches that many.' },
            message: { type: 'string', description: 'Why the last change of the number has failed.' },
          },
        },
      },
    },
  ),
);

/** The number of control planes. */
export const controlPlanes = defineResource<ControlPlane>({
  group: 'lab.drydock.dev',
  version: 'v1alpha1',
  resource: 'controlplanes',
  kind: 'ControlPlane',
  namespaced: false,
  schema: schema.name,
  verbs: ['get', 'list', 'patch', 'update', 'watch'],
  computed: true,
  subresources: [scaleSubresource],
  columns: [
    nameColumn,
    column(
      'Ready',
      'string',
      'Control planes that can write, of those that are wanted.',
      ({ spec, status }) => `${status.readyReplicas}/${spec.replicas}`,
    ),
    column('Quorum', 'integer', 'How many members must agree to a write.', ({ status }) => status.quorum),
    column('Has Quorum', 'boolean', 'Whether that many are in touch.', ({ status }) => status.hasQuorum),
  ],
  strategy: labStrategy<ControlPlane>({
    name: () => [],
    validateSpec: ({ spec: { replicas = 0 } }) =>
      controlPlaneCounts.includes(replicas)
        ? []
        : [invalid('spec.replicas', replicas, 'must be 1, 3 or 5: an even number survives no more failures')],
    canChange: true,
  }),
});
