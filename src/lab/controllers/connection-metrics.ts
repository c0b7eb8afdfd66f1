import {
  apiVersionOf,
  customMetricsApi,
  type ExternalMetricValue,
  externalMetricsApi,
  formatQuantity,
  formatTime,
  type GroupVersion,
  type KubernetesObject,
  type MetricValue,
  newStatusError,
  parseLabelSelector,
  pods,
  type ResourceRef,
  services,
} from '../../kubernetes/api/index.ts';
import type { BuiltInServer } from '../../control-plane/apiserver/index.ts';
import { type Disposable, RateWindow, serverText } from '../../base/index.ts';
import type { ApiRequest, Client } from '../../kubernetes/client/index.ts';
import type { Flow, Network } from '../../nodes/network/index.ts';
import type { Clock } from '../../platform/index.ts';

const metricName = 'connections_per_second';
/** Counting ends if nobody has asked for so long. */
const unreadMsMax = 300_000;
const measuredKinds: readonly ResourceRef<KubernetesObject>[] = [pods, services];

/**
 * Serves the custom and the external metrics API with one metric: how many connections a pod or a Service gets in a
 * second. Counting begins with the first request. Kubernetes: an adapter such as prometheus-adapter.
 */
export function connectionMetrics(
  network: Pick<Network, 'onFlow' | 'ownerOf'>,
  clock: Clock,
  client: () => Client,
): ReadonlyMap<string, BuiltInServer> {
  const rates = new ConnectionRates(network, clock);
  const find = async (kind: ResourceRef<KubernetesObject>, namespace: string, name: string, labelSelector = '') => {
    const resource = client().resource(kind);
    const found =
      name === '*'
        ? (await resource.list({ namespace, labelSelector })).items
        : [await resource.get({ namespace, name })];
    rates.keepCounting();
    return found.map(({ metadata }) => ({
      name: metadata.name,
      value: rates.of(`${kind.resource}/${namespace}/${metadata.name}`),
    }));
  };

  const readCustom = async ({ resource, namespace = '', name = '', subresource = '', query }: ApiRequest) => {
    const kind = measuredKinds.find((each) => each.resource === resource);
    if (kind === undefined || namespace === '' || subresource !== metricName)
      throw noSuchMetric(`${subresource} for ${resource}`);
    const items = (await find(kind, namespace, name, query?.labelSelector)).map(
      ({ name, value }): MetricValue => ({
        describedObject: { kind: kind.kind, namespace, name, apiVersion: 'v1' },
        metric: { name: metricName },
        timestamp: formatTime(clock.nowMs()),
        value,
      }),
    );
    return { kind: 'MetricValueList', apiVersion: apiVersionOf(customMetricsApi), metadata: {}, items };
  };

  const readExternal = async ({ resource, namespace = '', query }: ApiRequest) => {
    if (namespace === '' || resource !== metricName) throw noSuchMetric(resource);
    const selector = parseLabelSelector(query?.labelSelector ?? '');
    const timestamp = formatTime(clock.nowMs());
    const items = (await find(services, namespace, '*'))
      .map(
        ({ name, value }): ExternalMetricValue => ({ metricName, metricLabels: { service: name }, timestamp, value }),
      )
      .filter(({ metricLabels }) => selector.matches(metricLabels));
    return { kind: 'ExternalMetricValueList', apiVersion: apiVersionOf(externalMetricsApi), metadata: {}, items };
  };

  const server = (api: GroupVersion, kind: string, names: readonly string[], read: BuiltInServer['read']) => {
    const resources = names.map((name) => ({ name, singularName: '', namespaced: true, kind, verbs: ['get'] }));
    return [apiVersionOf(api), { resources, read }] as const;
  };
  const customNames = measuredKinds.map(({ resource }) => `${resource}/${metricName}`);
  return new Map([
    server(customMetricsApi, 'MetricValueList', customNames, readCustom),
    server(externalMetricsApi, 'ExternalMetricValueList', [metricName], readExternal),
  ]);
}

function noSuchMetric(what: string): Error {
  const known = serverText('the lab has only {0}, for pods and services', metricName);
  return newStatusError(404, 'NotFound', `the server could not find the metric ${what}: ${known}`);
}

/** Counts the connections that arrive, by `pods/NAMESPACE/NAME` and `services/NAMESPACE/NAME`. */
class ConnectionRates {
  private readonly network: Pick<Network, 'onFlow' | 'ownerOf'>;
  private readonly clock: Clock;
  private readonly counters = new Map<string, { total: number; readonly window: RateWindow }>();
  private counting: Disposable | undefined;
  private sinceMs = 0;
  private readMs = 0;

  constructor(network: Pick<Network, 'onFlow' | 'ownerOf'>, clock: Clock) {
    this.network = network;
    this.clock = clock;
  }

  /** Starts to count, or goes on. Forgets those who have got no connections lately. */
  keepCounting(): void {
    this.readMs = this.clock.nowMs();
    if (this.counting === undefined) this.sinceMs = this.readMs;
    this.counting ??= this.network.onFlow((flow) => this.count(flow));
    for (const [key, { window }] of this.counters) if (window.rate(this.readMs).perMs === 0) this.counters.delete(key);
  }

  /** Connections in a second, as a quantity. */
  of(key: string): string {
    const perMs = this.counters.get(key)?.window.rate(this.clock.nowMs()).perMs ?? 0;
    return formatQuantity({ nanos: BigInt(Math.round(perMs * 1e6)) * 10n ** 6n, format: 'DecimalSI' });
  }

  private count({ outcome, servicePortName, endpoint, ip }: Flow): void {
    const nowMs = this.clock.nowMs();
    if (nowMs - this.readMs > unreadMsMax) {
      this.counting?.dispose();
      this.counting = undefined;
      this.counters.clear();
      return;
    }
    if (outcome !== 'connected') return;
    const pod = this.network.ownerOf(endpoint?.ip ?? ip)?.pod;
    if (pod !== undefined) this.add(`pods/${pod.namespace}/${pod.name}`, nowMs);
    if (servicePortName !== undefined) this.add(`services/${servicePortName.split(':')[0]}`, nowMs);
  }

  private add(key: string, nowMs: number): void {
    const counter: { total: number; readonly window: RateWindow } = this.counters.get(key) ?? {
      total: 0,
      window: new RateWindow(this.sinceMs, () => counter.total),
    };
    this.counters.set(key, counter);
    counter.window.advance(nowMs);
    counter.total++;
  }
}
