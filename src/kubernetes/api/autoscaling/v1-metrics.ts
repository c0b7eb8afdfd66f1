// Writes metrics into annotations of autoscaling/v1 and reads them. Kubernetes: pkg/apis/autoscaling/v1, conversion.go.
import type { JsonObject } from '../../../base/index.ts';
import { parseQuantity } from '../quantity.ts';
import type {
  CrossVersionObjectReference,
  LabelSelector,
  MetricIdentifier,
  MetricSpec,
  MetricStatus,
  MetricTarget,
  MetricValueStatus,
} from '../types.ts';
import { definedFields } from '../with-fields.ts';
import { field, fieldsOf, integer, part, quantity, read, string } from './annotation-reader.ts';

type Json = Record<string, unknown>;

/** Converts a metric for the annotation, with the fields in Go's order. */
export function metricToV1(metric: MetricSpec): Json {
  const { object, pods, resource, containerResource, external } = metric;
  return definedFields({
    type: metric.type,
    object: object && {
      target: referenceOf(object.describedObject),
      metricName: object.metric?.name ?? '',
      targetValue: object.target?.value ?? '0',
      selector: object.metric?.selector,
      averageValue: object.target?.averageValue,
    },
    pods: pods && {
      metricName: pods.metric?.name ?? '',
      targetAverageValue: pods.target?.averageValue ?? '0',
      selector: pods.metric?.selector,
    },
    resource: resource && {
      name: resource.name ?? '',
      targetAverageUtilization: resource.target?.averageUtilization,
      targetAverageValue: resource.target?.averageValue,
    },
    containerResource: containerResource && {
      name: containerResource.name ?? '',
      targetAverageUtilization: containerResource.target?.averageUtilization,
      targetAverageValue: containerResource.target?.averageValue,
      container: containerResource.container ?? '',
    },
    external: external && {
      metricName: external.metric?.name ?? '',
      metricSelector: external.metric?.selector,
      targetValue: external.target?.value,
      targetAverageValue: external.target?.averageValue,
    },
  });
}

/** Converts a metric's status for the annotation, with the fields in Go's order. */
export function statusToV1(status: MetricStatus): Json {
  const { object, pods, resource, containerResource, external } = status;
  return definedFields({
    type: status.type,
    object: object && {
      target: referenceOf(object.describedObject),
      metricName: object.metric?.name ?? '',
      currentValue: object.current?.value ?? '0',
      selector: object.metric?.selector,
      averageValue: object.current?.averageValue,
    },
    pods: pods && {
      metricName: pods.metric?.name ?? '',
      currentAverageValue: pods.current?.averageValue ?? '0',
      selector: pods.metric?.selector,
    },
    resource: resource && {
      name: resource.name ?? '',
      currentAverageUtilization: resource.current?.averageUtilization,
      currentAverageValue: resource.current?.averageValue ?? '0',
    },
    containerResource: containerResource && {
      name: containerResource.name ?? '',
      currentAverageUtilization: containerResource.current?.averageUtilization,
      currentAverageValue: containerResource.current?.averageValue ?? '0',
      container: containerResource.container ?? '',
    },
    external: external && {
      metricName: external.metric?.name ?? '',
      metricSelector: external.metric?.selector,
      currentValue: external.current?.value ?? '0',
      currentAverageValue: external.current?.averageValue,
    },
  });
}

function referenceOf(reference: CrossVersionObjectReference | undefined): Json {
  return { kind: reference?.kind ?? '', name: reference?.name ?? '', apiVersion: reference?.apiVersion || undefined };
}

/** Reads a list of metrics from an annotation. Returns undefined if it is invalid. */
export function metricsFromV1(text: string): readonly MetricSpec[] | undefined {
  return read(
    text,
    (item): MetricSpec => ({
      type: string(item, 'type'),
      ...part(item, 'object', (source) => {
        const averageValue = quantity(source, 'averageValue');
        const value = quantity(source, 'targetValue') ?? '0';
        // v1 always has a value. A zero together with an average means that there is no value.
        const keepsValue = averageValue === undefined || parseQuantity(value).nanos !== 0n;
        const type = averageValue === undefined ? 'Value' : 'AverageValue';
        return {
          describedObject: reference(source, 'target'),
          metric: identifier(source, 'selector'),
          target: { type, ...definedFields({ value: keepsValue ? value : undefined, averageValue }) },
        };
      }),
      ...part(item, 'pods', (source) => ({
        metric: identifier(source, 'selector'),
        target: { type: 'AverageValue', averageValue: quantity(source, 'targetAverageValue') ?? '0' },
      })),
      ...part(item, 'resource', (source) => ({ name: string(source, 'name'), target: resourceTarget(source) })),
      ...part(item, 'containerResource', (source) => ({
        name: string(source, 'name'),
        container: string(source, 'container'),
        target: resourceTarget(source),
      })),
      ...part(item, 'external', (source) => {
        const value = quantity(source, 'targetValue');
        const amounts = definedFields({ value, averageValue: quantity(source, 'targetAverageValue') });
        const type = value === undefined ? 'AverageValue' : 'Value';
        return { metric: identifier(source, 'metricSelector'), target: { type, ...amounts } };
      }),
    }),
  );
}

/** Reads a list of measured metrics from an annotation. Returns undefined if it is invalid. */
export function statusesFromV1(text: string): readonly MetricStatus[] | undefined {
  return read(
    text,
    (item): MetricStatus => ({
      type: string(item, 'type'),
      ...part(item, 'object', (source) => ({
        describedObject: reference(source, 'target'),
        metric: identifier(source, 'selector'),
        current: currentValues(source, 'averageValue'),
      })),
      ...part(item, 'pods', (source) => ({
        metric: identifier(source, 'selector'),
        current: { averageValue: quantity(source, 'currentAverageValue') ?? '0' },
      })),
      ...part(item, 'resource', (source) => ({ name: string(source, 'name'), current: resourceCurrent(source) })),
      ...part(item, 'containerResource', (source) => ({
        name: string(source, 'name'),
        container: string(source, 'container'),
        current: resourceCurrent(source),
      })),
      ...part(item, 'external', (source) => ({
        metric: identifier(source, 'metricSelector'),
        current: currentValues(source, 'currentAverageValue'),
      })),
    }),
  );
}

function reference(source: JsonObject, name: string): CrossVersionObjectReference {
  const fields = fieldsOf(field(source, name)) ?? {};
  const apiVersion = string(fields, 'apiVersion');
  return { kind: string(fields, 'kind'), name: string(fields, 'name'), ...(apiVersion === '' ? {} : { apiVersion }) };
}

function identifier(source: JsonObject, selectorName: string): MetricIdentifier {
  const selector = fieldsOf(field(source, selectorName)) as LabelSelector | undefined;
  return { name: string(source, 'metricName'), ...(selector === undefined ? {} : { selector }) };
}

function resourceTarget(source: JsonObject): MetricTarget {
  const averageUtilization = integer(source, 'targetAverageUtilization');
  const amounts = definedFields({ averageValue: quantity(source, 'targetAverageValue'), averageUtilization });
  return { type: averageUtilization === undefined ? 'AverageValue' : 'Utilization', ...amounts };
}

function resourceCurrent(source: JsonObject): MetricValueStatus {
  const averageValue = quantity(source, 'currentAverageValue') ?? '0';
  return definedFields({ averageValue, averageUtilization: integer(source, 'currentAverageUtilization') });
}

function currentValues(source: JsonObject, averageName: string): MetricValueStatus {
  return definedFields({ value: quantity(source, 'currentValue') ?? '0', averageValue: quantity(source, averageName) });
}
