import type { GroupVersion } from '../api-version.ts';
import type { ObjectReference } from '../types.ts';

/** The API for metrics of pods and other objects: `namespaces/NAMESPACE/RESOURCE/NAME/METRIC`. */
export const customMetricsApi: GroupVersion = { group: 'custom.metrics.k8s.io', version: 'v1beta2' };
/** The API for metrics that belong to no object: `namespaces/NAMESPACE/METRIC`. */
export const externalMetricsApi: GroupVersion = { group: 'external.metrics.k8s.io', version: 'v1beta1' };

/** An item of a MetricValueList. Kubernetes: k8s.io/metrics, custom_metrics. */
export interface MetricValue {
  readonly describedObject: ObjectReference;
  readonly metric: { readonly name: string };
  readonly timestamp: string;
  readonly windowSeconds?: number;
  readonly value: string;
}

/** An item of an ExternalMetricValueList. Kubernetes: k8s.io/metrics, external_metrics. */
export interface ExternalMetricValue {
  readonly metricName: string;
  readonly metricLabels: Readonly<Record<string, string>>;
  readonly timestamp: string;
  readonly value: string;
}
