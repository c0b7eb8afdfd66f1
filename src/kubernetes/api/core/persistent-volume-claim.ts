import { defineResource, statusSubresource } from '../define-resource.ts';
import { immutableFieldText, validateImmutable, validateQualifiedName } from '../field-checks.ts';
import { type FieldError, forbidden, invalid, notSupported, required } from '../field-error.ts';
import { qualifiedNameErrors } from '../names.ts';
import { nameIsDnsSubdomain, validateObjectMeta, validateObjectMetaUpdate } from '../object-meta-validation.ts';
import { ageColumn, column, nameColumn, wideColumn } from '../printers/columns.ts';
import { compareQuantities, isQuantity, parseQuantity } from '../quantity.ts';
import { sameValue } from '../same-value.ts';
import { withSpecOf, withStatusOf } from '../strategy-parts.ts';
import type {
  PersistentVolumeClaim,
  PersistentVolumeClaimSpec,
  PersistentVolumeClaimStatus,
  TypedLocalObjectReference,
} from '../types.ts';
import { withFields, withFieldsOf, withoutFields } from '../with-fields.ts';
import { accessModesText, storageClassAnnotation, storageClassOf } from './access-modes.ts';
import {
  claimSpecWarnings,
  defaultClaimSpec,
  validateAmount,
  validateClaimSpec,
} from './persistent-volume-claim-spec.ts';
import { validateResourceQuantity } from './pod-spec/resource-validation.ts';
import { defaultResourceList } from './pod-spec/resource-defaults.ts';
import { isNativeResource } from './resource-names.ts';
import { claimSpecDiff } from './volume-diff.ts';

const resizeStatuses = [
  'ControllerResizeInProgress',
  'ControllerResizeInfeasible',
  'NodeResizeInProgress',
  'NodeResizeInfeasible',
  'NodeResizePending',
];
const immutableText =
  'spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims';
const classPath = 'spec.volumeAttributesClassName';

/** Kubernetes: pkg/registry/core/persistentvolumeclaim. */
export const persistentVolumeClaims = defineResource<PersistentVolumeClaim>({
  group: '',
  resource: 'persistentvolumeclaims',
  kind: 'PersistentVolumeClaim',
  namespaced: true,
  shortNames: ['pvc'],
  subresources: [statusSubresource('PersistentVolumeClaim')],
  columns: [
    nameColumn,
    column('Status', 'string', 'Phase of the claim.', ({ metadata, status }) =>
      metadata.deletionTimestamp === undefined ? (status?.phase ?? '') : 'Terminating',
    ),
    column('Volume', 'string', 'Bound volume.', ({ spec }) => spec.volumeName ?? ''),
    column('Capacity', 'string', 'Size of the volume.', ({ spec, status }) =>
      spec.volumeName ? (status?.capacity?.['storage'] ?? '0') : '',
    ),
    column('Access Modes', 'string', 'In which ways the volume can be mounted.', ({ spec, status }) =>
      spec.volumeName ? accessModesText(status?.accessModes) : '',
    ),
    column('StorageClass', 'string', 'Requested storage class.', (claim) => storageClassOf(claim)),
    column(
      'VolumeAttributesClass',
      'string',
      'Requested volume attributes class.',
      ({ spec }) => spec.volumeAttributesClassName ?? '<unset>',
    ),
    ageColumn,
    wideColumn('VolumeMode', 'string', 'A file system or a bare device.', ({ spec }) => spec.volumeMode ?? '<unset>'),
  ],
  strategy: {
    defaults: defaultClaim,
    prepareForCreate: (claim) => withDataSources({ ...claim, status: { phase: 'Pending' } }, undefined),
    prepareForUpdate: (next, old) => withDataSources(withStatusOf(next, old), old),
    validateCreate: validateClaim,
    validateUpdate: validateClaimUpdate,
    prepareForStatusUpdate: withSpecOf,
    validateStatusUpdate(next, old) {
      const errors = validateObjectMetaUpdate(next.metadata, old.metadata);
      if ((next.spec.accessModes ?? []).length === 0) errors.push(required('Spec.accessModes'));
      validateStatus(next.status ?? {}, errors);
      return errors;
    },
    warnings({ metadata, spec }) {
      const warnings: string[] = [];
      if (metadata.annotations?.[storageClassAnnotation] !== undefined) {
        warnings.push(
          `metadata.annotations[${storageClassAnnotation}]: deprecated since v1.8; use "storageClassName" attribute instead`,
        );
      }
      claimSpecWarnings(spec, 'spec', warnings);
      return warnings;
    },
  },
});

