import { isExtendedResource } from '../core/resource-names.ts';
import { defineResource } from '../define-resource.ts';
import { atMostItems, must, validateFields } from '../field-checks.ts';
import type { FieldError } from '../field-error.ts';
import { nameIsDnsSubdomain, validateObjectMeta, validateObjectMetaUpdate } from '../object-meta-validation.ts';
import { ageColumn, nameColumn } from '../printers/columns.ts';
import { sameValue } from '../same-value.ts';
import { countsSpecChanges, withSpec } from '../strategy-parts.ts';
import type { DeviceClass, DeviceClassSpec } from '../types.ts';
import {
  configCountMax,
  validateDeviceConfiguration,
  validateDeviceSelectors,
} from './device-configuration-validation.ts';

/** Kubernetes: pkg/registry/resource/deviceclass. */
export const deviceClasses = defineResource<DeviceClass>({
  group: 'resource.k8s.io',
  resource: 'deviceclasses',
  kind: 'DeviceClass',
  namespaced: false,
  columns: [nameColumn, ageColumn],
  strategy: {
    defaults: withSpec,
    ...countsSpecChanges,
    validateCreate(deviceClass) {
      const errors = validateObjectMeta(deviceClass.metadata, false, nameIsDnsSubdomain);
      validateSpec(deviceClass.spec, undefined, errors);
      return errors;
    },
    validateUpdate(next, old) {
      const errors = validateObjectMeta(next.metadata, false, nameIsDnsSubdomain);
      for (const error of validateObjectMetaUpdate(next.metadata, old.metadata)) errors.push(error);
      validateSpec(next.spec, old.spec, errors);
      return errors;
    },
  },
});

/** Kubernetes: resource validation, validateDeviceClassSpec. */
function validateSpec(spec: DeviceClassSpec, old: DeviceClassSpec | undefined, errors: FieldError[]): void {
  const isStored = old !== undefined && sameValue(spec.config, old.config);
  validateFields(spec, 'spec', errors, {
    selectors: validateDeviceSelectors,
    config: atMostItems(configCountMax, (config, path) => validateDeviceConfiguration(config, path, errors, isStored)),
    extendedResourceName: must(isExtendedResource, 'must be a valid extended resource name'),
  });
}
