import { base64Length, utf8Length } from '../../../base/index.ts';
import { defineResource } from '../define-resource.ts';
import { validateConfigMapKey } from '../field-checks.ts';
import { type FieldError, forbidden, invalid, tooLong } from '../field-error.ts';
import { nameIsDnsSubdomain, validateObjectMeta, validateObjectMetaUpdate } from '../object-meta-validation.ts';
import { ageColumn, column, nameColumn } from '../printers/columns.ts';
import { sameValue } from '../same-value.ts';
import type { ConfigMap, Secret } from '../types.ts';

/** The largest total size of all values in a ConfigMap or Secret, in bytes. Kubernetes: MaxSecretSize. */
export const dataBytesMax = 1024 * 1024;

/** Kubernetes: pkg/registry/core/configmap. */
export const configMaps = defineResource<ConfigMap>({
  group: '',
  resource: 'configmaps',
  kind: 'ConfigMap',
  namespaced: true,
  shortNames: ['cm'],
  columns: [
    nameColumn,
    column(
      'Data',
      'string',
      'How many entries there are.',
      (map) => Object.keys(map.data ?? {}).length + Object.keys(map.binaryData ?? {}).length,
    ),
    ageColumn,
  ],
  strategy: {
    validateCreate,
    validateUpdate(next, old) {
      const errors = validateObjectMetaUpdate(next.metadata, old.metadata);
      validateImmutableData(next, old, ['data', 'binaryData'], errors);
      for (const error of validateCreate(next)) errors.push(error);
      return errors;
    },
  },
});

/** Kubernetes: core validation, ValidateConfigMap. */
function validateCreate(map: ConfigMap): FieldError[] {
  const errors = validateObjectMeta(map.metadata, true, nameIsDnsSubdomain);
  let bytes = 0;
  for (const [key, value] of Object.entries(map.data ?? {})) {
    validateConfigMapKey(key, `data[${key}]`, errors);
    if (map.binaryData !== undefined && Object.hasOwn(map.binaryData, key)) {
      errors.push(invalid(`data[${key}]`, key, 'duplicate of key present in binaryData'));
    }
    bytes += utf8Length(value);
  }
  for (const [key, value] of Object.entries(map.binaryData ?? {})) {
    validateConfigMapKey(key, `binaryData[${key}]`, errors);
    bytes += base64Length(value);
  }
  if (bytes > dataBytesMax) errors.push(tooLong('[]', dataBytesMax));
  return errors;
}

/** A ConfigMap or Secret with `immutable` keeps it, and keeps its data. */
export function validateImmutableData<T extends ConfigMap | Secret>(
  next: T,
  old: T,
  names: readonly (keyof T & string)[],
  errors: FieldError[],
): void {
  if (old.immutable !== true) return;
  for (const name of ['immutable' as const, ...names])
    if (!sameValue(next[name], old[name])) errors.push(forbidden(name, 'field is immutable when `immutable` is set'));
}
