import {
  type ContainerResourceMetricSource,
  type ExternalMetricSource,
  formatQuantity,
  type MetricSpec,
  type MetricStatus,
  type MetricTarget,
  type MetricValueStatus,
  type ObjectMetricSource,
  type PodsMetricSource,
  quantityMilliValue,
  type ResourceMetricSource,
} from '../../../kubernetes/api/index.ts';
import { messageOf } from '../../../base/index.ts';
import { goSelectorText } from '../shared/selector-text.ts';
import type { MetricsClient } from './metrics-client.ts';
import {
  replicasForAverage,
  replicasForShare,
  replicasForUtilization,
  replicasForValue,
  type Workload,
} from './replica-calculator.ts';

/** Everything that is needed to judge a metric. */
export interface Situation {
  readonly workload: Workload;
  /** How many pods the workload reports in its status. */
  readonly existing: number;
  readonly namespace: string;
  readonly selector: string;
  readonly metrics: MetricsClient;
}

/** The number of pods that one metric asks for. */
export interface Proposal {
  readonly replicas: number;
  /** The metric's name in events and conditions. */
  readonly name: string;
  readonly status: MetricStatus;
}

/** Reads a metric and compares it with its target. Rejects with upstream's text. Kubernetes: computeReplicasForMetric. */
export function propose(metric: MetricSpec, situation: Situation): Promise<Proposal> {
  const { type, resource, containerResource, pods, object, external } = metric;
  if (type === 'Resource' && resource) return fromResource(resource, situation);
  if (type === 'ContainerResource' && containerResource) return fromResource(containerResource, situation);
  if (type === 'Pods' && pods) return fromPods(pods, situation);
  if (type === 'Object' && object) return fromObject(object, situation);
  if (type === 'External' && external) return fromExternal(external, situation);
  return Promise.reject(new Error(`unknown metric source type "${type}"`));
}

/** The start of the message that says why no metric could be used. */
export function failureText({ type, resource, containerResource, external }: MetricSpec): string {
  if (type === 'Resource') return `failed to get ${resource?.name} resource metric value`;
  if (type === 'ContainerResource') return `failed to get ${containerResource?.container} container metric value`;
  if (type === 'External') return `failed to get ${external?.metric.name} external metric value`;
  return `failed to get ${type.toLowerCase()} metric value`;
}

async function fromResource(
  source: ResourceMetricSource | ContainerResourceMetricSource,
  { workload, metrics, selector }: Situation,
): Promise<Proposal> {
  const { name, target } = source;
  const title = `${name} ${'container' in source ? 'container ' : ''}resource`;
  const statusOf = (current: MetricValueStatus): MetricStatus =>
    'container' in source
      ? { type: 'ContainerResource', containerResource: { name, current, container: source.container } }
      : { type: 'Resource', resource: { name, current } };
  const read = () => explained(`unable to get metrics for resource ${name}`, () => metrics.resource(source, selector));
  const { averageValue, averageUtilization = 0 } = target;
  if (averageValue !== undefined) {
    const { replicas, average } = await explained(`failed to get ${name} usage`, async () =>
      replicasForAverage(workload, await read(), quantityMilliValue(averageValue), name === 'cpu'),
    );
    return { replicas, name: title, status: statusOf({ averageValue: quantityOf(average) }) };
  }
  const { replicas, average, percent } = await explained(`failed to get ${name} utilization`, async () =>
    replicasForUtilization(workload, await read(), source, averageUtilization),
  );
  return {
    replicas,
    name: `${title} utilization (percentage of request)`,
    status: statusOf({ averageValue: quantityOf(average), averageUtilization: Math.min(percent, 2 ** 31 - 1) }),
  };
}

async function fromPods({ metric, target }: PodsMetricSource, situation: Situation): Promise<Proposal> {
  const { workload, metrics, selector } = situation;
  const samples = await explained(`unable to get metric ${metric.name}`, () => metrics.pods(metric, selector));
  const wanted = quantityMilliValue(target.averageValue ?? '0');
  const { replicas, average } = replicasForAverage(workload, samples, wanted, false);
  const status = { type: 'Pods', pods: { metric, current: { averageValue: quantityOf(average) } } };
  return { replicas, name: `pods metric ${metric.name}`, status };
}

async function fromObject(source: ObjectMetricSource, situation: Situation): Promise<Proposal> {
  const { metric, target, describedObject } = source;
  const { kind, name } = describedObject;
  const value = await explained(
    `unable to get metric ${metric.name}: ${kind} on ${situation.namespace} ${name}`,
    () => situation.metrics.object(metric, describedObject),
    '/',
  );
  const { replicas, current } = compare(value, target, target.type === 'AverageValue', situation);
  return {
    replicas,
    // Upstream calls it external if the target is an average.
    name:
      current.value === undefined
        ? `external metric ${metric.name}(${goSelectorText(metric.selector)})`
        : `${kind} metric ${metric.name}`,
    status: { type: 'Object', object: { metric, current, describedObject } },
  };
}

async function fromExternal({ metric, target }: ExternalMetricSource, situation: Situation): Promise<Proposal> {
  const selector = goSelectorText(metric.selector);
  const value = await explained(`unable to get external metric ${situation.namespace}/${metric.name}/${selector}`, () =>
    situation.metrics.external(metric),
  );
  const { replicas, current } = compare(value, target, target.averageValue !== undefined, situation);
  const status = { type: 'External', external: { metric, current } };
  return { replicas, name: `external metric ${metric.name}(${selector})`, status };
}

/** Compares a single value with its target. isShared: the target is for each pod. */
function compare(
  value: number,
  target: MetricTarget,
  isShared: boolean,
  { workload, existing }: Situation,
): { readonly replicas: number; readonly current: MetricValueStatus } {
  const wanted = isShared ? target.averageValue : target.value;
  if (wanted === undefined)
    throw new Error('invalid object metric source: neither a value target nor an average value target was set');
  if (!isShared)
    return {
      replicas: replicasForValue(workload, value, quantityMilliValue(wanted)),
      current: { value: quantityOf(value) },
    };
  const { replicas, average } = replicasForShare(workload, existing, value, quantityMilliValue(wanted));
  return { replicas, current: { averageValue: quantityOf(average) } };
}

/** Puts a text before the message of a failure. */
function explained<T>(text: string, run: () => Promise<T>, separator = ': '): Promise<T> {
  return run().catch((error: unknown) => {
    throw new Error(`${text}${separator}${messageOf(error)}`);
  });
}

const quantityOf = (thousandths: number) =>
  formatQuantity({ nanos: BigInt(thousandths) * 10n ** 6n, format: 'DecimalSI' });
