import { defineResource, statusSubresource } from '../define-resource.ts';
import { immutableFieldText, validateImmutable } from '../field-checks.ts';
import { type FieldError, forbidden, invalid } from '../field-error.ts';
import { nameIsDnsSubdomain, validateObjectMeta, validateObjectMetaUpdate } from '../object-meta-validation.ts';
import { ageColumn, column, nameColumn, wideColumn } from '../printers/columns.ts';
import { sameValue } from '../same-value.ts';
import { withSpecOf, withStatusOf } from '../strategy-parts.ts';
import { formatTime } from '../time.ts';
import type { PersistentVolume, PersistentVolumeSpec, PersistentVolumeStatus, VolumeNodeAffinity } from '../types.ts';
import { withFields, withoutFields } from '../with-fields.ts';
import { accessModesText, storageClassAnnotation, storageClassOf } from './access-modes.ts';
import { nodeTermWarnings } from './node-label-warnings.ts';
import { sourceNames } from './persistent-volume-source-validation.ts';
import { defaultVolumeParts, validateVolumeSpec } from './persistent-volume-spec.ts';
import { type SourceFields, volumeSourceDiff } from './volume-diff.ts';

const mountOptionsAnnotation = 'volume.beta.kubernetes.io/mount-options';
const deprecatedAnnotations = [
  [storageClassAnnotation, 'deprecated since v1.8; use "storageClassName" attribute instead'],
  [mountOptionsAnnotation, 'deprecated since v1.31; use "mountOptions" attribute instead'],
] as const;

/** Sources that can read mount options from an annotation. Kubernetes: pkg/volume/validation, checkMountOption. */
const sourcesWithMountOptions = [
  'gcePersistentDisk',
  'awsElasticBlockStore',
  'glusterfs',
  'nfs',
  'rbd',
  'quobyte',
  'iscsi',
  'cinder',
  'cephfs',
  'azureFile',
  'vsphereVolume',
  'azureDisk',
  'photonPersistentDisk',
] as const;

const deprecatedSources = [
  ['cephfs', 'cephfs', 'deprecated in v1.28, non-functional in v1.31+'],
  ['photonPersistentDisk', 'photonPersistentDisk', 'deprecated in v1.11, non-functional in v1.16+'],
  ['scaleIO', 'scaleIO', 'deprecated in v1.16, non-functional in v1.22+'],
  ['storageos', 'storageOS', 'deprecated in v1.22, non-functional in v1.25+'],
  ['glusterfs', 'glusterfs', 'deprecated in v1.25, non-functional in v1.26+'],
  ['rbd', 'rbd', 'deprecated in v1.28, non-functional in v1.31+'],
] as const;

