import { claimSpecWarnings, defaultClaimSpec, validateClaimSpec } from '../core/claim-spec.ts';
import { defineResource, scaleSubresource, statusSubresource } from '../core/define.ts';
import { sameValue } from '../core/equality.ts';
import {
  isDecremented,
  nameIsDnsLabel,
  validateLabelSelector,
  validateObjectMeta,
  validateObjectMetaUpdate,
  validateAnnotations,
  validateLabels,
} from '../core/object-meta.ts';
import { defaultPodTemplate } from '../core/pod-spec/defaults.ts';
import { validatePodAnnotations, validatePodTemplateSpec, validateRunsForever } from '../core/pod-spec/template.ts';
import { podTemplateWarnings } from '../core/pod-spec/warnings.ts';
import {
  bumpGeneration,
  hasNewGeneration,
  mapShared,
  withFields,
  withGeneration,
  withoutStatus,
  withSpecOf,
  withStatusOf,
} from '../core/strategy-parts.ts';
import { fields, oneOf, optional, validateDnsLabel, validateFields, validateNonNegative } from '../field-checks.ts';
import { forbidden, invalid, required, sortedMap, type FieldError } from '../field-error.ts';
import { ageColumn, column, nameColumn } from '../printers/columns.ts';
import { workloadWideColumns } from '../printers/workload-columns.ts';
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
import { intOrPercentAmount, validateIntOrPercent, validateNotMoreThan100Percent } from './int-or-percent.ts';
import { isEmptySelector, selectsTemplate } from './template-for-selector.ts';

/** Kubernetes: pkg/registry/apps/statefulset. */
export const statefulSets = defineResource<StatefulSet>({
  group: 'apps',
  resource: 'statefulsets',
  kind: 'StatefulSet',
  namespaced: true,
  shortNames: ['sts'],
  categories: ['all'],
  schema: 'io.k8s.api.apps.v1.StatefulSet',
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
    prepareForUpdate(next, old) {
      const kept = withKeptFields(withStatusOf(next, old), old);
      return bumpGeneration(kept, old, !sameValue(kept.spec, old.spec));
    },
    validateCreate(statefulSet) {
      const errors = validateObjectMeta(statefulSet.metadata, true, nameIsDnsLabel);
      validateSpec(statefulSet.spec, onCreate, errors);
      return errors;
    },
    validateUpdate(next, old) {
      const errors = validateObjectMetaUpdate(next.metadata, old.metadata);
      if (next.spec === old.spec) return errors;
      const oldErrors: FieldError[] = [];
      validateSpec(old.spec, onUpdate, oldErrors);
      // If the old spec had errors, the template is not checked.
      validateSpec(next.spec, oldErrors.length > 0 ? { ...onUpdate, skipTemplate: true } : onUpdate, errors);
      if (!sameValue(withMutableOf(next.spec, old.spec), old.spec)) errors.push(forbidden('spec', immutableText));
      return errors;
    },
    prepareForStatusUpdate: withSpecOf,
    validateStatusUpdate(next, old) {
      const errors: FieldError[] = [];
      if (next.status) validateStatus(next.status, errors);
      for (const error of validateObjectMetaUpdate(next.metadata, old.metadata)) errors.push(error);
      if (isDecremented(next.status?.collisionCount, old.status?.collisionCount)) {
        errors.push(invalid('status.collisionCount', next.status?.collisionCount ?? 0, 'cannot be decremented'));
      }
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

interface SpecRules {
  readonly allowAnyServiceName: boolean;
  readonly skipTemplate: boolean;
  readonly skipClaims: boolean;
}

const onCreate: SpecRules = { allowAnyServiceName: false, skipTemplate: false, skipClaims: false };
/** An update does not check the service's name and the claims: they can't change, and old errors must not block it. */
const onUpdate: SpecRules = { allowAnyServiceName: true, skipTemplate: false, skipClaims: true };

/** Kubernetes: apps validation, ValidateStatefulSetSpec. */
function validateSpec(spec: StatefulSetSpec, rules: SpecRules, errors: FieldError[]): void {
  const policy = spec.podManagementPolicy;
  if (!policy) errors.push(required('spec.podManagementPolicy'));
  else if (policy !== 'OrderedReady' && policy !== 'Parallel')
    errors.push(invalid('spec.podManagementPolicy', policy, "must be 'OrderedReady' or 'Parallel'"));
  validateStrategy(spec.updateStrategy ?? {}, errors);
  const retention = optional(oneOf(['Retain', 'Delete']));
  validateFields(spec, 'spec', errors, {
    persistentVolumeClaimRetentionPolicy: fields({ whenDeleted: retention, whenScaled: retention }),
  });
  if (!rules.skipClaims)
    spec.volumeClaimTemplates?.forEach((claim, index) =>
      validateClaimSpec(claim.spec ?? {}, `spec.volumeClaimTemplates[${index}].spec`, errors),
    );
  validateNonNegative(spec.replicas, 'spec.replicas', errors);
  validateNonNegative(spec.minReadySeconds, 'spec.minReadySeconds', errors);
  validateNonNegative(spec.ordinals?.start, 'spec.ordinals.start', errors);
  if (!rules.allowAnyServiceName && spec.serviceName) validateDnsLabel(spec.serviceName, 'spec.serviceName', errors);
  validateSelectorAndTemplate(spec, rules, errors);
  validateRunsForever(spec.template ?? {}, 'StatefulSet', errors);
}

function validateSelectorAndTemplate(spec: StatefulSetSpec, rules: SpecRules, errors: FieldError[]): void {
  const { selector } = spec;
  if (!selector) {
    errors.push(required('spec.selector'));
  } else {
    validateLabelSelector(selector, 'spec.selector', errors);
    if (isEmptySelector(selector))
      errors.push(invalid('spec.selector', selector, 'empty selector is invalid for statefulset'));
  }
  const template = templateOfPods(spec);
  const selects = selectsTemplate(selector, template);
  if (selects === undefined) {
    errors.push(invalid('spec.selector', selector, ''));
    return;
  }
  const { labels, annotations } = template.metadata ?? {};
  if (!selects)
    errors.push(
      invalid('spec.template.metadata.labels', sortedMap(labels), '`selector` does not match template `labels`'),
    );
  if (!rules.skipTemplate) validatePodTemplateSpec(template, 'spec.template', errors);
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

/** Returns `next` with the old values of all fields that may change. */
function withMutableOf(next: StatefulSetSpec, old: StatefulSetSpec): StatefulSetSpec {
  const result: Record<string, unknown> = { ...next };
  for (const name of mutableFields) result[name] = old[name];
  return result as unknown as StatefulSetSpec;
}

/** Kubernetes: apps validation, ValidateStatefulSetStatus. */
function validateStatus(status: StatefulSetStatus, errors: FieldError[]): void {
  for (const name of [
    'replicas',
    'readyReplicas',
    'currentReplicas',
    'updatedReplicas',
    'availableReplicas',
    'observedGeneration',
    'collisionCount',
  ] as const) {
    validateNonNegative(status[name], `status.${name}`, errors);
  }
  const replicas = status.replicas ?? 0;
  for (const name of ['readyReplicas', 'currentReplicas', 'updatedReplicas', 'availableReplicas'] as const) {
    const count = status[name] ?? 0;
    if (count > replicas) errors.push(invalid(`status.${name}`, count, 'cannot be greater than status.replicas'));
  }
  const available = status.availableReplicas ?? 0;
  if (available > (status.readyReplicas ?? 0))
    errors.push(invalid('status.availableReplicas', available, 'cannot be greater than status.readyReplicas'));
}
