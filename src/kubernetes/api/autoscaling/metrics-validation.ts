import { parseApiVersion } from '../api-version.ts';
import { validateContainerResourceName } from '../core/resource-names.ts';
import {
  allOf,
  fields,
  must,
  needed,
  oneOf,
  optional,
  validateAboveZero,
  validateDnsLabel,
  validateFields,
  validatePathSegment,
} from '../field-checks.ts';
import { type FieldError, forbidden, invalid, required } from '../field-error.ts';
import { isQuantity, parseQuantity } from '../quantity.ts';
import type { CrossVersionObjectReference, MetricSpec, MetricTarget } from '../types.ts';

/** Exceptions for the apiVersion of a reference. Kubernetes: CrossVersionObjectReferenceValidationOptions. */
export interface ReferenceRules {
  readonly allowEmptyGroup: boolean;
  readonly allowAnyVersion: boolean;
}

/** Kubernetes: autoscaling validation, ValidateCrossVersionObjectReference. */
export function validateReference(
  reference: Partial<CrossVersionObjectReference> | undefined,
  rules: ReferenceRules,
  path: string,
  errors: FieldError[],
): void {
  validateFields(reference ?? {}, path, errors, {
    kind: needed(validatePathSegment),
    name: needed(validatePathSegment),
  });
  const apiVersion = reference?.apiVersion ?? '';
  const text = apiVersionError(apiVersion, rules);
  if (text !== undefined) errors.push(invalid(`${path}.apiVersion`, apiVersion, text));
}

/** Kubernetes: autoscaling validation, ValidateAPIVersion. */
export function apiVersionError(apiVersion: string, rules: ReferenceRules): string | undefined {
  if (rules.allowAnyVersion) return undefined;
  const parsed = parseApiVersion(apiVersion);
  if (parsed === undefined) return `unexpected GroupVersion string: ${apiVersion}`;
  return parsed.group === '' && !rules.allowEmptyGroup ? 'apiVersion must specify API group' : undefined;
}

/** The types of metrics and their fields, in upstream's order. */
const sources = [
  ['Object', 'object'],
  ['External', 'external'],
  ['Pods', 'pods'],
  ['Resource', 'resource'],
  ['ContainerResource', 'containerResource'],
] as const;
const sourceTypes = sources.map(([type]) => type as string).sort();

/** Kubernetes: autoscaling validation, validateMetrics. */
export function validateMetrics(
  metrics: readonly MetricSpec[],
  minReplicas: number | undefined,
  rules: ReferenceRules,
  path: string,
  errors: FieldError[],
): void {
  metrics.forEach((metric, index) => validateMetric(metric, rules, `${path}[${index}]`, errors));
  const scalesFromZero = metrics.some((metric) => metric.type === 'Object' || metric.type === 'External');
  if (minReplicas === 0 && !scalesFromZero)
    errors.push(
      forbidden(path, 'must specify at least one Object or External metric to support scaling to zero replicas'),
    );
}

function validateMetric(metric: MetricSpec, rules: ReferenceRules, path: string, errors: FieldError[]): void {
  const { type } = metric;
  validateFields(metric, path, errors, {
    type: allOf(needed(undefined, 'must specify a metric source type'), oneOf(sourceTypes)),
  });
  const given = sources.map(([, field]) => field).filter((field) => metric[field]);
  const first = given[0];
  if (first !== undefined) validateSource(metric, first, rules, `${path}.${first}`, errors);
  const expected = sources.find(([name]) => name === type)?.[1];
  // Upstream reports an unknown type a second time.
  if (expected === undefined) oneOf(sourceTypes)(type, `${path}.type`, errors);
  else if (!metric[expected])
    errors.push(required(`${path}.${expected}`, 'must populate information for the given metric source'));
  if (given.length === 1) return;
  for (const field of given)
    if (field !== expected) errors.push(forbidden(`${path}.${field}`, 'must populate the given metric source only'));
}

function validateSource(
  metric: MetricSpec,
  field: (typeof sources)[number][1],
  rules: ReferenceRules,
  path: string,
  errors: FieldError[],
): void {
  if (field === 'object' && metric.object) {
    const { describedObject, metric: identifier, target = noTarget } = metric.object;
    validateReference(describedObject, rules, `${path}.describedObject`, errors);
    validateMetricName(identifier?.name, `${path}.metric.name`, errors);
    validateTarget(target, `${path}.target`, errors);
    if (target.value === undefined && target.averageValue === undefined) {
      errors.push(required(`${path}.target.averageValue`, 'must set either a target value or averageValue'));
    }
  } else if (field === 'external' && metric.external) {
    const { metric: identifier, target = noTarget } = metric.external;
    validateMetricName(identifier?.name, `${path}.metric.name`, errors);
    validateTarget(target, `${path}.target`, errors);
    if (target.value === undefined && target.averageValue === undefined)
      errors.push(
        required(`${path}.target.averageValue`, 'must set either a target value for metric or a per-pod target'),
      );
    if (target.value !== undefined && target.averageValue !== undefined)
      errors.push(forbidden(`${path}.target.value`, 'may not set both a target value for metric and a per-pod target'));
  } else if (field === 'pods' && metric.pods) {
    const { metric: identifier, target = noTarget } = metric.pods;
    validateMetricName(identifier?.name, `${path}.metric.name`, errors);
    validateTarget(target, `${path}.target`, errors);
    if (target.averageValue === undefined)
      errors.push(required(`${path}.target.averageValue`, 'must specify a positive target averageValue'));
  } else if (field === 'resource' && metric.resource) {
    if (!metric.resource.name) errors.push(required(`${path}.name`, 'must specify a resource name'));
    validateResourceTarget(metric.resource.target ?? noTarget, path, errors);
  } else if (metric.containerResource) {
    validateFields(metric.containerResource, path, errors, {
      name: needed(validateContainerResourceName, 'must specify a resource name'),
      container: needed(validateDnsLabel, 'must specify a container'),
    });
    validateResourceTarget(metric.containerResource.target ?? noTarget, path, errors);
  }
}

const noTarget: MetricTarget = Object.freeze({ type: '' });

function validateResourceTarget(target: MetricTarget, path: string, errors: FieldError[]): void {
  validateTarget(target, `${path}.target`, errors);
  const { averageUtilization, averageValue } = target;
  if (averageUtilization === undefined && averageValue === undefined) {
    errors.push(
      required(`${path}.target.averageUtilization`, 'must set either a target raw value or a target utilization'),
    );
  }
  if (averageUtilization !== undefined && averageValue !== undefined) {
    errors.push(
      forbidden(`${path}.target.averageValue`, 'may not set both a target raw value and a target utilization'),
    );
  }
}

const targetTypes = ['Utilization', 'Value', 'AverageValue'];
const validateAmount = must((text: string) => isQuantity(text) && parseQuantity(text).nanos > 0n, 'must be positive');

/** Kubernetes: autoscaling validation, validateMetricTarget. */
const validateTarget = fields<MetricTarget>({
  type: allOf(
    needed(undefined, 'must specify a metric target type'),
    must((type) => targetTypes.includes(type), 'must be either Utilization, Value, or AverageValue'),
  ),
  value: validateAmount,
  averageValue: validateAmount,
  averageUtilization: optional(validateAboveZero),
});

const validateMetricName = needed(validatePathSegment, 'must specify a metric name');