/** Kubernetes: pkg/apis/core/v1, SetDefaults_PersistentVolumeClaim. */
function defaultClaim(claim: PersistentVolumeClaim): PersistentVolumeClaim {
  const status = claim.status ?? {};
  return withFields(claim, {
    spec: defaultClaimSpec(claim.spec ?? {}),
    status: withFields(status, {
      phase: status.phase || 'Pending',
      capacity: status.capacity && defaultResourceList(status.capacity),
      allocatedResources: status.allocatedResources && defaultResourceList(status.allocatedResources),
    }),
  });
}

/**
 * Removes data sources of unsupported kinds, and new ones in other namespaces, because that feature is off.
 * Kubernetes: pkg/api/persistentvolumeclaim.
 */
function withDataSources(claim: PersistentVolumeClaim, old: PersistentVolumeClaim | undefined): PersistentVolumeClaim {
  let { spec } = claim;
  if (spec.dataSourceRef?.namespace && old?.spec.dataSourceRef === undefined)
    spec = withoutFields(spec, 'dataSourceRef');
  const { dataSource } = spec;
  const hadSource = old?.spec.dataSource !== undefined || old?.spec.dataSourceRef !== undefined;
  if (dataSource && !spec.dataSourceRef && !hadSource && !isSupportedSource(dataSource))
    spec = withoutFields(spec, 'dataSource');
  return withFields(claim, { spec: withSameSources(spec) });
}

function isSupportedSource({ apiGroup, kind }: TypedLocalObjectReference): boolean {
  return (
    (kind === 'PersistentVolumeClaim' && !apiGroup) ||
    (kind === 'VolumeSnapshot' && apiGroup === 'snapshot.storage.k8s.io')
  );
}

/** If only one of dataSource and dataSourceRef is set, copies it to the other. Kubernetes: NormalizeDataSources. */
function withSameSources(spec: PersistentVolumeClaimSpec): PersistentVolumeClaimSpec {
  const { dataSource, dataSourceRef } = spec;
  if (dataSource && !dataSourceRef) return { ...spec, dataSourceRef: dataSource };
  if (!dataSourceRef || dataSource || dataSourceRef.namespace) return spec;
  const { namespace: _namespace, ...local } = dataSourceRef;
  return { ...spec, dataSource: local };
}

/** Kubernetes: core validation, ValidatePersistentVolumeClaim. */
function validateClaim({ metadata, spec }: PersistentVolumeClaim): FieldError[] {
  const errors = validateObjectMeta(metadata, true, nameIsDnsSubdomain);
  validateClaimSpec(spec, 'spec', errors);
  return errors;
}

/** Kubernetes: core validation, ValidatePersistentVolumeClaimUpdate. */
function validateClaimUpdate(next: PersistentVolumeClaim, old: PersistentVolumeClaim): FieldError[] {
  const errors = validateObjectMetaUpdate(next.metadata, old.metadata);
  for (const error of validateClaim(next)) errors.push(error);
  const [comparedNext, comparedOld] = withoutChangesAllowed(next, old, errors);
  if (!sameValue(comparedNext, comparedOld)) {
    errors.push(forbidden('spec', `${immutableText}\n${claimSpecDiff(comparedOld, comparedNext)}`));
  }
  validateSize(next, old, errors);
  validateImmutable(next.spec.volumeMode, old.spec.volumeMode, 'volumeMode', errors);
  if (
    next.spec.volumeAttributesClassName !== old.spec.volumeAttributesClassName &&
    old.status?.currentVolumeAttributesClassName !== undefined
  ) {
    const name = next.spec.volumeAttributesClassName;
    const when = 'is forbidden when status.currentVolumeAttributesClassName is not nil';
    if (name === undefined) errors.push(forbidden(classPath, `update to nil ${when}`));
    else if (name === '') errors.push(forbidden(classPath, `update to empty string ${when}`));
  }
  return errors;
}

