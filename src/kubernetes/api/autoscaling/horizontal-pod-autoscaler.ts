import { defineResource, statusSubresource } from '../define-resource.ts';
import { atLeast, needed, optional, validateCounts, validateFields } from '../field-checks.ts';
import { type FieldError, invalid } from '../field-error.ts';
import { nameIsDnsSubdomain, validateObjectMeta, validateObjectMetaUpdate } from '../object-meta-validation.ts';
import { ageColumn, column, nameColumn } from '../printers/columns.ts';
import { withoutStatus, withSpecOf, withStatusOf } from '../strategy-parts.ts';
import type {
  HorizontalPodAutoscaler,
  HorizontalPodAutoscalerSpec,
  HorizontalPodAutoscalerStatus,
  MetricSpec,
} from '../types.ts';
import { withFields } from '../with-fields.ts';
import { defaultBehavior, validateBehavior } from './behavior.ts';
import { metricsText } from './targets-column.ts';
import { apiVersionError, type ReferenceRules, validateMetrics, validateReference } from './metrics-validation.ts';
import { withoutV1Annotations } from './v1-annotations.ts';

const initialStatus: HorizontalPodAutoscalerStatus = Object.freeze({ currentMetrics: [], desiredReplicas: 0 });

/** The default metric: 80 % of the requested CPU. */
export const defaultMetrics: readonly MetricSpec[] = Object.freeze([
  { type: 'Resource', resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization: 80 } } },
]);

/** The version that is stored. Kubernetes: pkg/registry/autoscaling/horizontalpodautoscaler. */
export const horizontalPodAutoscalers = defineResource<HorizontalPodAutoscaler>({
  group: 'autoscaling',
  version: 'v2',
  resource: 'horizontalpodautoscalers',
  kind: 'HorizontalPodAutoscaler',
  namespaced: true,
  shortNames: ['hpa'],
  categories: ['all'],
  subresources: [statusSubresource('HorizontalPodAutoscaler')],
  columns: [
    nameColumn,
    column(
      'Reference',
      'string',
      'Scaled object.',
      ({ spec }) => `${spec.scaleTargetRef?.kind ?? ''}/${spec.scaleTargetRef?.name ?? ''}`,
    ),
    column('Targets', 'string', 'Measured and wanted values.', metricsText),
    column('MinPods', 'string', 'Lowest number of pods.', ({ spec }) =>
      spec.minReplicas === undefined ? '<unset>' : String(spec.minReplicas),
    ),
    column('MaxPods', 'string', 'Highest number of pods.', ({ spec }) => spec.maxReplicas ?? 0),
    column('Replicas', 'string', 'How many pods there are.', ({ status }) => status?.currentReplicas ?? 0),
    ageColumn,
  ],
  strategy: {
    defaults: (autoscaler) => withoutV1Annotations(defaultAutoscaler(autoscaler)),
    prepareForCreate: (autoscaler) => ({ ...withoutStatus(autoscaler), status: initialStatus }),
    prepareForUpdate: withStatusOf,
    validateCreate(autoscaler) {
      const errors = validateObjectMeta(autoscaler.metadata, true, nameIsDnsSubdomain);
      validateSpec(autoscaler.spec, undefined, errors);
      return errors;
    },
    validateUpdate(next, old) {
      const errors = validateObjectMetaUpdate(next.metadata, old.metadata);
      if (next.spec !== old.spec) validateSpec(next.spec, old.spec, errors);
      return errors;
    },
    prepareForStatusUpdate: withSpecOf,
    validateStatusUpdate(next, old) {
      const errors = validateObjectMetaUpdate(next.metadata, old.metadata);
      validateCounts(next.status ?? {}, 'status', errors, ['currentReplicas', 'desiredReplicas']);
      return errors;
    },
  },
});

/** Kubernetes: pkg/apis/autoscaling/v2, SetDefaults_HorizontalPodAutoscaler. */
function defaultAutoscaler(autoscaler: HorizontalPodAutoscaler): HorizontalPodAutoscaler {
  const spec = autoscaler.spec ?? ({} as HorizontalPodAutoscalerSpec);
  return withFields(autoscaler, {
    spec: withFields(spec, {
      minReplicas: spec.minReplicas ?? 1,
      metrics: spec.metrics?.length ? spec.metrics : defaultMetrics,
      behavior: spec.behavior && defaultBehavior(spec.behavior),
    }),
  });
}

/** Kubernetes: autoscaling validation, validateHorizontalPodAutoscalerSpec, with the strategy's options. */
function validateSpec(
  spec: HorizontalPodAutoscalerSpec,
  old: HorizontalPodAutoscalerSpec | undefined,
  errors: FieldError[],
): void {
  const { minReplicas, maxReplicas = 0 } = spec;
  // The feature gate for scaling to zero is off, so 0 is only allowed if the old object has it.
  const minReplicasMin = old?.minReplicas === 0 ? 0 : 1;
  validateFields(spec, 'spec', errors, {
    minReplicas: optional(atLeast(minReplicasMin, `must be greater than or equal to ${minReplicasMin}`)),
    maxReplicas: needed(atLeast(1, 'must be greater than or equal to 1'), 'must be set and greater than 0'),
  });
  if (minReplicas !== undefined && maxReplicas < minReplicas)
    errors.push(invalid('spec.maxReplicas', maxReplicas, 'must be greater than or equal to `minReplicas`'));
  validateReference(spec.scaleTargetRef, targetRules(spec, old), 'spec.scaleTargetRef', errors);
  validateMetrics(spec.metrics ?? [], minReplicas, objectRules(old), 'spec.metrics', errors);
  validateBehavior(spec.behavior, 'spec.behavior', errors);
}

function targetRules(
  { scaleTargetRef }: HorizontalPodAutoscalerSpec,
  old: HorizontalPodAutoscalerSpec | undefined,
): ReferenceRules {
  const before = old?.scaleTargetRef;
  const isSame =
    old !== undefined && before?.apiVersion === scaleTargetRef?.apiVersion && before?.kind === scaleTargetRef?.kind;
  return { allowAnyVersion: isSame, allowEmptyGroup: !isSame && scaleTargetRef?.kind === 'ReplicationController' };
}

function objectRules(old: HorizontalPodAutoscalerSpec | undefined): ReferenceRules {
  const rules: ReferenceRules = { allowAnyVersion: false, allowEmptyGroup: true };
  const wasWrong = old?.metrics?.some(
    ({ type, object }) =>
      type === 'Object' &&
      object !== undefined &&
      apiVersionError(object.describedObject?.apiVersion ?? '', rules) !== undefined,
  );
  return wasWrong === true ? { ...rules, allowAnyVersion: true } : rules;
}
