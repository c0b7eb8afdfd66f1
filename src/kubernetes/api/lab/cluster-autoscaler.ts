import { parseDuration } from '../../../formats/index.ts';
import { between, must, present, validateFields } from '../field-checks.ts';
import type { FieldError } from '../field-error.ts';
import type { KubernetesObject } from '../meta.ts';
import type { NameRule } from '../object-meta-validation.ts';
import { ageColumn, column, nameColumn } from '../printers/columns.ts';
import { int32, objectOf, text } from '../schema/open-api-parts.ts';
import { defineLabResource, labStrategy } from './define-lab-resource.ts';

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

const schema = objectOf(
  'ClusterAutoscaler switches on the autoscaler for nodes. It adds Machines for Pending pods that would fit on a new node, and removes its own Machines when they are not needed, or when this object is deleted. There is at most one object, called cluster. The ConfigMap kube-system/cluster-autoscaler-status says what it does.',
  {
    spec: objectOf('How many nodes it may add, and how soon it removes them.', {
      minSize: int32('It keeps at least so many nodes of its own. Default: 0.'),
      maxSize: int32(`It adds at most so many nodes, from 0 to ${sizeMax}. Required.`),
      scaleDownUnneededTime: text(
        'How long a node must be unneeded before it is removed, for example 2m. Default: 10m.',
      ),
      scaleDownDelayAfterAdd: text('After a node was added, no node is removed for so long. Default: 10m.'),
    }),
  },
);

/** The switch and the settings of the cluster autoscaler. */
export const clusterAutoscalers = defineLabResource<ClusterAutoscaler>({
  resource: 'clusterautoscalers',
  kind: 'ClusterAutoscaler',
  openApi: schema,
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
  const validateDuration = must(
    (duration: string) => parseDuration(duration) >= 0,
    'must be a duration such as 30s or 10m',
  );
  validateFields(spec, 'spec', errors, { maxSize: present(between(0, sizeMax), 'say how many nodes may be added') });
  const validateMinSize = between(0, spec.maxSize ?? 0, 'must be between 0 and maxSize, inclusive');
  // Only a valid maxSize is a limit for minSize.
  if (errors.length === 0) validateMinSize(spec.minSize, 'spec.minSize', errors);
  validateFields(spec, 'spec', errors, {
    scaleDownUnneededTime: validateDuration,
    scaleDownDelayAfterAdd: validateDuration,
  });
  return errors;
}
