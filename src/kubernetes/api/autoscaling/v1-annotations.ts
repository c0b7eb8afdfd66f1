import type { JsonObject } from '../../../base/index.ts';
import type { KubernetesObject } from '../meta.ts';
import type { HorizontalPodAutoscalerBehavior, HorizontalPodAutoscalerCondition, HPAScalingRules } from '../types.ts';
import { definedFields, withField } from '../with-fields.ts';
import { integer, items, part, quantity, read, string } from './annotation-reader.ts';

const prefix = 'autoscaling.alpha.kubernetes.io/';

/** Annotations for everything that has no field in autoscaling/v1. Kubernetes: pkg/apis/autoscaling, annotations.go. */
export const metricsAnnotation = `${prefix}metrics`;
export const currentMetricsAnnotation = `${prefix}current-metrics`;
export const conditionsAnnotation = `${prefix}conditions`;
export const behaviorAnnotation = `${prefix}behavior`;

const names = [
  metricsAnnotation,
  currentMetricsAnnotation,
  conditionsAnnotation,
  behaviorAnnotation,
  `${prefix}scale-down-tolerance`,
  `${prefix}scale-up-tolerance`,
];

/**
 * Removes these annotations, because they only repeat fields of the object.
 * Kubernetes: DropRoundTripHorizontalPodAutoscalerAnnotations.
 */
export function withoutV1Annotations<T extends KubernetesObject>(object: T): T {
  const { annotations } = object.metadata;
  if (annotations === undefined || !names.some((name) => annotations[name] !== undefined)) return object;
  const kept = Object.fromEntries(Object.entries(annotations).filter(([name]) => !names.includes(name)));
  return {
    ...object,
    metadata: withField(object.metadata, 'annotations', Object.keys(kept).length > 0 ? kept : undefined),
  };
}

/** Writes the behavior with Go's field names, including fields that are not set. */
export function behaviorToJson({ scaleUp, scaleDown }: HorizontalPodAutoscalerBehavior): unknown {
  return { ScaleUp: rulesToJson(scaleUp), ScaleDown: rulesToJson(scaleDown) };
}

function rulesToJson(rules: HPAScalingRules | undefined): unknown {
  if (!rules) return null;
  const policies =
    rules.policies?.map(({ type, value, periodSeconds }) => ({
      Type: type ?? '',
      Value: value ?? 0,
      PeriodSeconds: periodSeconds ?? 0,
    })) ?? null;
  return {
    StabilizationWindowSeconds: rules.stabilizationWindowSeconds ?? null,
    SelectPolicy: rules.selectPolicy ?? null,
    Policies: policies,
    Tolerance: rules.tolerance ?? null,
  };
}

/** Writes a condition with the fields in Go's order. */
export function conditionToJson({ type = '', status = '', ...rest }: HorizontalPodAutoscalerCondition): unknown {
  const { lastTransitionTime = null, reason, message } = rest;
  return { type, status, lastTransitionTime, reason: reason || undefined, message: message || undefined };
}

/** Reads the behavior. Returns undefined if it is invalid or empty. */
export function behaviorFromJson(text: string): HorizontalPodAutoscalerBehavior | undefined {
  const behavior = read(`[${text}]`, (fields) => ({
    ...part(fields, 'scaleUp', rulesFromJson),
    ...part(fields, 'scaleDown', rulesFromJson),
  }))?.[0];
  return behavior === undefined || Object.keys(behavior).length === 0 ? undefined : behavior;
}

function rulesFromJson(fields: JsonObject): HPAScalingRules {
  return definedFields({
    stabilizationWindowSeconds: integer(fields, 'stabilizationWindowSeconds'),
    selectPolicy: string(fields, 'selectPolicy') || undefined,
    policies: items(fields, 'policies', (item) => ({
      type: string(item, 'type'),
      value: integer(item, 'value') ?? 0,
      periodSeconds: integer(item, 'periodSeconds') ?? 0,
    })),
    tolerance: quantity(fields, 'tolerance'),
  });
}

/** Reads the conditions. Returns undefined if they are invalid. */
export function conditionsFromJson(text: string): readonly HorizontalPodAutoscalerCondition[] | undefined {
  return read(text, (fields) => ({
    type: string(fields, 'type'),
    status: string(fields, 'status'),
    ...definedFields({
      lastTransitionTime: string(fields, 'lastTransitionTime') || undefined,
      reason: string(fields, 'reason') || undefined,
      message: string(fields, 'message') || undefined,
    }),
  }));
}
