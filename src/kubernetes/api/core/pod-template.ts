import { defineResource } from '../define-resource.ts';
import { nameIsDnsSubdomain, validateObjectMeta, validateObjectMetaUpdate } from '../object-meta-validation.ts';
import { containerImagesText, containerNamesText } from '../printers/cell-text.ts';
import { column, nameColumn } from '../printers/columns.ts';
import { sameValue } from '../same-value.ts';
import { formatLabels } from '../selectors/index.ts';
import { bumpGeneration, withGeneration } from '../strategy-parts.ts';
import type { PodTemplate } from '../types.ts';
import { withFields } from '../with-fields.ts';
import { defaultPodTemplate } from './pod-spec/pod-spec-defaults.ts';
import { validatePodTemplateSpec } from './pod-spec/template-validation.ts';
import { podTemplateWarnings } from './pod-spec/warnings.ts';

/** Kubernetes: pkg/registry/core/podtemplate. */
export const podTemplates = defineResource<PodTemplate>({
  group: '',
  resource: 'podtemplates',
  kind: 'PodTemplate',
  namespaced: true,
  columns: [
    nameColumn,
    column('Containers', 'string', 'Names of the containers in the template.', (object) =>
      containerNamesText(object.template?.spec?.containers),
    ),
    column('Images', 'string', 'Images of the containers in the template.', (object) =>
      containerImagesText(object.template?.spec?.containers),
    ),
    column('Pod Labels', 'string', 'Labels of the template.', (object) =>
      formatLabels(object.template?.metadata?.labels),
    ),
  ],
  strategy: {
    defaults: (object) => withFields(object, { template: defaultPodTemplate(object.template) }),
    prepareForCreate: (object) => withGeneration(object, 1),
    prepareForUpdate: (next, old) => bumpGeneration(next, old, !sameValue(next.template, old.template)),
    validateCreate(object) {
      const errors = validateObjectMeta(object.metadata, true, nameIsDnsSubdomain);
      validatePodTemplateSpec(object.template ?? {}, 'template', errors);
      return errors;
    },
    validateUpdate(next, old) {
      const errors = validateObjectMetaUpdate(next.metadata, old.metadata);
      validatePodTemplateSpec(next.template ?? {}, 'template', errors);
      return errors;
    },
    warnings(object) {
      const warnings: string[] = [];
      podTemplateWarnings(object.template, 'template', warnings);
      return warnings;
    },
  },
});
