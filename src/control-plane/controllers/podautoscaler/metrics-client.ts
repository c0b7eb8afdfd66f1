import { parseDuration } from '../../../formats/index.ts';
import {
  type CrossVersionObjectReference,
  customMetricsApi,
  type ExternalMetricValue,
  externalMetricsApi,
  type MetricIdentifier,
  type MetricValue,
  parseTime,
  type PodMetrics,
  podMetrics,
  quantityMilliValue,
  selectorOf,
} from '../../../kubernetes/api/index.ts';
import { messageOf } from '../../../base/index.ts';
import type { ApiRequest, Transport } from '../../../kubernetes/client/index.ts';
import { resourceOfKind, type ServedResources } from '../shared/served-resources.ts';
import { type MeasuredResource, type PodSample, type PodSamples, sum } from './replica-calculator.ts';

/**
 * Reads the three metrics APIs in one namespace. All values are in thousandths. Each method rejects if it gets no
 * value. Kubernetes: podautoscaler/metrics, restMetricsClient.
 */
export class MetricsClient {
  private readonly transport: Transport;
  private readonly resources: ServedResources;
  private readonly namespace: string;

  constructor(transport: Transport, resources: ServedResources, namespace: string) {
    this.transport = transport;
    this.resources = resources;
    this.namespace = namespace;
  }

  async resource({ name, container }: MeasuredResource, labelSelector: string): Promise<PodSamples> {
    const { group, version, resource } = podMetrics;
    const request = { verb: 'list', group, version, resource, query: { labelSelector } } as const;
    const samples = new Map<string, PodSample>();
    for (const { metadata, containers, timestamp, window } of await this.read<PodMetrics>('resource', request)) {
      const counted = containers.filter((each) => container === undefined || each.name === container);
      if (counted.length === 0 || counted.some(({ usage }) => usage[name] === undefined)) continue;
      const value = sum(counted.map(({ usage }) => quantityMilliValue(usage[name] ?? '0')));
      samples.set(metadata.name, { value, timeMs: parseTime(timestamp), windowMs: parseDuration(window) });
    }
    return samples;
  }

  async pods(metric: MetricIdentifier, labelSelector: string): Promise<PodSamples> {
    const items = await this.custom(metric, 'pods', '*', labelSelector);
    return new Map(
      items.map(({ describedObject: { name = '' }, value, timestamp, windowSeconds = 60 }) => [
        name,
        { value: quantityMilliValue(value), timeMs: parseTime(timestamp), windowMs: windowSeconds * 1000 },
      ]),
    );
  }

  async object(metric: MetricIdentifier, described: CrossVersionObjectReference): Promise<number> {
    const { group, resource } = resourceOfKind(this.resources, described.apiVersion ?? '', described.kind) ?? {};
    if (resource === undefined) throw new Error(`no matches for kind "${described.kind}"`);
    const [item] = await this.custom(metric, group === '' ? resource : `${resource}.${group}`, described.name, '');
    return quantityMilliValue(item?.value ?? '0');
  }

  async external(metric: MetricIdentifier): Promise<number> {
    const query = { labelSelector: selectorText(metric) };
    const request = { ...externalMetricsApi, verb: 'list', resource: metric.name, query } as const;
    const items = await this.read<ExternalMetricValue>('external', request);
    return sum(items.map(({ value }) => quantityMilliValue(value)));
  }

  private custom(metric: MetricIdentifier, resource: string, name: string, labelSelector: string) {
    const query = { labelSelector, metricLabelSelector: selectorText(metric) };
    const request = { ...customMetricsApi, verb: 'get', resource, name, subresource: metric.name, query } as const;
    return this.read<MetricValue>('custom', request);
  }

  private async read<T>(api: string, request: ApiRequest): Promise<readonly T[]> {
    const answer = await this.transport.request({ ...request, namespace: this.namespace }).catch((error: unknown) => {
      throw new Error(`unable to fetch metrics from ${api} metrics API: ${messageOf(error)}`);
    });
    const { items } = answer as { readonly items?: readonly T[] };
    if (!Array.isArray(items) || items.length === 0) throw new Error(`no metrics returned from ${api} metrics API`);
    return items;
  }
}

const selectorText = ({ selector }: MetricIdentifier) => (selector ? selectorOf(selector).toString() : '');
