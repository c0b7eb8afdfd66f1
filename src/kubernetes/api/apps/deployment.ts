import { defaultPodTemplate } from '../core/pod-spec/pod-spec-defaults.ts';
import { workloadWarnings } from '../core/pod-spec/warnings.ts';
import { validateCollisionCount, validateReplicaParts } from '../core/replica-status-validation.ts';
import { defineResource, scaleSubresource, statusSubresource } from '../define-resource.ts';
import {
  absent,
  atLeast,
  optional,
  present,
  validateCounts,
  validateFields,
  validateImmutable,
  validateNonNegative,
} from '../field-checks.ts';
import { type FieldError, invalid, notSupported } from '../field-error.ts';
import { nameIsDnsSubdomain, validateObjectMeta, validateObjectMetaUpdate } from '../object-meta-validation.ts';
import { ageColumn, column, nameColumn } from '../printers/columns.ts';
import { workloadWideColumns } from '../printers/workload-columns.ts';
import { sameValue } from '../same-value.ts';
import { selectorOf } from '../selectors/index.ts';
import {
  bumpGeneration,
  withGeneration,
  withLabels,
  withoutStatus,
  withSpecOf,
  withStatusOf,
} from '../strategy-parts.ts';
import type {
  Deployment,
  DeploymentSpec,
  DeploymentStatus,
  DeploymentStrategy,
  RollingUpdateDeployment,
} from '../types.ts';
import { withFields } from '../with-fields.ts';
import { intOrPercentAmount, validateIntOrPercent, validateNotMoreThan100Percent } from './int-or-percent.ts';
import { validateSelectorAndTemplate } from './selector-and-template-validation.ts';

/** Kubernetes: pkg/registry/apps/deployment. */
export const deployments = defineResource<Deployment>({
  group: 'apps',
  resource: 'deployments',
  kind: 'Deployment',
  namespaced: true,
  shortNames: ['deploy'],
  categories: ['all'],
  subresources: [scaleSubresource, statusSubresource('Deployment')],
  columns: [
    nameColumn,
    column(
      'Ready',
      'string',
      'How many pods are ready of those wanted.',
      ({ spec, status }) => `${status?.readyReplicas ?? 0}/${spec.replicas ?? 0}`,
    ),
    column(
      'Up-to-date',
      'string',
      'How many pods have the newest template.',
      ({ status }) => status?.updatedReplicas ?? 0,
    ),
    column(
      'Available',
      'string',
      'How many pods have been ready long enough.',
      ({ status }) => status?.availableReplicas ?? 0,
    ),
    ageColumn,
    ...workloadWideColumns<Deployment>(
      (deployment) => deployment.spec.template?.spec?.containers,
      (deployment) => selectorOf(deployment.spec.selector).toString(),
    ),
  ],
  strategy: {
    defaults: defaultDeployment,
    prepareForCreate: (deployment) => withGeneration({ ...withoutStatus(deployment), status: {} }, 1),
    prepareForUpdate(next, old) {
      // Annotations count too, because they are copied to the ReplicaSets.
      const changed =
        !sameValue(next.spec, old.spec) || !sameValue(next.metadata.annotations, old.metadata.annotations);
      return bumpGeneration(withStatusOf(next, old), old, changed);
    },
    validateCreate(deployment) {
      const errors = validateObjectMeta(deployment.metadata, true, nameIsDnsSubdomain);
      validateSpec(deployment.spec, errors);
      return errors;
    },
    validateUpdate(next, old) {
      const errors = validateObjectMetaUpdate(next.metadata, old.metadata);
      if (next.spec === old.spec) return errors;
      validateSpec(next.spec, errors);
      validateImmutable(next.spec.selector, old.spec.selector, 'spec.selector', errors);
      return errors;
    },
    prepareForStatusUpdate: (next, old) => withLabels(withSpecOf(next, old), old.metadata.labels),
    validateStatusUpdate(next, old) {
      const errors = validateObjectMetaUpdate(next.metadata, old.metadata);
      if (next.status) validateStatus(next.status, old.status, errors);
      return errors;
    },
    warnings: workloadWarnings,
  },
});

