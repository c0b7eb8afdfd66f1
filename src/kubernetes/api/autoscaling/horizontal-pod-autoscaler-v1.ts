import { defineResource, statusSubresource } from '../define-resource.ts';
import type { ColumnDefinition } from '../resource-definition.ts';
import { goJson } from '../json-object.ts';
import { sameValue } from '../same-value.ts';
import { withAnnotation } from '../strategy-parts.ts';
import type {
  AutoscalingV1HorizontalPodAutoscaler,
  HorizontalPodAutoscaler,
  HorizontalPodAutoscalerCondition,
  HorizontalPodAutoscalerSpec,
  HorizontalPodAutoscalerStatus,
  MetricSpec,
  MetricStatus,
} from '../types.ts';
import { definedFields } from '../with-fields.ts';
import { defaultMetrics, horizontalPodAutoscalers } from './horizontal-pod-autoscaler.ts';
import {
  behaviorAnnotation,
  behaviorFromJson,
  behaviorToJson,
  conditionsAnnotation,
  conditionsFromJson,
  conditionToJson,
  currentMetricsAnnotation,
  metricsAnnotation,
  withoutV1Annotations,
} from './v1-annotations.ts';
import { metricsFromV1, metricToV1, statusesFromV1, statusToV1 } from './v1-metrics.ts';

type V1 = AutoscalingV1HorizontalPodAutoscaler;
const { strategy } = horizontalPodAutoscalers;

/**
 * The old version, which has fields only for CPU. Everything else is in annotations. Objects are stored as
 * autoscaling/v2, and its rules apply. Kubernetes: pkg/apis/autoscaling/v1.
 */
export const horizontalPodAutoscalersV1 = defineResource<V1>({
  group: 'autoscaling',
  resource: 'horizontalpodautoscalers',
  kind: 'HorizontalPodAutoscaler',
  namespaced: true,
  shortNames: ['hpa'],
  categories: ['all'],
  subresources: [statusSubresource('HorizontalPodAutoscaler')],
  conversion: { toStorage: toV2, fromStorage: (stored) => toV1(stored as HorizontalPodAutoscaler) },
  columns: horizontalPodAutoscalers.columns.map(
    (column): ColumnDefinition<V1> => ({
      ...column,
      cell: (autoscaler, nowMs) => column.cell(toV2(autoscaler), nowMs),
    }),
  ),
  strategy: {
    defaults: defaultAutoscaler,
    prepareForCreate: (autoscaler) => toV1(strategy.prepareForCreate(toV2(autoscaler))),
    prepareForUpdate: (next, old) => toV1(strategy.prepareForUpdate(toV2(next), toV2(old))),
    validateCreate: (autoscaler) => strategy.validateCreate(toV2(autoscaler)),
    validateUpdate: (next, old) => strategy.validateUpdate(toV2(next), toV2(old)),
    prepareForStatusUpdate: (next, old) => toV1(strategy.prepareForStatusUpdate?.(toV2(next), toV2(old)) ?? toV2(next)),
    validateStatusUpdate: (next, old) => strategy.validateStatusUpdate?.(toV2(next), toV2(old)) ?? [],
  },
});

/** Converts to v2 and back, because the conversions set many defaults. Kubernetes: defaults.go. */
function defaultAutoscaler(autoscaler: V1): V1 {
  const spec: V1['spec'] =
    autoscaler.spec?.minReplicas === undefined ? { ...autoscaler.spec, minReplicas: 1 } : autoscaler.spec;
  const stored = toV1(toV2(spec === autoscaler.spec ? autoscaler : { ...autoscaler, spec }));
  return sameValue(stored, autoscaler) ? autoscaler : stored;
}

function isCpuUtilization(metric: MetricSpec): boolean {
  return (
    metric.type === 'Resource' &&
    metric.resource?.name === 'cpu' &&
    metric.resource.target?.averageUtilization !== undefined
  );
}