/** Kubernetes: pkg/registry/core/persistentvolume. */
export const persistentVolumes = defineResource<PersistentVolume>({
  group: '',
  resource: 'persistentvolumes',
  kind: 'PersistentVolume',
  namespaced: false,
  shortNames: ['pv'],
  subresources: [statusSubresource('PersistentVolume')],
  columns: [
    nameColumn,
    column('Capacity', 'string', 'Size of the volume.', ({ spec }) => spec.capacity?.['storage'] ?? '0'),
    column('Access Modes', 'string', 'In which ways it can be mounted.', ({ spec }) =>
      accessModesText(spec.accessModes),
    ),
    column(
      'Reclaim Policy',
      'string',
      'What happens to the volume when its claim is deleted.',
      ({ spec }) => spec.persistentVolumeReclaimPolicy ?? '',
    ),
    column('Status', 'string', 'Phase of the volume.', ({ metadata, status }) =>
      metadata.deletionTimestamp === undefined ? (status?.phase ?? '') : 'Terminating',
    ),
    column('Claim', 'string', 'Bound claim.', ({ spec }) =>
      spec.claimRef ? `${spec.claimRef.namespace ?? ''}/${spec.claimRef.name ?? ''}` : '',
    ),
    column('StorageClass', 'string', 'Storage class of the volume.', (volume) => storageClassOf(volume)),
    column(
      'VolumeAttributesClass',
      'string',
      'Volume attributes class.',
      ({ spec }) => spec.volumeAttributesClassName ?? '<unset>',
    ),
    column('Reason', 'string', 'Why it is in that state.', ({ status }) => status?.reason ?? ''),
    ageColumn,
    wideColumn('VolumeMode', 'string', 'A file system or a bare device.', ({ spec }) => spec.volumeMode ?? '<unset>'),
  ],
  strategy: {
    defaults: defaultVolume,
    prepareForCreate(volume) {
      const { creationTimestamp } = volume.metadata;
      return {
        ...volume,
        status: { phase: 'Pending', ...(creationTimestamp && { lastPhaseTransitionTime: creationTimestamp }) },
      };
    },
    prepareForUpdate: withStatusOf,
    validateCreate: validateVolume,
    validateUpdate: validateVolumeUpdate,
    prepareForStatusUpdate: (next, old, nowMs) => withTransitionTime(withSpecOf(next, old), old, nowMs),
    validateStatusUpdate: (next, old) => validateObjectMetaUpdate(next.metadata, old.metadata),
    warnings: volumeWarnings,
  },
});

/** Kubernetes: pkg/apis/core/v1, SetDefaults_PersistentVolume. */
function defaultVolume(volume: PersistentVolume): PersistentVolume {
  const spec = defaultVolumeParts(volume.spec ?? {});
  return withFields(volume, {
    spec: withFields(spec, {
      persistentVolumeReclaimPolicy: spec.persistentVolumeReclaimPolicy || 'Retain',
      volumeMode: spec.volumeMode ?? 'Filesystem',
    }),
    status: withFields(volume.status ?? {}, { phase: volume.status?.phase || 'Pending' }),
  });
}

/** Sets the time of a phase change if the client did not set it. Kubernetes: persistentvolumeStatusStrategy. */
function withTransitionTime(
  next: PersistentVolume,
  old: PersistentVolume,
  nowMs: number | undefined,
): PersistentVolume {
  const status: PersistentVolumeStatus = next.status ?? {};
  const before = old.status?.lastPhaseTransitionTime;
  const given = status.lastPhaseTransitionTime;
  const withTime = (time: string) => ({ ...next, status: { ...status, lastPhaseTransitionTime: time } });
  if (status.phase === old.status?.phase) return given === undefined && before !== undefined ? withTime(before) : next;
  if (nowMs === undefined || (given !== undefined && given !== before)) return next;
  return withTime(formatTime(nowMs));
}

/** Kubernetes: core validation, ValidatePersistentVolume, and pkg/volume/validation. */
function validateVolume(volume: PersistentVolume): FieldError[] {
  const errors = validateSpecAndMeta(volume);
  validateMountOptions(volume, errors);
  return errors;
}

function validateSpecAndMeta({ metadata, spec }: PersistentVolume): FieldError[] {
  const errors = validateObjectMeta(metadata, false, nameIsDnsSubdomain);
  validateVolumeSpec(spec, metadata.name ?? '', 'spec', errors);
  return errors;
}

function validateMountOptions({ metadata, spec }: PersistentVolume, errors: FieldError[]): void {
  if (
    metadata.annotations?.[mountOptionsAnnotation] === undefined ||
    sourcesWithMountOptions.some((name) => spec[name])
  )
    return;
  errors.push(
    forbidden(`metadata.annotations.${mountOptionsAnnotation}`, 'may not specify mount options for this volume type'),
  );
}

