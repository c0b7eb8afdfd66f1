import { claimSpecWarnings, defaultClaimSpec, validateClaimSpec } from '../core/persistent-volume-claim-spec.ts';
import { defaultPodTemplate } from '../core/pod-spec/pod-spec-defaults.ts';
import {
  selectorMismatch,
  validatePodAnnotations,
  validatePodTemplateSpec,
  validateRunsForever,
} from '../core/pod-spec/template-validation.ts';
import { podTemplateWarnings } from '../core/pod-spec/warnings.ts';
import { validateCollisionCount, validateReplicaParts } from '../core/replica-status-validation.ts';
import { defineResource, scaleSubresource, statusSubresource } from '../define-resource.ts';
import {
  fields,
  must,
  needed,
  oneOf,
  optional,
  validateCounts,
  validateDnsLabel,
  validateFields,
  validateNonNegative,
} from '../field-checks.ts';
import { type FieldError, forbidden, invalid, required, sortedMap } from '../field-error.ts';
import {
  nameIsDnsLabel,
  validateAnnotations,
  validateLabels,
  validateObjectMeta,
  validateObjectMetaUpdate,
} from '../object-meta-validation.ts';
import { ageColumn, column, nameColumn } from '../printers/columns.ts';
import { workloadWideColumns } from '../printers/workload-columns.ts';
import { sameValue } from '../same-value.ts';
import { selectsLabels } from '../selectors/validation.ts';
import {
  hasNewGeneration,
  withGeneration,
  withoutStatus,
  withSpecOf,
  withStatusAndGenerationOf,
} from '../strategy-parts.ts';
import type {
  PersistentVolumeClaim,
  PodSpec,
  PodTemplateSpec,
  RollingUpdateStatefulSetStrategy,
  StatefulSet,
  StatefulSetSpec,
  StatefulSetStatus,
  StatefulSetUpdateStrategy,
  Volume,
} from '../types.ts';
import { mapShared, withFields, withFieldsOf } from '../with-fields.ts';
import { intOrPercentAmount, validateIntOrPercent, validateNotMoreThan100Percent } from './int-or-percent.ts';
import { validateWorkloadSelector } from './selector-and-template-validation.ts';

/** Kubernetes: pkg/registry/apps/statefulset. */
export const statefulSets = defineResource<StatefulSet>({
  group: 'apps',
  resource: 'statefulsets',
  kind: 'StatefulSet',
  namespaced: true,
  shortNames: ['sts'],
  categories: ['all'],
  subresources: [scaleSubresource, statusSubresource('StatefulSet')],
  columns: [
    nameColumn,
    column(
      'Ready',
      'string',
      'How many pods are ready of those wanted.',
      ({ spec, status }) => `${status?.readyReplicas ?? 0}/${spec.replicas ?? 0}`,
    ),
    ageColumn,
    ...workloadWideColumns<StatefulSet>(
      ({ spec }) => spec.template?.spec?.containers,
      () => '',
    ).slice(0, 2),
  ],
  strategy: {
    defaults: defaultStatefulSet,
    prepareForCreate: (statefulSet) =>
      withGeneration({ ...withoutStatus(withKeptFields(statefulSet, undefined)), status: initialStatus }, 1),
    prepareForUpdate: (next, old) => withStatusAndGenerationOf(withKeptFields(next, old), old),
    validateCreate(statefulSet) {
      const errors = validateObjectMeta(statefulSet.metadata, true, nameIsDnsLabel);
      validateSpec(statefulSet.spec, 'all', errors);
      return errors;
    },
    validateUpdate(next, old) {
      const errors = validateObjectMetaUpdate(next.metadata, old.metadata);
      if (next.spec === old.spec) return errors;
      const oldErrors: FieldError[] = [];
      validateSpec(old.spec, 'mutable', oldErrors);
      validateSpec(next.spec, oldErrors.length > 0 ? 'mutable without template' : 'mutable', errors);
      if (!sameValue(withFieldsOf(next.spec, old.spec, mutableFields), old.spec))
        errors.push(forbidden('spec', immutableText));
      return errors;
    },
    prepareForStatusUpdate: withSpecOf,
    validateStatusUpdate(next, old) {
      const errors: FieldError[] = [];
      if (next.status) validateStatus(next.status, errors);
      for (const error of validateObjectMetaUpdate(next.metadata, old.metadata)) errors.push(error);
      validateCollisionCount(next.status?.collisionCount, old.status?.collisionCount, errors);
      return errors;
    },
    warnings(statefulSet, old) {
      const warnings: string[] = [];
      if (hasNewGeneration(statefulSet, old)) podTemplateWarnings(statefulSet.spec.template, 'spec.template', warnings);
      statefulSet.spec.volumeClaimTemplates?.forEach((claim, index) =>
        claimSpecWarnings(
          claim.spec ?? {},
          `spec.volumeClaimTemplates[${index}]${old === undefined ? '' : '.Spec'}`,
          warnings,
        ),
      );
      if ((statefulSet.spec.revisionHistoryLimit ?? 0) < 0) {
        warnings.push(
          'spec.revisionHistoryLimit: a negative value retains all historical revisions; a value >= 0 is recommended',
        );
      }
      return warnings;
    },
  },
});