/**
 * Returns both specs without the allowed changes: the first volume name, a class that was missing or only in an
 * annotation, and the size of a bound claim.
 */
function withoutChangesAllowed(
  next: PersistentVolumeClaim,
  old: PersistentVolumeClaim,
  errors: FieldError[],
): readonly [PersistentVolumeClaimSpec, PersistentVolumeClaimSpec] {
  let { spec } = next;
  const oldSpec = withSameSources(old.spec);
  const before = withFields(oldSpec, { volumeName: oldSpec.volumeName || spec.volumeName });
  const oldAnnotation = old.metadata.annotations?.[storageClassAnnotation];
  const newAnnotation = next.metadata.annotations?.[storageClassAnnotation];
  const isNewlyNamed = spec.storageClassName !== undefined && before.storageClassName === undefined;
  const hasMoved = isNewlyNamed && oldAnnotation === spec.storageClassName && newAnnotation === undefined;
  if (!hasMoved && (newAnnotation ?? '') !== (oldAnnotation ?? ''))
    errors.push(invalid(`metadata.annotations.${storageClassAnnotation}`, newAnnotation ?? '', immutableFieldText));
  if (isNewlyNamed && (oldAnnotation === undefined || oldAnnotation === spec.storageClassName))
    spec = withoutFields(spec, 'storageClassName');
  if (next.status?.phase !== 'Bound') return [spec, before];
  const storage = before.resources?.requests?.['storage'];
  if (spec.resources?.requests && storage !== undefined)
    spec = { ...spec, resources: { ...spec.resources, requests: { ...spec.resources.requests, storage } } };
  return [withFieldsOf(spec, before, ['volumeAttributesClassName']), before];
}

/** Checks a smaller size. It is only allowed while the larger size has not been provisioned yet. */
function validateSize(next: PersistentVolumeClaim, old: PersistentVolumeClaim, errors: FieldError[]): void {
  const amount = (text: string | undefined) => parseQuantity(text !== undefined && isQuantity(text) ? text : '0');
  const size = amount(next.spec.resources?.requests?.['storage']);
  if (compareQuantities(size, amount(old.spec.resources?.requests?.['storage'])) >= 0) return;
  if (compareQuantities(size, amount(old.status?.capacity?.['storage'])) > 0) return;
  errors.push(forbidden('spec.resources.requests.storage', 'field can not be less than status.capacity'));
}

/** Kubernetes: core validation, ValidatePersistentVolumeClaimStatusUpdate. */
function validateStatus(status: PersistentVolumeClaimStatus, errors: FieldError[]): void {
  const { capacity, allocatedResources, allocatedResourceStatuses } = status;
  for (const name in capacity) validateAmount(capacity[name] ?? '', `status.capacity[${name}]`, errors);
  for (const name in allocatedResourceStatuses) {
    const path = 'status.allocatedResourceStatuses';
    validateResourceKey(name, path, errors);
    if (!resizeStatuses.includes(allocatedResourceStatuses[name] ?? ''))
      errors.push(notSupported(path, name, resizeStatuses));
  }
  for (const name in allocatedResources) {
    const path = 'status.allocatedResources';
    if (!validateResourceKey(name, path, errors)) continue;
    const text = allocatedResources[name] ?? '';
    if (validateAmount(text, `${path}[${name}]`, errors))
      validateResourceQuantity('storage', text, `${path}[${name}]`, errors);
  }
}

/**
 * Checks a resource name. Of Kubernetes' own names, only storage is valid.
 * Kubernetes: validatePersistentVolumeClaimResourceKey.
 */
function validateResourceKey(name: string, path: string, errors: FieldError[]): boolean {
  validateQualifiedName(name, path, errors);
  if (qualifiedNameErrors(name).length > 0) return false;
  if (!isNativeResource(name) || name === 'storage') return true;
  errors.push(notSupported(path, name, ['storage']));
  return false;
}
