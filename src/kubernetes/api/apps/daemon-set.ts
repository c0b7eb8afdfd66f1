import { defaultPodTemplate } from '../core/pod-spec/pod-spec-defaults.ts';
import {
  selectorMismatch,
  validatePodTemplateSpec,
  validateRunsForever,
} from '../core/pod-spec/template-validation.ts';
import { podTemplateWarnings } from '../core/pod-spec/warnings.ts';
import { validateCollisionCount } from '../core/replica-status-validation.ts';
import { defineResource, statusSubresource } from '../define-resource.ts';
import { present, validateCounts, validateFields, validateImmutable, validateNonNegative } from '../field-checks.ts';
import { type FieldError, invalid, notSupported, required, sortedMap } from '../field-error.ts';
import { nameIsDnsSubdomain, validateObjectMeta, validateObjectMetaUpdate } from '../object-meta-validation.ts';
import { ageColumn, column, nameColumn } from '../printers/columns.ts';
import { workloadWideColumns } from '../printers/workload-columns.ts';
import { sameValue } from '../same-value.ts';
import { undecodableError } from '../schema/decode-body.ts';
import { formatLabels, formatLabelSelector } from '../selectors/index.ts';
import { selectsLabels, validateLabelSelector } from '../selectors/validation.ts';
import {
  bumpGeneration,
  withAnnotation,
  withGeneration,
  withoutStatus,
  withSpecOf,
  withStatusOf,
} from '../strategy-parts.ts';
import type {
  DaemonSet,
  DaemonSetSpec,
  DaemonSetStatus,
  DaemonSetUpdateStrategy,
  PodTemplateSpec,
  RollingUpdateDaemonSet,
} from '../types.ts';
import { withFields } from '../with-fields.ts';
import { intOrPercentAmount, validateIntOrPercent, validateNotMoreThan100Percent } from './int-or-percent.ts';
import { notEmptySelector } from './selector-and-template-validation.ts';

/** Counts the changes of the template. It was a field of the spec; now it is an annotation that the server sets. */
export const templateGenerationAnnotation = 'deprecated.daemonset.template.generation';

const initialStatus: DaemonSetStatus = Object.freeze({
  currentNumberScheduled: 0,
  numberMisscheduled: 0,
  desiredNumberScheduled: 0,
  numberReady: 0,
});

/** Kubernetes: pkg/registry/apps/daemonset. */
export const daemonSets = defineResource<DaemonSet>({
  group: 'apps',
  resource: 'daemonsets',
  kind: 'DaemonSet',
  namespaced: true,
  shortNames: ['ds'],
  categories: ['all'],
  subresources: [statusSubresource('DaemonSet')],
  columns: [
    nameColumn,
    column(
      'Desired',
      'integer',
      'On how many nodes the pod should run.',
      ({ status }) => status?.desiredNumberScheduled ?? 0,
    ),
    column(
      'Current',
      'integer',
      'On how many of these nodes a pod is.',
      ({ status }) => status?.currentNumberScheduled ?? 0,
    ),
    column('Ready', 'integer', 'On how many nodes a pod is ready.', ({ status }) => status?.numberReady ?? 0),
    column(
      'Up-to-date',
      'integer',
      'On how many nodes the pod has the newest template.',
      ({ status }) => status?.updatedNumberScheduled ?? 0,
    ),
    column(
      'Available',
      'integer',
      'On how many nodes a pod has been ready long enough.',
      ({ status }) => status?.numberAvailable ?? 0,
    ),
    column('Node Selector', 'string', 'Labels of the nodes that get a pod.', ({ spec }) =>
      formatLabels(spec.template?.spec?.nodeSelector),
    ),
    ageColumn,
    ...workloadWideColumns<DaemonSet>(
      ({ spec }) => spec.template?.spec?.containers,
      ({ spec }) => formatLabelSelector(spec.selector),
    ),
  ],
  strategy: {
    defaults: defaultDaemonSet,
    prepareForCreate(daemonSet) {
      const generation = Math.max(1, templateGenerationOf(daemonSet));
      return withTemplateGeneration(
        withGeneration({ ...withoutStatus(daemonSet), status: initialStatus }, 1),
        generation,
      );
    },
    prepareForUpdate(next, old) {
      const templateChanged = !sameValue(next.spec.template, old.spec.template);
      const counted = withTemplateGeneration(
        withStatusOf(next, old),
        templateGenerationOf(old) + (templateChanged ? 1 : 0),
      );
      return bumpGeneration(counted, old, templateChanged || !sameValue(next.spec, old.spec));
    },
    validateCreate(daemonSet) {
      const errors = validateObjectMeta(daemonSet.metadata, true, nameIsDnsSubdomain);
      validateSpec(daemonSet.spec, errors);
      return errors;
    },
    validateUpdate(next, old) {
      const errors = validateObjectMetaUpdate(next.metadata, old.metadata);
      if (next.spec === old.spec) return errors;
      validateImmutable(next.spec.selector, old.spec.selector, 'spec.selector', errors);
      validateSpec(next.spec, errors);
      return errors;
    },
    prepareForStatusUpdate: (next, old) => withTemplateGeneration(withSpecOf(next, old), templateGenerationOf(old)),
    validateStatusUpdate(next, old) {
      const errors = validateObjectMetaUpdate(next.metadata, old.metadata);
      if (next.status) validateStatus(next.status, old.status, errors);
      return errors;
    },
    warnings(daemonSet, old) {
      const warnings: string[] = [];
      const isNew = old === undefined || templateGenerationOf(daemonSet) !== templateGenerationOf(old);
      if (isNew) podTemplateWarnings(daemonSet.spec.template, 'spec.template', warnings);
      return warnings;
    },
  },
});

