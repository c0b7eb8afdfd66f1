import { defineResource } from '../core/define.ts';
import type { NameRule } from '../core/object-meta.ts';
import { parseDuration } from '../duration.ts';
import { type FieldError, invalid, required } from '../field-error.ts';
import type { KubernetesObject } from '../meta.ts';
import { ageColumn, column, nameColumn } from '../printers/columns.ts';
import { addSchema, schemaFromOpenApi } from '../schema/index.ts';
import { labStrategy } from './strategy.ts';

const sizeMax = 100;

/** While it exists, the lab adds nodes for pods that have no room, and removes them when they are not needed. */
export interface ClusterAutoscaler extends KubernetesObject {
  readonly spec: {
    readonly minSize?: number;
    readonly maxSize?: number;
    readonly scaleDownUnneededTime?: string;
    readonly scaleDownDelayAfterAdd?: string;
  };
}

const nameIsCluster: NameRule = (name) => (name === 'cluster' ? [] : ["must be 'cluster': there is one autoscaler"]);

const count = { type: 'integer', format: 'int32' } as const;
const schema = addSchema(
  schemaFromOpenApi(
    'dev.drydock.lab.v1alpha1.ClusterAutoscaler',
    { group: 'lab.drydock.dev', version: 'v1alpha1', kind: 'ClusterAutoscaler' },
    {
      description:
        'ClusterAutoscaler switches on the autoscaler for nodes. It adds Machines for Pending pods that would fit on a new node, and removes its own Machines when they are not needed, or when this object is deleted. There is at most one object, called cluster. The ConfigMap kube-system/cluster-autoscaler-status says what it does.',
      type: 'object',
      properties: {
        spec: {
          description: 'How many nodes it may add, and how soon it removes them.',
          type: 'object',
          properties: {
            minSize: { ...count, description: 'It keeps at least so many nodes of its own. Default: 0.' },
            maxSize: { ...count, description: `It adds at most so many nodes, from 0 to ${sizeMax}. Required.` },
            scaleDownUnneededTime: {
              type: 'string',
              description: 'How long a node must be unneeded before it is removed, for example 2m. Default: 10m.',
            },
            scaleDownDelayAfterAdd: {
              type: 'string',
              description: 'After a node was added, no node is removed for so long. Default: 10m.',
            },
          },
        },
      },
    },
  ),
);

/** The switch and the settings of the cluster autoscaler. */
export const clusterAutoscalers = defineResource<ClusterAutoscaler>({
  group: 'lab.drydock.dev',
  version: 'v1alpha1',
  resource: 'clusterautoscalers',
  kind: 'ClusterAutoscaler',
  namespaced: false,
  schema: schema.name,
  columns: [
    nameColumn,
    column('Min', 'integer', 'It keeps at least so many nodes of its own.', ({ spec }) => spec.minSize ?? 0),
    column('Max', 'integer', 'It adds at most so many nodes.', ({ spec }) => spec.maxSize ?? 0),
    ageColumn,
  ],
  strategy: labStrategy<ClusterAutoscaler>({ name: nameIsCluster, validateSpec, canChange: true }),
});

function validateSpec({ spec }: ClusterAutoscaler): readonly FieldError[] {
  const errors: FieldError[] = [];
  const { minSize = 0, maxSize } = spec;
  if (maxSize === undefined) errors.push(required('spec.maxSize', 'say how many nodes may be added'));
  else if (maxSize < 0 || maxSize > sizeMax)
    errors.push(invalid('spec.maxSize', maxSize, `must be between 0 and ${sizeMax}, inclusive`));
  else if (minSize < 0 || minSize > maxSize)
    errors.push(invalid('spec.minSize', minSize, 'must be between 0 and maxSize, inclusive'));
  for (const field of ['scaleDownUnneededTime', 'scaleDownDelayAfterAdd'] as const)
    if (!(parseDuration(spec[field] ?? '0') >= 0))
      errors.push(invalid(`spec.${field}`, spec[field], 'must be a duration such as 30s or 10m'));
  return errors;
}
