import { utf8Length } from '../../../base/index.ts';
import { validateDriverName } from '../core/persistent-volume-source-validation.ts';
import { defaultVolumeParts, validateInlineVolumeSpec } from '../core/persistent-volume-spec.ts';
import { defineResource, statusSubresource } from '../define-resource.ts';
import { between, int32Max, validateDnsSubdomain, validateFields, validateImmutable } from '../field-checks.ts';
import { type FieldError, forbidden, required, tooLong } from '../field-error.ts';
import { nameIsDnsSubdomain, validateObjectMeta } from '../object-meta-validation.ts';
import { ageColumn, column, nameColumn } from '../printers/columns.ts';
import { withSpecAndMetadataOf, withStatusOf } from '../strategy-parts.ts';
import type {
  VolumeAttachment,
  VolumeAttachmentSource,
  VolumeAttachmentSpec,
  VolumeAttachmentStatus,
  VolumeError,
} from '../types.ts';
import { withFields } from '../with-fields.ts';

const metadataBytesMax = 256 * 1024;
const messageBytesMax = 1024;
const exactlyOneText = 'must specify exactly one of inlineVolumeSpec and persistentVolumeName';

/** Kubernetes: pkg/registry/storage/volumeattachment. */
export const volumeAttachments = defineResource<VolumeAttachment>({
  group: 'storage.k8s.io',
  resource: 'volumeattachments',
  kind: 'VolumeAttachment',
  namespaced: false,
  subresources: [statusSubresource('VolumeAttachment')],
  columns: [
    nameColumn,
    {
      ...column<VolumeAttachment>(
        'Attacher',
        'string',
        'The driver that attaches it.',
        ({ spec }) => spec.attacher ?? '',
      ),
      format: 'name',
    },
    column('PV', 'string', 'Volume to attach.', ({ spec }) => spec.source?.persistentVolumeName ?? ''),
    column('Node', 'string', 'Node to which the volume is attached.', ({ spec }) => spec.nodeName ?? ''),
    column('Attached', 'boolean', 'Whether the volume is attached.', ({ status }) => status?.attached === true),
    ageColumn,
  ],
  strategy: {
    defaults: defaultAttachment,
    prepareForCreate: (attachment) => ({ ...attachment, status: { attached: false } }),
    prepareForUpdate: withStatusOf,
    validateCreate: validateAttachment,
    validateUpdate: validateAttachmentUpdate,
    prepareForStatusUpdate: withSpecAndMetadataOf,
    validateStatusUpdate: validateAttachmentUpdate,
    allowUnconditionalUpdate: false,
  },
});

/** Kubernetes: pkg/apis/storage/v1, SetObjectDefaults_VolumeAttachment. */
function defaultAttachment(attachment: VolumeAttachment): VolumeAttachment {
  const given: VolumeAttachmentSpec = attachment.spec ?? { attacher: '', source: {}, nodeName: '' };
  const source: VolumeAttachmentSource = given.source ?? {};
  const inline = source.inlineVolumeSpec && defaultVolumeParts(source.inlineVolumeSpec);
  return withFields(attachment, {
    spec: withFields(given, { source: withFields(source, { inlineVolumeSpec: inline }) }),
  });
}

/** Kubernetes: storage validation, ValidateVolumeAttachmentUpdate. */
function validateAttachmentUpdate(next: VolumeAttachment, old: VolumeAttachment): FieldError[] {
  const errors = validateAttachment(next);
  validateImmutable(next.spec, old.spec, 'spec', errors);
  return errors;
}

/** Kubernetes: storage validation, ValidateVolumeAttachment. */
function validateAttachment({ metadata, spec, status }: VolumeAttachment): FieldError[] {
  const errors = validateObjectMeta(metadata, false, nameIsDnsSubdomain);
  validateDriverName(spec.attacher, 'spec.attacher', errors);
  validateSource(spec.source, errors);
  validateDnsSubdomain(spec.nodeName, 'spec.nodeName', errors);
  if (status) validateStatus(status, errors);
  const name = spec.source.persistentVolumeName;
  if (name !== undefined) validateDnsSubdomain(name, 'spec.source.persistentVolumeName', errors);
  return errors;
}

function validateSource(
  { inlineVolumeSpec, persistentVolumeName }: VolumeAttachmentSource,
  errors: FieldError[],
): void {
  const path = 'spec.source';
  if (!inlineVolumeSpec && persistentVolumeName === undefined) errors.push(required(path, exactlyOneText));
  else if (inlineVolumeSpec && persistentVolumeName !== undefined) errors.push(forbidden(path, exactlyOneText));
  else if (inlineVolumeSpec) validateInlineVolumeSpec(inlineVolumeSpec, `${path}.inlineVolumeSpec`, errors);
  else if (persistentVolumeName === '')
    errors.push(required(`${path}.persistentVolumeName`, 'must specify non empty persistentVolumeName'));
}

function validateStatus(
  { attachmentMetadata, attachError, detachError }: VolumeAttachmentStatus,
  errors: FieldError[],
): void {
  let bytes = 0;
  for (const key in attachmentMetadata) bytes += utf8Length(key) + utf8Length(attachmentMetadata[key] ?? '');
  if (bytes > metadataBytesMax) errors.push(tooLong('status.attachmentMetadata', metadataBytesMax));
  validateVolumeError(attachError, 'status.attachError', errors);
  validateVolumeError(detachError, 'status.detachError', errors);
}

function validateVolumeError(error: VolumeError | undefined, path: string, errors: FieldError[]): void {
  if (!error) return;
  // As upstream, the message contains the limit of the metadata.
  if (utf8Length(error.message ?? '') > messageBytesMax) errors.push(tooLong(`${path}.message`, metadataBytesMax));
  validateFields(error, path, errors, { errorCode: between(0, int32Max) });
}
