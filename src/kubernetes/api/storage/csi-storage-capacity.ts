import { nodeSelectorWarnings } from '../core/node-label-warnings.ts';
import { defineResource } from '../define-resource.ts';
import {
  must,
  notNegativeText,
  optional,
  validateDnsSubdomain,
  validateFields,
  validateImmutable,
} from '../field-checks.ts';
import type { FieldError } from '../field-error.ts';
import { nameIsDnsSubdomain, validateObjectMeta, validateObjectMetaUpdate } from '../object-meta-validation.ts';
import { isNegativeQuantity } from '../quantity.ts';
import { validateLabelSelector } from '../selectors/validation.ts';
import type { CSIStorageCapacity } from '../types.ts';

/** Kubernetes: pkg/registry/storage/csistoragecapacity. */
export const csiStorageCapacities = defineResource<CSIStorageCapacity>({
  group: 'storage.k8s.io',
  resource: 'csistoragecapacities',
  kind: 'CSIStorageCapacity',
  namespaced: true,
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
function validateCapacity(capacity: CSIStorageCapacity): FieldError[] {
  const errors = validateObjectMeta(capacity.metadata, true, nameIsDnsSubdomain);
  validateFields(capacity, '', errors, {
    nodeTopology: optional(validateLabelSelector),
    storageClassName: validateDnsSubdomain,
    capacity: must((text) => !isNegativeQuantity(text), notNegativeText),
  });
  return errors;
}