const initialStatus: StatefulSetStatus = Object.freeze({ replicas: 0, availableReplicas: 0 });
const immutableText =
  "updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template', 'updateStrategy', 'revisionHistoryLimit', 'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are forbidden";

/**
 * Removes maxUnavailable unless the old object has it: its feature gate is off.
 * Kubernetes: dropStatefulSetDisabledFields.
 */
function withKeptFields(next: StatefulSet, old: StatefulSet | undefined): StatefulSet {
  const update = next.spec?.updateStrategy?.rollingUpdate;
  if (update?.maxUnavailable === undefined || old?.spec.updateStrategy?.rollingUpdate?.maxUnavailable !== undefined)
    return next;
  const { maxUnavailable: _dropped, ...rollingUpdate } = update;
  return { ...next, spec: { ...next.spec, updateStrategy: { ...next.spec.updateStrategy, rollingUpdate } } };
}

/** Kubernetes: pkg/apis/apps/v1, SetDefaults_StatefulSet. */
function defaultStatefulSet(statefulSet: StatefulSet): StatefulSet {
  const spec = statefulSet.spec ?? ({} as StatefulSetSpec);
  const retention = spec.persistentVolumeClaimRetentionPolicy ?? {};
  return withFields(statefulSet, {
    spec: withFields(spec, {
      podManagementPolicy: spec.podManagementPolicy || 'OrderedReady',
      updateStrategy: defaultStrategy(spec.updateStrategy ?? {}),
      persistentVolumeClaimRetentionPolicy: withFields(retention, {
        whenDeleted: retention.whenDeleted || 'Retain',
        whenScaled: retention.whenScaled || 'Retain',
      }),
      replicas: spec.replicas ?? 1,
      revisionHistoryLimit: spec.revisionHistoryLimit ?? 10,
      template: defaultPodTemplate(spec.template),
      volumeClaimTemplates: spec.volumeClaimTemplates && mapShared(spec.volumeClaimTemplates, defaultClaimTemplate),
    }),
  });
}

function defaultStrategy(strategy: StatefulSetUpdateStrategy): StatefulSetUpdateStrategy {
  const type = strategy.type || 'RollingUpdate';
  if (type !== 'RollingUpdate') return strategy;
  const rolling = strategy.rollingUpdate ?? (strategy.type ? undefined : {});
  return withFields(strategy, {
    type,
    rollingUpdate: rolling && withFields(rolling, { partition: rolling.partition ?? 0 }),
  });
}

/**
 * Fills in apiVersion, kind and the phase Pending of a claim in the spec.
 * Kubernetes: Convert_apps_StatefulSetSpec_To_v1_StatefulSetSpec, SetDefaults_PersistentVolumeClaim.
 */
function defaultClaimTemplate(claim: PersistentVolumeClaim): PersistentVolumeClaim {
  return withFields(claim, {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    spec: defaultClaimSpec(claim.spec ?? {}),
    status: withFields(claim.status ?? {}, { phase: claim.status?.phase || 'Pending' }),
  });
}

/**
 * Which parts of a spec are checked. Old errors must not block an update. So it leaves out the service's name and the
 * claims, which can't change, and also the template if the old spec had errors.
 */
type Parts = 'all' | 'mutable' | 'mutable without template';

/** Kubernetes: apps validation, ValidateStatefulSetSpec. */
function validateSpec(spec: StatefulSetSpec, parts: Parts, errors: FieldError[]): void {
  const validatePolicy = must(
    (policy) => policy === 'OrderedReady' || policy === 'Parallel',
    "must be 'OrderedReady' or 'Parallel'",
  );
  validateFields(spec, 'spec', errors, { podManagementPolicy: needed(validatePolicy) });
  validateStrategy(spec.updateStrategy ?? {}, errors);
  const retention = optional(oneOf(['Retain', 'Delete']));
  validateFields(spec, 'spec', errors, {
    persistentVolumeClaimRetentionPolicy: fields({ whenDeleted: retention, whenScaled: retention }),
  });
  if (parts === 'all')
    spec.volumeClaimTemplates?.forEach((claim, index) =>
      validateClaimSpec(claim.spec ?? {}, `spec.volumeClaimTemplates[${index}].spec`, errors),
    );
  validateCounts(spec, 'spec', errors, ['replicas', 'minReadySeconds']);
  validateNonNegative(spec.ordinals?.start, 'spec.ordinals.start', errors);
  if (parts === 'all' && spec.serviceName) validateDnsLabel(spec.serviceName, 'spec.serviceName', errors);
  validateSelectorAndTemplate(spec, parts, errors);
  validateRunsForever(spec.template ?? {}, 'StatefulSet', errors);
}

