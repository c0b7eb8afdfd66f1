import { defineResource } from '../define-resource.ts';
import { validateImmutable } from '../field-checks.ts';
import { type FieldError, forbidden } from '../field-error.ts';
import {
  nameIsDnsSubdomain,
  validateAnnotations,
  validateLabels,
  validateObjectMeta,
  validateObjectMetaUpdate,
} from '../object-meta-validation.ts';
import { ageColumn, nameColumn } from '../printers/columns.ts';
import type { ObjectMeta, ResourceClaimTemplate } from '../types.ts';
import { defaultClaimSpec, validateClaimSpec } from './resource-claim-spec.ts';

/** Kubernetes: pkg/registry/resource/resourceclaimtemplate. */
export const resourceClaimTemplates = defineResource<ResourceClaimTemplate>({
  group: 'resource.k8s.io',
  resource: 'resourceclaimtemplates',
  kind: 'ResourceClaimTemplate',
  namespaced: true,
  columns: [nameColumn, ageColumn],
  strategy: {
    defaults: defaultTemplate,
    validateCreate: validateTemplate,
    validateUpdate(next, old) {
      const errors = validateTemplate(next);
      for (const error of validateObjectMetaUpdate(next.metadata, old.metadata)) errors.push(error);
      validateImmutable(next.spec, old.spec, 'spec', errors);
      return errors;
    },
  },
});

function defaultTemplate(template: ResourceClaimTemplate): ResourceClaimTemplate {
  const spec = defaultClaimSpec(template.spec?.spec ?? {});
  const metadata = template.spec?.metadata;
  return spec === template.spec?.spec && metadata
    ? template
    : { ...template, spec: { ...template.spec, metadata: metadata ?? {}, spec } };
}

/** Kubernetes: resource validation, ValidateResourceClaimTemplate. */
function validateTemplate({ metadata, spec }: ResourceClaimTemplate): FieldError[] {
  const errors = validateObjectMeta(metadata, true, nameIsDnsSubdomain);
  if (spec.metadata) validateTemplateMeta(spec.metadata, 'spec.metadata', errors);
  validateClaimSpec(spec.spec, 'spec.spec', errors);
  return errors;
}

/** A template's metadata can only have labels and annotations. Kubernetes: ValidateTemplateObjectMeta. */
function validateTemplateMeta(metadata: Partial<ObjectMeta>, path: string, errors: FieldError[]): void {
  if (metadata.annotations) validateAnnotations(metadata.annotations, `${path}.annotations`, errors);
  if (metadata.labels) validateLabels(metadata.labels, `${path}.labels`, errors);
  for (const field in metadata)
    if (field !== 'annotations' && field !== 'labels')
      errors.push(forbidden(`${path}.${field === 'uid' ? 'uID' : field}`, 'cannot be set'));
}