/** Kubernetes: Convert_autoscaling_HorizontalPodAutoscaler_To_v1_HorizontalPodAutoscaler. */
function toV1(autoscaler: HorizontalPodAutoscaler): V1 {
  const { spec, status } = autoscaler;
  const others = (spec.metrics ?? []).filter((metric) => !isCpuUtilization(metric));
  // If there are several CPU metrics, the last one counts.
  const cpu = (spec.metrics ?? []).filter(isCpuUtilization).at(-1)?.resource?.target.averageUtilization;
  const { metrics: _metrics, behavior, ...kept } = spec;
  let result: V1 = {
    ...withoutV1Annotations(autoscaler),
    apiVersion: 'autoscaling/v1',
    spec: { ...kept, ...(cpu === undefined ? {} : { targetCPUUtilizationPercentage: cpu }) },
    ...(status === undefined ? {} : { status: statusToV1Fields(status) }),
  } as V1;
  const write = (name: string, value: unknown) => {
    result = withAnnotation(result, name, goJson(value));
  };
  if (others.length > 0) write(metricsAnnotation, others.map(metricToV1));
  if (status?.currentMetrics?.length) write(currentMetricsAnnotation, status.currentMetrics.map(statusToV1));
  if (behavior) write(behaviorAnnotation, behaviorToJson(behavior));
  if (status?.conditions?.length) write(conditionsAnnotation, status.conditions.map(conditionToJson));
  return result;
}

function statusToV1Fields(status: HorizontalPodAutoscalerStatus): V1['status'] {
  const { currentMetrics = [], conditions: _conditions, currentReplicas = 0, ...kept } = status;
  const cpu = currentMetrics
    .filter(
      ({ type, resource }) =>
        type === 'Resource' && resource?.name === 'cpu' && resource.current?.averageUtilization !== undefined,
    )
    .at(-1);
  const utilization = cpu?.resource?.current.averageUtilization;
  return { ...kept, currentReplicas, ...definedFields({ currentCPUUtilizationPercentage: utilization }) };
}

const converted = new WeakMap<V1, HorizontalPodAutoscaler>();

/** Kubernetes: Convert_v1_HorizontalPodAutoscaler_To_autoscaling_HorizontalPodAutoscaler. */
function toV2(autoscaler: V1): HorizontalPodAutoscaler {
  let result = converted.get(autoscaler);
  if (result === undefined) {
    result = convertToV2(autoscaler);
    converted.set(autoscaler, result);
  }
  return result;
}

function convertToV2(autoscaler: V1): HorizontalPodAutoscaler {
  const { targetCPUUtilizationPercentage: cpu, ...kept } = autoscaler.spec ?? {};
  const annotations = autoscaler.metadata.annotations ?? {};
  const readAnnotation = <T>(name: string, reader: (text: string) => T | undefined): T | undefined => {
    const text = annotations[name];
    return text === undefined ? undefined : reader(text);
  };
  const cpuMetrics: readonly MetricSpec[] =
    cpu === undefined
      ? []
      : [{ type: 'Resource', resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization: cpu } } }];
  const metrics = [...(readAnnotation(metricsAnnotation, metricsFromV1) ?? []), ...cpuMetrics];
  const behavior = readAnnotation(behaviorAnnotation, behaviorFromJson);
  const spec = {
    ...kept,
    metrics: metrics.length > 0 ? metrics : defaultMetrics,
    ...(behavior === undefined ? {} : { behavior }),
  } as HorizontalPodAutoscalerSpec;
  const status = statusToV2(
    autoscaler.status,
    readAnnotation(currentMetricsAnnotation, statusesFromV1),
    readAnnotation(conditionsAnnotation, conditionsFromJson),
  );
  const { status: _status, ...rest } = withoutV1Annotations(autoscaler);
  return { ...rest, apiVersion: 'autoscaling/v2', spec, ...(status === undefined ? {} : { status }) };
}

function statusToV2(
  status: V1['status'],
  measured: readonly MetricStatus[] | undefined,
  conditions: readonly HorizontalPodAutoscalerCondition[] | undefined,
): HorizontalPodAutoscalerStatus | undefined {
  if (status === undefined && measured === undefined && conditions === undefined) return undefined;
  const {
    currentCPUUtilizationPercentage: cpu,
    currentReplicas = 0,
    ...kept
  } = status ?? ({ desiredReplicas: 0 } as NonNullable<V1['status']>);
  const cpuMetrics: readonly MetricStatus[] =
    cpu === undefined ? [] : [{ type: 'Resource', resource: { name: 'cpu', current: { averageUtilization: cpu } } }];
  return {
    ...kept,
    ...(currentReplicas === 0 ? {} : { currentReplicas }),
    currentMetrics: measured ?? cpuMetrics,
    ...(conditions === undefined ? {} : { conditions }),
  };
}