/** Kubernetes: pkg/apis/apps/v1, SetDefaults_Deployment. */
function defaultDeployment(deployment: Deployment): Deployment {
  const spec = deployment.spec ?? ({} as DeploymentSpec);
  return withFields(deployment, {
    spec: withFields(spec, {
      template: defaultPodTemplate(spec.template),
      replicas: spec.replicas ?? 1,
      strategy: defaultStrategy(spec.strategy ?? {}),
      revisionHistoryLimit: spec.revisionHistoryLimit ?? 10,
      progressDeadlineSeconds: spec.progressDeadlineSeconds ?? 600,
    }),
  });
}

function defaultStrategy(strategy: DeploymentStrategy): DeploymentStrategy {
  const type = strategy.type || 'RollingUpdate';
  if (type !== 'RollingUpdate') return strategy;
  const rolling = strategy.rollingUpdate ?? {};
  return withFields(strategy, {
    type,
    rollingUpdate: withFields(rolling, {
      maxUnavailable: rolling.maxUnavailable ?? '25%',
      maxSurge: rolling.maxSurge ?? '25%',
    }),
  });
}

/** Kubernetes: apps validation, ValidateDeploymentSpec. */
function validateSpec(spec: DeploymentSpec, errors: FieldError[]): void {
  validateNonNegative(spec.replicas, 'spec.replicas', errors);
  validateSelectorAndTemplate(spec.selector, spec.template ?? {}, errors);
  validateStrategy(spec.strategy ?? {}, errors);
  validateCounts(spec, 'spec', errors, ['minReadySeconds', 'revisionHistoryLimit', 'progressDeadlineSeconds']);
  const validateDeadline = atLeast((spec.minReadySeconds ?? 0) + 1, 'must be greater than minReadySeconds');
  validateFields(spec, 'spec', errors, { progressDeadlineSeconds: optional(validateDeadline) });
}

function validateStrategy(strategy: DeploymentStrategy, errors: FieldError[]): void {
  const path = 'spec.strategy';
  if (strategy.type === 'Recreate')
    validateFields(strategy, path, errors, {
      rollingUpdate: absent("may not be specified when strategy `type` is 'Recreate'"),
    });
  else if (strategy.type === 'RollingUpdate')
    validateFields(strategy, path, errors, {
      rollingUpdate: present(validateRollingUpdate, 'this should be defaulted and never be nil'),
    });
  else errors.push(notSupported(path, strategy, ['Recreate', 'RollingUpdate']));
}

function validateRollingUpdate(update: RollingUpdateDeployment, path: string, errors: FieldError[]): void {
  const maxUnavailable = update.maxUnavailable ?? 0;
  const maxSurge = update.maxSurge ?? 0;
  validateIntOrPercent(maxUnavailable, `${path}.maxUnavailable`, errors);
  validateIntOrPercent(maxSurge, `${path}.maxSurge`, errors);
  if (intOrPercentAmount(maxUnavailable) === 0 && intOrPercentAmount(maxSurge) === 0) {
    errors.push(invalid(`${path}.maxUnavailable`, maxUnavailable, 'may not be 0 when `maxSurge` is 0'));
  }
  validateNotMoreThan100Percent(maxUnavailable, `${path}.maxUnavailable`, errors);
}

/** Kubernetes: apps validation, ValidateDeploymentStatus. */
function validateStatus(status: DeploymentStatus, old: DeploymentStatus | undefined, errors: FieldError[]): void {
  const parts = ['updatedReplicas', 'readyReplicas', 'availableReplicas'] as const;
  validateCounts(status, 'status', errors, [
    'observedGeneration',
    'replicas',
    ...parts,
    'unavailableReplicas',
    'collisionCount',
  ]);
  validateReplicaParts(status, parts, errors);
  validateCollisionCount(status.collisionCount, old?.collisionCount, errors);
}