/** Kubernetes: core validation, ValidatePersistentVolumeUpdate. */
function validateVolumeUpdate(next: PersistentVolume, old: PersistentVolume): FieldError[] {
  const errors = validateVolume(next);
  for (const error of validateSpecAndMeta(next)) errors.push(error);
  const source = sourceOf(next.spec, old.spec);
  const oldSource = sourceOf(old.spec, old.spec);
  if (!sameValue(source, oldSource)) {
    const path = 'spec.persistentvolumesource';
    errors.push(forbidden(path, `${path} is immutable after creation\n${volumeSourceDiff(oldSource, source)}`));
  }
  validateImmutable(next.spec.volumeMode, old.spec.volumeMode, 'volumeMode', errors);
  if (old.spec.nodeAffinity && !sameAffinity(next.spec.nodeAffinity, old.spec.nodeAffinity)) {
    const text = `${immutableFieldText}, except for updating from beta label to GA`;
    errors.push(invalid('nodeAffinity', next.spec.nodeAffinity ?? null, text));
  }
  if (old.spec.volumeAttributesClassName !== undefined && next.spec.volumeAttributesClassName === undefined) {
    errors.push(forbidden('spec.volumeAttributesClassName', 'update from non-nil value to nil is forbidden'));
  }
  return errors;
}

/**
 * The sources of a spec, for comparison. Leaves out a new controllerExpandSecretRef, because CSI volumes may get one.
 */
function sourceOf(spec: PersistentVolumeSpec, old: PersistentVolumeSpec): SourceFields {
  const result: Record<string, unknown> = {};
  for (const name of sourceNames) if (spec[name]) result[name] = spec[name];
  if (spec.csi?.controllerExpandSecretRef && old.csi && !old.csi.controllerExpandSecretRef) {
    result['csi'] = withoutFields(spec.csi, 'controllerExpandSecretRef');
  }
  return result;
}

/** The stable labels that replace beta labels. Both have the same meaning. Kubernetes: betaToGALabel. */
const stableLabels: ReadonlyMap<string, string> = new Map([
  ['beta.kubernetes.io/arch', 'kubernetes.io/arch'],
  ['beta.kubernetes.io/os', 'kubernetes.io/os'],
  ['failure-domain.beta.kubernetes.io/zone', 'topology.kubernetes.io/zone'],
  ['failure-domain.beta.kubernetes.io/region', 'topology.kubernetes.io/region'],
  ['beta.kubernetes.io/instance-type', 'node.kubernetes.io/instance-type'],
]);

/** True if the only changes are from beta labels to stable ones. Kubernetes: validatePvNodeAffinity. */
function sameAffinity(next: VolumeNodeAffinity | undefined, old: VolumeNodeAffinity): boolean {
  const terms = next?.required?.nodeSelectorTerms ?? [];
  const before = old.required?.nodeSelectorTerms?.map((term, index) => {
    if (!term.matchExpressions) return term;
    const matchExpressions = term.matchExpressions.map((requirement, at) => {
      const key = terms[index]?.matchExpressions?.[at]?.key;
      return key !== undefined && stableLabels.get(requirement.key) === key ? { ...requirement, key } : requirement;
    });
    return { ...term, matchExpressions };
  });
  return sameValue(terms, before);
}

/** Kubernetes: pkg/api/persistentvolume, GetWarningsForPersistentVolume. */
function volumeWarnings({ metadata, spec }: PersistentVolume): string[] {
  const warnings: string[] = [];
  for (const [key, text] of deprecatedAnnotations)
    if (metadata.annotations?.[key] !== undefined) warnings.push(`metadata.annotations[${key}]: ${text}`);
  if (spec.persistentVolumeReclaimPolicy === 'Recycle') {
    warnings.push(
      'spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is deprecated. Instead, the recommended approach is to use dynamic provisioning.',
    );
  }
  spec.nodeAffinity?.required?.nodeSelectorTerms?.forEach((term, index) => {
    nodeTermWarnings(term, false, `spec.nodeAffinity.required.nodeSelectorTerms[${index}]`, warnings);
  });
  for (const [source, field, text] of deprecatedSources) if (spec[source]) warnings.push(`spec.${field}: ${text}`);
  return warnings;
}
