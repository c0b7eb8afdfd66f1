import {
  type AutoscalingV1HorizontalPodAutoscaler,
  canonicalQuantity,
  type HorizontalPodAutoscaler,
  type HPAScalingRules,
  type KubernetesObject,
  type MetricSpec,
  type MetricStatus,
  type MetricTarget,
  type MetricValueStatus,
} from '../../../kubernetes/api/index.ts';
import { type DescribeContext, read, readObject } from './context.ts';
import type { Description } from './description-writer.ts';
import { writeHead } from './metadata.ts';

/** Describes the autoscaler's version v2 if the server has it. Kubernetes: HorizontalPodAutoscalerDescriber. */
export async function describeAutoscaler(
  out: Description,
  autoscaler: KubernetesObject,
  context: DescribeContext,
): Promise<void> {
  if (autoscaler.apiVersion === 'autoscaling/v2') return describeV2(out, autoscaler as HorizontalPodAutoscaler);
  const { name, namespace } = autoscaler.metadata;
  const newer = await readObject<HorizontalPodAutoscaler>(context, read.autoscalers, name, namespace).catch(
    () => undefined,
  );
  if (newer !== undefined) describeV2(out, newer);
  else describeV1(out, autoscaler as AutoscalingV1HorizontalPodAutoscaler);
}

function describeV1(out: Description, autoscaler: AutoscalingV1HorizontalPodAutoscaler): void {
  writeTarget(out, autoscaler);
  const target = autoscaler.spec?.targetCPUUtilizationPercentage;
  if (target !== undefined) {
    out.field(0, 'Target CPU utilization', `${target}%`);
    out.field(0, 'Current CPU utilization', `${autoscaler.status?.currentCPUUtilizationPercentage ?? '<unknown>'}%`);
  }
  writeBounds(out, autoscaler);
  writeReplicas(out, autoscaler);
}

function describeV2(out: Description, autoscaler: HorizontalPodAutoscaler): void {
  const { spec, status } = autoscaler;
  writeTarget(out, autoscaler);
  out.field(0, 'Metrics', '( current / target )');
  for (const [index, metric] of (spec?.metrics ?? []).entries())
    writeMetric(out, metric, status?.currentMetrics?.[index]);
  writeBounds(out, autoscaler);
  if (spec?.behavior) {
    out.line(0, 'Behavior:');
    writeBehavior(out, 'Scale Up', spec.behavior.scaleUp);
    writeBehavior(out, 'Scale Down', spec.behavior.scaleDown);
  }
  writeReplicas(out, autoscaler);
  if (!status?.conditions?.length) return;
  out.line(0, 'Conditions:');
  const rows = status.conditions.map(({ type, status: value, reason, message }) => [type, value, reason, message]);
  out.table(1, ['Type', 'Status', 'Reason', 'Message'], rows);
}

type EitherVersion = HorizontalPodAutoscaler | AutoscalingV1HorizontalPodAutoscaler;

function writeTarget(out: Description, autoscaler: EitherVersion): void {
  writeHead(out, autoscaler);
  out.field(0, 'CreationTimestamp', out.times.long(autoscaler.metadata.creationTimestamp));
  const { kind, name } = autoscaler.spec?.scaleTargetRef ?? { kind: '', name: '' };
  out.field(0, 'Reference', `${kind}/${name}`);
}

function writeBounds(out: Description, { spec }: EitherVersion): void {
  out.field(0, 'Min replicas', spec?.minReplicas ?? '<unset>');
  out.field(0, 'Max replicas', spec?.maxReplicas ?? 0);
}

function writeReplicas(out: Description, { spec, status }: EitherVersion): void {
  const counts = `${status?.currentReplicas ?? 0} current / ${status?.desiredReplicas ?? 0} desired`;
  out.field(0, `${spec?.scaleTargetRef.kind ?? ''} pods`, counts);
}

/** A metric with its current value and its target. Kubernetes: describeHorizontalPodAutoscalerV2. */
function writeMetric(out: Description, metric: MetricSpec, status: MetricStatus | undefined): void {
  const { external, pods, object, resource, containerResource } = metric;
  if (metric.type === 'External' && external) {
    const title = JSON.stringify(external.metric.name);
    const kind = external.target.averageValue === undefined ? 'value' : 'averageValue';
    const current = status?.external?.current;
    const isKnown = kind === 'value' || Boolean(current?.averageValue);
    writeValues(out, title, kind, external.target, isKnown ? current : undefined);
  } else if (metric.type === 'Pods' && pods) {
    const title = `${JSON.stringify(pods.metric.name)} on pods`;
    out.field(1, title, valuesText('averageValue', pods.target, status?.pods?.current));
  } else if (metric.type === 'Object' && object) {
    const { kind, name } = object.describedObject;
    const value = object.target.type === 'AverageValue' ? 'averageValue' : 'value';
    writeValues(out, `"${object.metric.name}" on ${kind}/${name}`, value, object.target, status?.object?.current);
  } else if (metric.type === 'Resource' && resource) {
    writeResource(out, `resource ${resource.name} on pods`, resource.target, status?.resource?.current);
  } else if (metric.type === 'ContainerResource' && containerResource) {
    const { name, container, target } = containerResource;
    const title = `resource ${name} of container "${container}" on pods`;
    writeResource(out, title, target, status?.containerResource?.current);
  } else out.line(1, `<unknown metric type ${JSON.stringify(metric.type)}>`);
}

type Value = 'value' | 'averageValue';

function writeValues(
  out: Description,
  title: string,
  kind: Value,
  target: MetricTarget,
  current: MetricValueStatus | undefined,
): void {
  const what = kind === 'value' ? '(target value)' : '(target average value)';
  out.field(1, `${title} ${what}`, valuesText(kind, target, current));
}

function valuesText(kind: Value, target: MetricTarget, current: MetricValueStatus | undefined): string {
  return `${current ? quantityText(current[kind]) : '<unknown>'} / ${quantityText(target[kind])}`;
}

const quantityText = (quantity: string | undefined) => (quantity === undefined ? '<nil>' : canonicalQuantity(quantity));

function writeResource(
  out: Description,
  title: string,
  target: MetricTarget,
  current: MetricValueStatus | undefined,
): void {
  if (target.averageValue !== undefined) return out.field(1, title, valuesText('averageValue', target, current));
  const percentage = current?.averageUtilization;
  const now = percentage === undefined ? '<unknown>' : `${percentage}% (${quantityText(current?.averageValue)})`;
  const wanted = target.averageUtilization === undefined ? '<auto>' : `${target.averageUtilization}%`;
  out.field(1, `${title}  (as a percentage of request)`, `${now} / ${wanted}`);
}

/** Kubernetes: printDirectionBehavior. */
function writeBehavior(out: Description, direction: string, rules: HPAScalingRules | undefined): void {
  if (!rules) return;
  out.line(1, `${direction}:`);
  if (rules.stabilizationWindowSeconds !== undefined)
    out.line(2, `Stabilization Window: ${rules.stabilizationWindowSeconds} seconds`);
  if (!rules.policies?.length) return;
  out.line(2, `Select Policy: ${rules.selectPolicy ?? 'Max'}`);
  out.line(2, 'Policies:');
  for (const { type, value, periodSeconds } of rules.policies)
    out.line(3, `- Type: ${type}`, `Value: ${value}`, `Period: ${periodSeconds} seconds`);
}