/** Kubernetes: pkg/apis/apps/v1, Convert_v1_DaemonSet_To_apps_DaemonSet. */
function templateGenerationOf(daemonSet: DaemonSet): number {
  return Number(daemonSet.metadata.annotations?.[templateGenerationAnnotation] ?? 0);
}

function withTemplateGeneration(daemonSet: DaemonSet, generation: number): DaemonSet {
  return withAnnotation(daemonSet, templateGenerationAnnotation, String(generation));
}

/** Kubernetes: pkg/apis/apps/v1, SetDefaults_DaemonSet. */
function defaultDaemonSet(daemonSet: DaemonSet): DaemonSet {
  refuseWrongGeneration(daemonSet);
  const spec = daemonSet.spec ?? ({} as DaemonSetSpec);
  return withFields(daemonSet, {
    spec: withFields(spec, {
      template: defaultPodTemplate(spec.template),
      updateStrategy: defaultStrategy(spec.updateStrategy ?? {}),
      revisionHistoryLimit: spec.revisionHistoryLimit ?? 10,
    }),
  });
}

/** Throws a bad request if the annotation is not a number. As upstream, this happens before the validation. */
function refuseWrongGeneration(daemonSet: DaemonSet): void {
  const text = daemonSet.metadata?.annotations?.[templateGenerationAnnotation];
  if (text === undefined || /^[+-]?[0-9]{1,18}$/.test(text)) return;
  throw undecodableError('DaemonSet', 'v1', `strconv.ParseInt: parsing ${JSON.stringify(text)}: invalid syntax`);
}

function defaultStrategy(strategy: DaemonSetUpdateStrategy): DaemonSetUpdateStrategy {
  const type = strategy.type || 'RollingUpdate';
  if (type !== 'RollingUpdate') return strategy;
  const rolling = strategy.rollingUpdate ?? {};
  return withFields(strategy, {
    type,
    rollingUpdate: withFields(rolling, {
      maxUnavailable: rolling.maxUnavailable ?? 1,
      maxSurge: rolling.maxSurge ?? 0,
    }),
  });
}

/** Kubernetes: apps validation, ValidateDaemonSetSpec. */
function validateSpec(spec: DaemonSetSpec, errors: FieldError[]): void {
  const template: PodTemplateSpec = spec.template ?? {};
  if (spec.selector) validateLabelSelector(spec.selector, 'spec.selector', errors);
  const labels = template.metadata?.labels;
  if (selectsLabels(spec.selector, labels) === false) errors.push(selectorMismatch(sortedMap(labels)));
  notEmptySelector('daemonset')(spec.selector, 'spec.selector', errors);
  validatePodTemplateSpec(template, 'spec.template', errors);
  validateRunsForever(template, 'DaemonSet', errors);
  validateNonNegative(spec.minReadySeconds, 'spec.minReadySeconds', errors);
  validateStrategy(spec.updateStrategy ?? {}, errors);
  validateNonNegative(spec.revisionHistoryLimit, 'spec.revisionHistoryLimit', errors);
}

/** Kubernetes: apps validation, ValidateDaemonSetUpdateStrategy. */
function validateStrategy(strategy: DaemonSetUpdateStrategy, errors: FieldError[]): void {
  const path = 'spec.updateStrategy';
  if (strategy.type === 'OnDelete') return;
  if (strategy.type !== 'RollingUpdate') errors.push(notSupported(path, strategy, ['RollingUpdate', 'OnDelete']));
  else validateFields(strategy, path, errors, { rollingUpdate: present(validateRollingUpdate) });
}

function validateRollingUpdate(update: RollingUpdateDaemonSet, path: string, errors: FieldError[]): void {
  const { maxUnavailable = 0, maxSurge = 0 } = update;
  validateIntOrPercent(maxUnavailable, `${path}.maxUnavailable`, errors);
  validateIntOrPercent(maxSurge, `${path}.maxSurge`, errors);
  validateNotMoreThan100Percent(maxUnavailable, `${path}.maxUnavailable`, errors);
  validateNotMoreThan100Percent(maxSurge, `${path}.maxSurge`, errors);
  const hasUnavailable = intOrPercentAmount(maxUnavailable) !== 0;
  const hasSurge = intOrPercentAmount(maxSurge) !== 0;
  if (hasUnavailable && hasSurge)
    errors.push(invalid(`${path}.maxSurge`, maxSurge, 'may not be set when maxUnavailable is non-zero'));
  if (!hasUnavailable && !hasSurge) errors.push(required(`${path}.maxUnavailable`, 'cannot be 0 when maxSurge is 0'));
}

const statusCounts = [
  'currentNumberScheduled',
  'numberMisscheduled',
  'desiredNumberScheduled',
  'numberReady',
  'observedGeneration',
  'updatedNumberScheduled',
  'numberAvailable',
  'numberUnavailable',
  'collisionCount',
] as const;

/** Kubernetes: apps validation, ValidateDaemonSetStatusUpdate. */
function validateStatus(status: DaemonSetStatus, old: DaemonSetStatus | undefined, errors: FieldError[]): void {
  validateCounts(status, 'status', errors, statusCounts);
  validateCollisionCount(status.collisionCount, old?.collisionCount, errors);
}
