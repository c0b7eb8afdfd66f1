import {
  needed,
  oneOf,
  optional,
  unlessEmpty,
  validateDnsLabel,
  validateDnsSubdomain,
  validateFields,
} from '../field-checks.ts';
import { type FieldError, forbidden, invalid, required } from '../field-error.ts';
import { isQuantity, parseQuantity, quantityValue } from '../quantity.ts';
import { validateLabelSelector } from '../selectors/validation.ts';
import type { PersistentVolumeClaimSpec, TypedLocalObjectReference } from '../types.ts';
import { withFields } from '../with-fields.ts';
import { accessModes } from './access-modes.ts';
import { validateResourceQuantity } from './pod-spec/resource-validation.ts';
import { defaultResources } from './pod-spec/resource-defaults.ts';
import { fractionWarnings } from './pod-spec/warnings.ts';

/** Fills in volumeMode Filesystem, makes quantities canonical. Kubernetes: SetDefaults_PersistentVolumeClaimSpec. */
export function defaultClaimSpec(spec: PersistentVolumeClaimSpec): PersistentVolumeClaimSpec {
  return withFields(spec, {
    volumeMode: spec.volumeMode ?? 'Filesystem',
    resources: spec.resources && defaultResources(spec.resources),
  });
}

/**
 * Checks the spec of a claim, also in the templates of StatefulSets.
 * Kubernetes: core validation, ValidatePersistentVolumeClaimSpec.
 */
export function validateClaimSpec(spec: PersistentVolumeClaimSpec, path: string, errors: FieldError[]): void {
  if (!spec.accessModes?.length) errors.push(required(`${path}.accessModes`, 'at least 1 access mode is required'));
  if (spec.selector) validateLabelSelector(spec.selector, `${path}.selector`, errors);
  validateAccessModes(spec.accessModes ?? [], `${path}.accessModes`, errors);
  validateStorage(spec.resources?.requests?.['storage'], `${path}.resources[storage]`, errors);
  validateFields(spec, path, errors, {
    storageClassName: unlessEmpty(validateDnsSubdomain),
    volumeMode: validateVolumeMode,
  });
  validateSources(spec, path, errors);
  validateFields(spec, path, errors, { volumeAttributesClassName: unlessEmpty(validateDnsSubdomain) });
}

function validateStorage(text: string | undefined, path: string, errors: FieldError[]): void {
  if (text === undefined) errors.push(required(path));
  else if (isQuantity(text) && parseQuantity(text).nanos <= 0n)
    errors.push(invalid(path, text, 'must be greater than zero'));
  else validateResourceQuantity('storage', text, path, errors);
}

/** Checks the access modes of a claim or a volume. */
export function validateAccessModes(modes: readonly string[], path: string, errors: FieldError[]): void {
  for (const mode of modes) oneOf(accessModes)(mode, path, errors);
  if (
    modes.includes('ReadWriteOncePod') &&
    modes.some((mode) => mode !== 'ReadWriteOncePod' && accessModes.includes(mode))
  )
    errors.push(forbidden(path, 'may not use ReadWriteOncePod with other access modes'));
}

export const validateVolumeMode = optional(oneOf(['Block', 'Filesystem']));

/** Upstream passes a path object as the value, which JSON shows as {}. */
const unexportedPath = Object.freeze({});

function validateSources(spec: PersistentVolumeClaimSpec, path: string, errors: FieldError[]): void {
  const { dataSource, dataSourceRef } = spec;
  if (dataSource) validateSource(dataSource, `${path}.dataSource`, errors);
  if (dataSourceRef) validateSource(dataSourceRef, `${path}.dataSourceRef`, errors);
  const namespace = dataSourceRef?.namespace;
  if (namespace) validateDnsLabel(namespace, `${path}.dataSourceRef.namespace`, errors);
  if (dataSource && namespace) {
    errors.push(invalid(path, unexportedPath, 'may not be specified when dataSourceRef.namespace is specified'));
  } else if (dataSource && dataSourceRef) {
    const isSame =
      dataSource.apiGroup === dataSourceRef.apiGroup &&
      dataSource.kind === dataSourceRef.kind &&
      dataSource.name === dataSourceRef.name;
    if (!isSame) errors.push(invalid(path, unexportedPath, 'must match dataSourceRef'));
  }
}

function validateSource(source: TypedLocalObjectReference, path: string, errors: FieldError[]): void {
  validateFields(source, path, errors, { name: needed(), kind: needed(), apiGroup: unlessEmpty(validateDnsSubdomain) });
  if (!source.apiGroup && source.kind !== 'PersistentVolumeClaim')
    errors.push(invalid(path, source.kind, "must be 'PersistentVolumeClaim' when referencing the default apiGroup"));
}

/** Warns about storage that is not a whole number of bytes. Kubernetes: GetWarningsForPersistentVolumeClaimSpec. */
export function claimSpecWarnings(spec: PersistentVolumeClaimSpec, path: string, warnings: string[]): void {
  for (const part of ['requests', 'limits'] as const) fractionWarnings(spec.resources, part, 'storage', path, warnings);
}

/** Checks the size of a volume. Returns true if it is valid. */
export function validateAmount(text: string, path: string, errors: FieldError[]): boolean {
  const isValid = isQuantity(text) && quantityValue(text) >= 0;
  if (!isValid)
    errors.push(invalid(path, isQuantity(text) ? quantityValue(text) : text, 'must be a valid resource quantity'));
  return isValid;
}
