import { validateDriverName } from '../core/persistent-volume-source-validation.ts';
import { defineResource } from '../define-resource.ts';
import {
  allOf,
  distinct,
  each,
  fields,
  must,
  needed,
  validateFields,
  validateImmutable,
  validateNonNegative,
  validateQualifiedName,
} from '../field-checks.ts';
import type { FieldError } from '../field-error.ts';
import { nameIsDnsSubdomain, validateObjectMeta } from '../object-meta-validation.ts';
import { ageColumn, column, nameColumn } from '../printers/columns.ts';
import type { CSINode, CSINodeDriver } from '../types.ts';

const nodeIdLengthMax = 256;

/** Kubernetes: pkg/registry/storage/csinode. */
export const csiNodes = defineResource<CSINode>({
  group: 'storage.k8s.io',
  resource: 'csinodes',
  kind: 'CSINode',
  namespaced: false,
  columns: [
    nameColumn,
    column('Drivers', 'integer', 'How many drivers run on the node.', ({ spec }) => (spec.drivers ?? []).length),
    ageColumn,
  ],
  strategy: {
    defaults: (node) => (node.spec?.drivers ? node : { ...node, spec: { ...node.spec, drivers: [] } }),
    validateCreate: validateCsiNode,
    validateUpdate(next, old) {
      const errors = validateCsiNode(next);
      for (const before of old.spec.drivers) {
        for (const driver of next.spec.drivers) {
          if (driver.name === before.name)
            validateImmutable(withoutAllocatable(driver), withoutAllocatable(before), 'spec.drivers', errors);
        }
      }
      return errors;
    },
    allowUnconditionalUpdate: false,
  },
});

function withoutAllocatable({ allocatable: _allocatable, ...driver }: CSINodeDriver): CSINodeDriver {
  return driver;
}

/** Kubernetes: storage validation, ValidateCSINode. */
function validateCsiNode({ metadata, spec }: CSINode): FieldError[] {
  const errors = validateObjectMeta(metadata, false, nameIsDnsSubdomain);
  const validateNewName = fields<CSINodeDriver>({ name: distinct() });
  validateFields(spec, 'spec', errors, { drivers: each(allOf(validateDriver, validateNewName, validateTopologyKeys)) });
  return errors;
}

const validateDriver = fields<CSINodeDriver>({
  name: validateDriverName,
  nodeID: needed(must((id) => id.length <= nodeIdLengthMax, `must be ${nodeIdLengthMax} characters or less`)),
  allocatable: fields({ count: validateNonNegative }),
});

/** As upstream, the errors have the path of the driver. */
function validateTopologyKeys({ topologyKeys = [] }: CSINodeDriver, path: string, errors: FieldError[]): void {
  const validateKey = allOf<string>(needed(), distinct(), validateQualifiedName);
  for (const key of topologyKeys) validateKey(key, path, errors);
}
