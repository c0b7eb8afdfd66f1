import { defaultPodTemplate } from '../core/pod-spec/pod-spec-defaults.ts';
import { workloadWarnings } from '../core/pod-spec/warnings.ts';
import { validateReplicaStatusUpdate } from '../core/replica-status-validation.ts';
import { defineResource, scaleSubresource, statusSubresource } from '../define-resource.ts';
import { validateCounts, validateImmutable } from '../field-checks.ts';
import type { FieldError } from '../field-error.ts';
import { nameIsDnsSubdomain, validateObjectMeta, validateObjectMetaUpdate } from '../object-meta-validation.ts';
import { ageColumn, column, nameColumn } from '../printers/columns.ts';
import { workloadWideColumns } from '../printers/workload-columns.ts';
import { formatLabelSelector } from '../selectors/index.ts';
import { specAndStatus } from '../strategy-parts.ts';
import type { ReplicaSet, ReplicaSetSpec } from '../types.ts';
import { withFields } from '../with-fields.ts';
import { validateSelectorAndTemplate } from './selector-and-template-validation.ts';

/** Kubernetes: pkg/registry/apps/replicaset. */
export const replicaSets = defineResource<ReplicaSet>({
  group: 'apps',
  resource: 'replicasets',
  kind: 'ReplicaSet',
  namespaced: true,
  shortNames: ['rs'],
  categories: ['all'],
  subresources: [scaleSubresource, statusSubresource('ReplicaSet')],
  selectableFields: { 'status.replicas': (replicaSet) => String(replicaSet.status?.replicas ?? 0) },
  columns: [
    nameColumn,
    column('Desired', 'integer', 'How many pods there should be.', (replicaSet) => replicaSet.spec.replicas ?? 0),
    column('Current', 'integer', 'How many pods there are.', (replicaSet) => replicaSet.status?.replicas ?? 0),
    column('Ready', 'integer', 'How many pods are ready.', (replicaSet) => replicaSet.status?.readyReplicas ?? 0),
    ageColumn,
    ...workloadWideColumns<ReplicaSet>(
      (replicaSet) => replicaSet.spec.template?.spec?.containers,
      (replicaSet) => formatLabelSelector(replicaSet.spec.selector),
    ),
  ],
  strategy: {
    defaults: defaultReplicaSet,
    ...specAndStatus<ReplicaSet>({ replicas: 0 }),
    validateCreate(replicaSet) {
      const errors = validateObjectMeta(replicaSet.metadata, true, nameIsDnsSubdomain);
      validateSpec(replicaSet.spec, errors);
      return errors;
    },
    validateUpdate(next, old) {
      const errors = validateObjectMetaUpdate(next.metadata, old.metadata);
      if (next.spec === old.spec) return errors;
      validateSpec(next.spec, errors);
      validateImmutable(next.spec.selector, old.spec.selector, 'spec.selector', errors);
      return errors;
    },
    validateStatusUpdate: validateReplicaStatusUpdate,
    warnings: workloadWarnings,
  },
});

/** Fills in one replica and the template's defaults. Kubernetes: pkg/apis/apps/v1, SetDefaults_ReplicaSet. */
function defaultReplicaSet(replicaSet: ReplicaSet): ReplicaSet {
  const spec = replicaSet.spec ?? ({} as ReplicaSetSpec);
  return withFields(replicaSet, {
    spec: withFields(spec, { template: defaultPodTemplate(spec.template), replicas: spec.replicas ?? 1 }),
  });
}

/** Kubernetes: apps validation, ValidateReplicaSetSpec. */
function validateSpec(spec: ReplicaSetSpec, errors: FieldError[]): void {
  validateCounts(spec, 'spec', errors, ['replicas', 'minReadySeconds']);
  validateSelectorAndTemplate(spec.selector, spec.template ?? {}, errors);
}
