import { defineResource } from '../define-resource.ts';
import { type FieldError, forbidden } from '../field-error.ts';
import { nameIsDnsSubdomain, validateObjectMeta, validateObjectMetaUpdate } from '../object-meta-validation.ts';
import { ageColumn, column, nameColumn } from '../printers/columns.ts';
import { sameValue } from '../same-value.ts';
import type { VolumeAttributesClass } from '../types.ts';
import { validateParameters, validateProvisioner } from './provisioner-validation.ts';

/** Kubernetes: pkg/registry/storage/volumeattributesclass. */
export const volumeAttributesClasses = defineResource<VolumeAttributesClass>({
  group: 'storage.k8s.io',
  resource: 'volumeattributesclasses',
  kind: 'VolumeAttributesClass',
  namespaced: false,
  shortNames: ['vac'],
  columns: [
    nameColumn,
    column('DriverName', 'string', 'Driver for these parameters.', ({ driverName }) => driverName ?? ''),
    ageColumn,
  ],
  strategy: {
    validateCreate: validateAttributesClass,
    validateUpdate(next, old) {
      const errors = validateObjectMetaUpdate(next.metadata, old.metadata);
      if (next.driverName !== old.driverName)
        errors.push(forbidden('driverName', 'updates to driverName are forbidden.'));
      if (!sameValue(next.parameters, old.parameters))
        errors.push(forbidden('parameters', 'updates to parameters are forbidden.'));
      for (const error of validateAttributesClass(next)) errors.push(error);
      return errors;
    },
  },
});

/** Kubernetes: storage validation, ValidateVolumeAttributesClass. */
function validateAttributesClass({ metadata, driverName, parameters }: VolumeAttributesClass): FieldError[] {
  const errors = validateObjectMeta(metadata, false, nameIsDnsSubdomain);
  validateProvisioner(driverName, 'driverName', errors);
  validateParameters(parameters ?? {}, 'parameters', errors, false);
  return errors;
}