function validateSelectorAndTemplate(spec: StatefulSetSpec, parts: Parts, errors: FieldError[]): void {
  const { selector } = spec;
  validateWorkloadSelector(selector, 'statefulset', errors);
  const template = templateOfPods(spec);
  const { labels, annotations } = template.metadata ?? {};
  const selects = selectsLabels(selector, labels);
  if (selects === undefined) {
    errors.push(invalid('spec.selector', selector, ''));
    return;
  }
  if (!selects) errors.push(selectorMismatch(sortedMap(labels)));
  if (parts !== 'mutable without template') validatePodTemplateSpec(template, 'spec.template', errors);
  // Upstream checks these a second time, so each error appears twice.
  if (labels) validateLabels(labels, 'spec.template.labels', errors);
  if (!annotations) return;
  validateAnnotations(annotations, 'spec.template.annotations', errors);
  validatePodAnnotations(annotations, template.spec, 'spec.template.annotations', errors);
}

const podTemplates = new WeakMap<StatefulSetSpec, PodTemplateSpec>();

/**
 * The template as the pods will have it, with volumes for the claims and names from the controller. Each spec has one
 * such template, because the validation remembers valid objects by identity.
 */
function templateOfPods(spec: StatefulSetSpec): PodTemplateSpec {
  const template: PodTemplateSpec = spec.template ?? {};
  const claims = spec.volumeClaimTemplates ?? [];
  if (template.spec === undefined || (!template.spec.subdomain && !template.spec.hostname && claims.length === 0))
    return template;
  const known = podTemplates.get(spec);
  if (known !== undefined) return known;
  const { subdomain: _subdomain, hostname: _hostname, ...rest } = template.spec;
  const names = new Set(claims.map((claim) => claim.metadata?.name ?? ''));
  const volumes: Volume[] = [
    ...[...names].map((name) => ({ name, persistentVolumeClaim: { claimName: name } })),
    ...(rest.volumes ?? []).filter((volume) => !names.has(volume.name)),
  ];
  const result = { ...template, spec: (claims.length === 0 ? rest : { ...rest, volumes }) as PodSpec };
  podTemplates.set(spec, result);
  return result;
}

function validateStrategy(strategy: StatefulSetUpdateStrategy, errors: FieldError[]): void {
  const path = 'spec.updateStrategy';
  const { rollingUpdate } = strategy;
  if (!strategy.type) {
    errors.push(required(path));
  } else if (strategy.type === 'OnDelete') {
    if (rollingUpdate)
      errors.push(invalid(`${path}.rollingUpdate`, rollingUpdate, "only allowed for updateStrategy 'RollingUpdate'"));
  } else if (strategy.type !== 'RollingUpdate') {
    errors.push(invalid(path, strategy, "must be 'RollingUpdate' or 'OnDelete'"));
  } else if (rollingUpdate) {
    validateRollingUpdate(rollingUpdate, `${path}.rollingUpdate`, errors);
  }
}

function validateRollingUpdate(update: RollingUpdateStatefulSetStrategy, path: string, errors: FieldError[]): void {
  validateNonNegative(update.partition, `${path}.partition`, errors);
  const { maxUnavailable } = update;
  if (maxUnavailable === undefined) return;
  validateIntOrPercent(maxUnavailable, `${path}.maxUnavailable`, errors);
  if (intOrPercentAmount(maxUnavailable) === 0)
    errors.push(invalid(`${path}.maxUnavailable`, maxUnavailable, 'cannot be 0'));
  validateNotMoreThan100Percent(maxUnavailable, `${path}.maxUnavailable`, errors);
}

const mutableFields = [
  'replicas',
  'template',
  'updateStrategy',
  'minReadySeconds',
  'ordinals',
  'revisionHistoryLimit',
  'persistentVolumeClaimRetentionPolicy',
] as const;

/** Kubernetes: apps validation, ValidateStatefulSetStatus. */
function validateStatus(status: StatefulSetStatus, errors: FieldError[]): void {
  const parts = ['readyReplicas', 'currentReplicas', 'updatedReplicas', 'availableReplicas'] as const;
  validateCounts(status, 'status', errors, ['replicas', ...parts, 'observedGeneration', 'collisionCount']);
  validateReplicaParts(status, parts, errors, 'status.readyReplicas');
}
