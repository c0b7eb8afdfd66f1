import { deprecatedNodeLabels } from '../core/node-label-warnings.ts';
import { defineResource } from '../define-resource.ts';
import {
  allOf,
  distinct,
  each,
  needed,
  oneOf,
  optional,
  present,
  unlessEmpty,
  validateFields,
  validateImmutableFields,
  validateQualifiedName,
} from '../field-checks.ts';
import { duplicate, type FieldError } from '../field-error.ts';
import { nameIsDnsSubdomain, validateObjectMeta, validateObjectMetaUpdate } from '../object-meta-validation.ts';
import { ageColumn, column, nameColumn } from '../printers/columns.ts';
import { sameValue } from '../same-value.ts';
import type { StorageClass, TopologySelectorTerm } from '../types.ts';
import { withFields } from '../with-fields.ts';
import { validateParameters, validateProvisioner } from './provisioner-validation.ts';
import { saysDefaultClass } from './volume-binding.ts';

/** Kubernetes: pkg/registry/storage/storageclass. */
export const storageClasses = defineResource<StorageClass>({
  group: 'storage.k8s.io',
  resource: 'storageclasses',
  kind: 'StorageClass',
  namespaced: false,
  shortNames: ['sc'],
  columns: [
    {
      ...nameColumn,
      cell: ({ metadata }) => `${metadata.name}${saysDefaultClass(metadata.annotations) ? ' (default)' : ''}`,
    },
    column(
      'Provisioner',
      'string',
      'Provisioner that creates volumes of this class.',
      ({ provisioner }) => provisioner ?? '',
    ),
    column(
      'ReclaimPolicy',
      'string',
      'What happens to a volume when its claim is deleted.',
      ({ reclaimPolicy }) => reclaimPolicy ?? 'Delete',
    ),
    column(
      'VolumeBindingMode',
      'string',
      'Whether volumes are created at once or when a pod needs them.',
      ({ volumeBindingMode }) => volumeBindingMode ?? 'Immediate',
    ),
    column(
      'AllowVolumeExpansion',
      'string',
      'Whether claims may grow.',
      ({ allowVolumeExpansion }) => allowVolumeExpansion === true,
    ),
    ageColumn,
  ],
  strategy: {
    defaults: (storageClass) =>
      withFields(storageClass, {
        reclaimPolicy: storageClass.reclaimPolicy ?? 'Delete',
        volumeBindingMode: storageClass.volumeBindingMode ?? 'Immediate',
      }),
    validateCreate: validateStorageClass,
    validateUpdate(next, old) {
      const errors = validateStorageClass(next);
      for (const error of validateObjectMetaUpdate(next.metadata, old.metadata)) errors.push(error);
      validateImmutableFields(next, old, '', errors, [
        'parameters',
        'provisioner',
        'reclaimPolicy',
        'volumeBindingMode',
      ]);
      return errors;
    },
    warnings(storageClass) {
      const warnings: string[] = [];
      storageClass.allowedTopologies?.forEach((term, index) =>
        term.matchLabelExpressions?.forEach(({ key }, at) => {
          const text = deprecatedNodeLabels.get(key);
          if (text !== undefined)
            warnings.push(`allowedTopologies[${index}].matchLabelExpressions[${at}].key: ${text}`);
        }),
      );
      return warnings;
    },
  },
});

/** Kubernetes: storage validation, ValidateStorageClass. */
function validateStorageClass(storageClass: StorageClass): FieldError[] {
  const errors = validateObjectMeta(storageClass.metadata, false, nameIsDnsSubdomain);
  validateFields(storageClass, '', errors, {
    provisioner: validateProvisioner,
    parameters: optional(validateParameters),
    reclaimPolicy: unlessEmpty(oneOf(['Delete', 'Retain'])),
    volumeBindingMode: present(oneOf(['Immediate', 'WaitForFirstConsumer'])),
  });
  validateTopologies(storageClass.allowedTopologies ?? [], errors);
  return errors;
}

/** Kubernetes: storage validation, validateAllowedTopologies. */
function validateTopologies(terms: readonly TopologySelectorTerm[], errors: FieldError[]): void {
  // As in upstream, the list starts with one empty term for each term, so an empty term counts as a duplicate of each.
  const seen: Readonly<Record<string, readonly string[]>>[] = terms.map(() => ({}));
  terms.forEach((term, index) => {
    const values = validateTerm(term, `allowedTopologies[${index}]`, errors);
    for (const other of seen)
      if (sameValue(values, other)) errors.push(duplicate(`allowedTopologies[${index}].matchLabelExpressions`, ''));
    seen.push(values);
  });
}

/** Checks a term. Returns the values of each key. Kubernetes: core validation, ValidateTopologySelectorTerm. */
function validateTerm(
  term: TopologySelectorTerm,
  path: string,
  errors: FieldError[],
): Readonly<Record<string, readonly string[]>> {
  const valuesOf = new Map<string, readonly string[]>();
  const validateKey = allOf<string>(validateQualifiedName, distinct());
  term.matchLabelExpressions?.forEach(({ key = '', values = [] }, index) => {
    validateFields({ values, key }, `${path}.matchLabelExpressions[${index}]`, errors, {
      values: needed(each(distinct())),
      key: validateKey,
    });
    valuesOf.set(key, [...new Set(values)].sort());
  });
  return Object.fromEntries(valuesOf);
}
