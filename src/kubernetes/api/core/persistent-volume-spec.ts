import {
  absent,
  type Check,
  fields,
  needed,
  oneOf,
  optional,
  unlessEmpty,
  validateDnsSubdomain,
  validateFields,
} from '../field-checks.ts';
import { type FieldError, forbidden, invalid, notSupported, required } from '../field-error.ts';
import { isQuantity, parseQuantity } from '../quantity.ts';
import { validateNodeSelector } from '../selectors/validation.ts';
import type { PersistentVolumeSpec } from '../types.ts';
import { withFields } from '../with-fields.ts';
import { validateAccessModes, validateAmount, validateVolumeMode } from './persistent-volume-claim-spec.ts';
import { sourceNames, type SourceRule, volumeSources } from './persistent-volume-source-validation.ts';
import { defaultResourceList } from './pod-spec/resource-defaults.ts';
import { defaultVolumeSource } from './volume-source-defaults.ts';

const inlineText = 'in the context of inline volumes';

/** Fills in the source's defaults and makes the capacity canonical. Also for inline volumes in attachments. */
export function defaultVolumeParts(spec: PersistentVolumeSpec): PersistentVolumeSpec {
  return withFields(defaultVolumeSource(spec), { capacity: spec.capacity && defaultResourceList(spec.capacity) });
}

/** Checks the spec of a PersistentVolume. Kubernetes: ValidatePersistentVolumeSpec. */
export function validateVolumeSpec(spec: PersistentVolumeSpec, name: string, path: string, errors: FieldError[]): void {
  validateFields(spec, path, errors, {
    accessModes: needed(validateAccessModes),
    capacity: (capacity, at) => validateCapacity(capacity ?? {}, at, errors),
    persistentVolumeReclaimPolicy: unlessEmpty(oneOf(['Delete', 'Recycle', 'Retain'])),
    nodeAffinity: fields({ required: needed(validateNodeSelector, 'must specify required node constraints') }),
  });
  validateSource(spec, name, false, path, errors);
  validateFields(spec, path, errors, {
    storageClassName: unlessEmpty(validateDnsSubdomain),
    volumeMode: validateVolumeMode,
    volumeAttributesClassName: optional(needed(validateDnsSubdomain, 'an empty string is disallowed')),
  });
  if (spec.volumeAttributesClassName !== undefined && !spec.csi)
    errors.push(required(`${path}.csi`, 'has to be specified when using volumeAttributesClassName'));
}

/**
 * Checks a volume that is part of an attachment and has no object of its own.
 * Kubernetes: ValidatePersistentVolumeSpec.
 */
export function validateInlineVolumeSpec(spec: PersistentVolumeSpec, path: string, errors: FieldError[]): void {
  const notInline = absent(`may not be specified ${inlineText}`);
  validateFields(spec, path, errors, {
    claimRef: notInline,
    capacity: notInline,
    csi: needed(undefined, `has to be specified ${inlineText}`),
    accessModes: needed(validateAccessModes),
    persistentVolumeReclaimPolicy: unlessEmpty(only('Retain', `may only be Retain ${inlineText}`)),
    nodeAffinity: notInline,
  });
  validateSource(spec, '', true, path, errors);
  validateFields(spec, path, errors, {
    storageClassName: unlessEmpty(notInline),
    volumeMode: optional(only('Filesystem', `may not specify volumeMode other than Filesystem ${inlineText}`)),
  });
}

function only(allowed: string, detail: string): Check<string> {
  return (value, path, errors) => {
    if (value !== allowed) errors.push(forbidden(path, detail));
  };
}

function validateCapacity(capacity: Readonly<Record<string, string>>, path: string, errors: FieldError[]): void {
  const names = Object.keys(capacity);
  if (names.length === 0) errors.push(required(path));
  if (capacity['storage'] === undefined || names.length > 1)
    errors.push(notSupported(path, names.length === 0 ? null : capacity, ['storage']));
  for (const name of names) {
    const text = capacity[name] ?? '';
    validateAmount(text, `${path}[${name}]`, errors);
    if (isQuantity(text) && parseQuantity(text).nanos <= 0n)
      errors.push(invalid(`${path}[${name}]`, text, 'must be greater than zero'));
  }
}

function validateSource(
  spec: PersistentVolumeSpec,
  volumeName: string,
  isInline: boolean,
  path: string,
  errors: FieldError[],
): void {
  let count = 0;
  for (const name of sourceNames) {
    if (!spec[name]) continue;
    // Upstream allows flexVolume together with other sources.
    if (count > 0 && name !== 'flexVolume') {
      errors.push(
        forbidden(`${path}.${name === 'cephfs' ? 'cephFS' : name}`, 'may not specify more than 1 volume type'),
      );
      continue;
    }
    count += 1;
    const at = `${path}.${name === 'gcePersistentDisk' ? 'persistentDisk' : name}`;
    (volumeSources[name] as SourceRule<unknown>)(spec[name], at, errors, volumeName);
    if (name === 'local' && (!spec.nodeAffinity || isInline))
      errors.push(required(`${path}.nodeAffinity`, 'Local volume requires node affinity'));
  }
  if (count === 0) errors.push(required(path, 'must specify a volume type'));
  if (spec.hostPath && isRoot(spec.hostPath.path) && spec.persistentVolumeReclaimPolicy === 'Recycle')
    errors.push(forbidden(`${path}.persistentVolumeReclaimPolicy`, "may not be 'recycle' for a hostPath mount of '/'"));
}

function isRoot(path: string | undefined): boolean {
  return path?.startsWith('/') === true && path.split('/').every((part) => part === '' || part === '.');
}
