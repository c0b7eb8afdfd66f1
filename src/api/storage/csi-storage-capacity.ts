import { defineResource } from '../core/define.ts';
import { nodeSelectorWarnings } from '../core/node-label-warnings.ts';
import {
  nameIsDnsSubdomain,
  validateImmutable,
  validateLabelSelector,
  validateObjectMeta,
  validateObjectMetaUpdate,
} from '../core/object-meta.ts';
import { notNegativeText, validateDnsSubdomain } from '../field-checks.ts';
import { invalid, type FieldError } from '../field-error.ts';
import { defaultColumns } from '../printers/columns.ts';
import { isQuantity, parseQuantity } from '../quantity.ts';
import type { CSIStorageCapacity } from '../types.ts';

/** Kubernetes: pkg/registry/storage/csistoragecapacity. */
export const csiStorageCapacities = defineResource<CSIStorageCapacity>({
  group: 'storage.k8s.io',
  resource: 'csistoragecapacities',
  kind: 'CSIStorageCapacity',
  namespaced: true,
  schema: 'io.k8s.api.storage.v1.CSIStorageCapacity',
  columns: defaultColumns,
  strategy: {
    validateCreate: validateCapacity,
    validateUpdate(next, old) {
      const errors = validateCapacity(next);
      for (const error of validateObjectMetaUpdate(next.metadata, old.metadata)) errors.push(error);
      validateImmutable(next.nodeTopology, old.nodeTopology, 'nodeTopology', errors);
      validateImmutable(next.storageClassName, old.storageClassName, 'storageClassName', errors, '');
      return errors;
    },
    warnings({ nodeTopology }) {
      const warnings: string[] = [];
      if (nodeTopology) nodeSelectorWarnings(nodeTopology, 'nodeTopology', warnings);
      return warnings;
    },
    allowUnconditionalUpdate: false,
  },
});

/** Kubernetes: storage validation, ValidateCSIStorageCapacity. */
function validateCapacity({
  metadata,
  nodeTopology,
  storageClassName = '',
  capacity,
}: CSIStorageCapacity): FieldError[] {
  const errors = validateObjectMeta(metadata, true, nameIsDnsSubdomain);
  if (nodeTopology) validateLabelSelector(nodeTopology, 'nodeTopology', errors);
  validateDnsSubdomain(storageClassName, 'storageClassName', errors);
  if (capacity !== undefined && isQuantity(capacity) && parseQuantity(capacity).nanos < 0n)
    errors.push(invalid('capacity', capacity, notNegativeText));
  return errors;
}
