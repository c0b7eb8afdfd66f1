import {
  needed,
  oneOf,
  optional,
  unlessEmpty,
  validateDnsLabel,
  validateDnsSubdomain,
  validateFields,
} from '../field-checks.ts';
import { forbidden, invalid, notSupported, required, type FieldError } from '../field-error.ts';
import { isQuantity, parseQuantity } from '../quantity.ts';
import type { PersistentVolumeClaimSpec } from '../types.ts';
import { validateLabelSelector } from './object-meta.ts';
import { validateResourceQuantity } from './pod-spec/requirements.ts';
import { defaultResources } from './pod-spec/resource-defaults.ts';
import { withFields } from './strategy-parts.ts';

const accessModes = ['ReadOnlyMany', 'ReadWriteMany', 'ReadWriteOnce', 'ReadWriteOncePod'];
const volumeModes = ['Block', 'Filesystem'];

/** Fills in volumeMode Filesystem, makes quantities canonical. Kubernetes: SetDefaults_PersistentVolumeClaimSpec. */
export function defaultClaimSpec(spec: PersistentVolumeClaimSpec): PersistentVolumeClaimSpec {
  return withFields(spec, {
    volumeMode: spec.volumeMode ?? 'Filesystem',
    resources: spec.resources && defaultResources(spec.resources),
  });
}

/**
 * Checks the spec of a claim, also in the templates of StatefulSets and ephemeral volumes.
 * Kubernetes: core validation, ValidatePersistentVolumeClaimSpec.
 */
export function validateClaimSpec(spec: PersistentVolumeClaimSpec, path: string, errors: FieldError[]): void {
  const modes = spec.accessModes ?? [];
  if (modes.length === 0) errors.push(required(`${path}.accessModes`, 'at least 1 access mode is required'));
  if (spec.selector) validateLabelSelector(spec.selector, `${path}.selector`, errors);
  for (const mode of modes)
    if (!accessModes.includes(mode)) errors.push(notSupported(`${path}.accessModes`, mode, accessModes));
  if (
    modes.includes('ReadWriteOncePod') &&
    modes.some((mode) => mode !== 'ReadWriteOncePod' && accessModes.includes(mode))
  ) {
    errors.push(forbidden(`${path}.accessModes`, 'may not use ReadWriteOncePod with other access modes'));
  }
  validateStorage(spec.resources?.requests?.['storage'], `${path}.resources[storage]`, errors);
  validateFields(spec, path, errors, {
    storageClassName: unlessEmpty(validateDnsSubdomain),
    volumeMode: optional(oneOf(volumeModes)),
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

interface Source {
  readonly apiGroup?: string;
  readonly kind: string;
  readonly name: string;
}

function validateSource(source: Source, path: string, errors: FieldError[]): void {
  validateFields(source, path, errors, { name: needed(), kind: needed() });
  if (!source.apiGroup && source.kind !== 'PersistentVolumeClaim')
    errors.push(invalid(path, source.kind, "must be 'PersistentVolumeClaim' when referencing the default apiGroup"));
  if (source.apiGroup) validateDnsSubdomain(source.apiGroup, `${path}.apiGroup`, errors);
}

/** Warns about storage that is not a whole number of bytes. Kubernetes: GetWarningsForPersistentVolumeClaimSpec. */
export function claimSpecWarnings(spec: PersistentVolumeClaimSpec, path: string, warnings: string[]): void {
  for (const part of ['requests', 'limits'] as const) {
    const text = spec.resources?.[part]?.['storage'];
    if (text === undefined || !isQuantity(text) || parseQuantity(text).nanos % 1_000_000_000n === 0n) continue;
    warnings.push(
      `${path}.resources.${part}[storage]: fractional byte value ${JSON.stringify(text)} is invalid, must be an integer`,
    );
  }
}
