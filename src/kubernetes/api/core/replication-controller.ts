import { defineResource, scaleSubresource, statusSubresource } from '../define-resource.ts';
import { needed, present, validateFields, validateNonNegative } from '../field-checks.ts';
import { type FieldError, required } from '../field-error.ts';
import { nameIsDnsSubdomain, validateObjectMeta, validateObjectMetaUpdate } from '../object-meta-validation.ts';
import { ageColumn, column, nameColumn } from '../printers/columns.ts';
import { workloadWideColumns } from '../printers/workload-columns.ts';
import { formatLabels, selectorOfMap } from '../selectors/index.ts';
import { specAndStatus, withTemplateLabels } from '../strategy-parts.ts';
import type { ReplicationController, ReplicationControllerSpec } from '../types.ts';
import { withFields } from '../with-fields.ts';
import { defaultPodTemplate } from './pod-spec/pod-spec-defaults.ts';
import { selectorMismatch, validatePodTemplateSpec, validateRunsForever } from './pod-spec/template-validation.ts';
import { workloadWarnings } from './pod-spec/warnings.ts';
import { validateReplicaStatusUpdate } from './replica-status-validation.ts';

/** Kubernetes: pkg/registry/core/replicationcontroller. */
export const replicationControllers = defineResource<ReplicationController>({
  group: '',
  resource: 'replicationcontrollers',
  storagePrefix: '/registry/controllers',
  kind: 'ReplicationController',
  namespaced: true,
  shortNames: ['rc'],
  categories: ['all'],
  subresources: [scaleSubresource, statusSubresource('ReplicationController')],
  selectableFields: { 'status.replicas': (controller) => String(controller.status?.replicas ?? 0) },
  columns: [
    nameColumn,
    column('Desired', 'integer', 'How many pods there should be.', (controller) => controller.spec?.replicas ?? 0),
    column('Current', 'integer', 'How many pods there are.', (controller) => controller.status?.replicas ?? 0),
    column('Ready', 'integer', 'How many pods are ready.', (controller) => controller.status?.readyReplicas ?? 0),
    ageColumn,
    ...workloadWideColumns<ReplicationController>(
      (controller) => controller.spec?.template?.spec?.containers,
      (controller) => formatLabels(controller.spec?.selector),
    ),
  ],
  strategy: {
    defaults: defaultController,
    ...specAndStatus<ReplicationController>({ replicas: 0 }),
    validateCreate: validateController,
    validateUpdate(next, old) {
      const errors = validateObjectMetaUpdate(next.metadata, old.metadata);
      validateSpec(next.spec, errors);
      return errors;
    },
    validateStatusUpdate: validateReplicaStatusUpdate,
    warnings: workloadWarnings,
  },
});

/** Uses the template's labels as default selector and labels. Kubernetes: SetDefaults_ReplicationController. */
function defaultController(controller: ReplicationController): ReplicationController {
  const spec = controller.spec ?? {};
  const template = spec.template ? defaultPodTemplate(spec.template) : undefined;
  const labels = template?.metadata?.labels;
  const selector = labels !== undefined && Object.keys(spec.selector ?? {}).length === 0 ? labels : spec.selector;
  const complete = withFields(spec, { replicas: spec.replicas ?? 1, selector, template });
  return withTemplateLabels(withFields(controller, { spec: complete }), labels);
}

function validateController(controller: ReplicationController): FieldError[] {
  const errors = validateObjectMeta(controller.metadata, true, nameIsDnsSubdomain);
  validateSpec(controller.spec ?? {}, errors);
  return errors;
}

/** Kubernetes: core validation, ValidateReplicationControllerSpec. */
function validateSpec(spec: ReplicationControllerSpec, errors: FieldError[]): void {
  validateNonNegative(spec.minReadySeconds, 'spec.minReadySeconds', errors);
  const selector = spec.selector ?? {};
  const isEmpty = Object.keys(selector).length === 0;
  if (isEmpty) errors.push(required('spec.selector'));
  validateFields(spec, 'spec', errors, { replicas: present(validateNonNegative), template: needed() });
  const { template } = spec;
  if (!template) return;
  const labels = template.metadata?.labels;
  if (!isEmpty && !selectorOfMap(selector).matches(labels)) errors.push(selectorMismatch(labels));
  validatePodTemplateSpec(template, 'spec.template', errors);
  validateRunsForever(template, 'ReplicationController', errors);
}
