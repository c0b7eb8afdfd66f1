// How many pods one metric asks for. All values are in thousandths. Kubernetes: podautoscaler, ReplicaCalculator.
import {
  formatQuantity,
  type HPAScalingRules,
  isPodReady,
  lastingContainers,
  parseOptionalTime,
  parseQuantity,
  type Pod,
  podCondition,
  podRequests,
  quantityMilliValue,
} from '../../../kubernetes/api/index.ts';

/** Kubernetes: --horizontal-pod-autoscaler-cpu-initialization-period. */
const cpuInitializationMs = 300_000;
/** Kubernetes: --horizontal-pod-autoscaler-initial-readiness-delay. */
const initialReadinessMs = 30_000;
/** Kubernetes: --horizontal-pod-autoscaler-tolerance. */
const defaultTolerance = 0.1;

/** The metric of one pod: the average of the window that ends at timeMs. */
export interface PodSample {
  readonly value: number;
  readonly timeMs: number;
  readonly windowMs: number;
}

/** By the name of the pod. */
export type PodSamples = ReadonlyMap<string, PodSample>;

/** The workload as it is now. */
export interface Workload {
  readonly replicas: number;
  readonly pods: readonly Pod[];
  /** By what share a metric may be below or above its target without any effect. */
  readonly tolerance: { readonly down: number; readonly up: number };
  readonly nowMs: number;
}

/** Which resource counts. Without a container: that of the whole pod. */
export interface MeasuredResource {
  readonly name: string;
  readonly container?: string;
}

type Values = ReadonlyMap<string, number>;

/** For a target in percent of the pods' requests. Throws if it can't be computed. */
export function replicasForUtilization(
  workload: Workload,
  samples: PodSamples,
  resource: MeasuredResource,
  targetPercent: number,
): { readonly replicas: number; readonly percent: number; readonly average: number } {
  const groups = groupPods(workload, samples, resource.name === 'cpu');
  const requests = new Map(workload.pods.map((pod) => [pod.metadata.name, requestOf(pod, resource)]));
  const percentOf = (values: Values) => {
    const requested = sum([...values.keys()].map((name) => requests.get(name) ?? 0));
    if (requested === 0) throw new Error('no metrics returned matched known pods');
    return Math.floor((sum(values.values()) * 100) / requested);
  };
  const replicas = replicasForGroups(
    workload,
    groups,
    (values) => percentOf(values) / targetPercent,
    (name) => Math.floor(((requests.get(name) ?? 0) * Math.max(100, targetPercent)) / 100),
  );
  return { replicas, percent: percentOf(groups.ready), average: averageOf(groups.ready) };
}

/** For a target that each pod should have on average. Throws if it can't be computed. */
export function replicasForAverage(
  workload: Workload,
  samples: PodSamples,
  target: number,
  isCpu: boolean,
): { readonly replicas: number; readonly average: number } {
  const groups = groupPods(workload, samples, isCpu);
  const replicas = replicasForGroups(
    workload,
    groups,
    (values) => averageOf(values) / target,
    () => target,
  );
  return { replicas, average: averageOf(groups.ready) };
}

/** For one value that should be at its target. Throws if the workload has no pods. */
export function replicasForValue(workload: Workload, value: number, target: number): number {
  const ratio = value / target;
  if (workload.replicas === 0) return Math.ceil(ratio);
  if (isTolerated(workload, ratio)) return workload.replicas;
  if (workload.pods.length === 0) throw new Error(`unable to calculate ready pods: ${noPodsText}`);
  return Math.ceil(ratio * workload.pods.filter((pod) => pod.status?.phase === 'Running' && isPodReady(pod)).length);
}

/** For one value that is shared among the pods that exist, each of which should get the target. */
export function replicasForShare(
  workload: Workload,
  existing: number,
  value: number,
  target: number,
): { readonly replicas: number; readonly average: number } {
  return {
    replicas: isTolerated(workload, value / (target * existing)) ? existing : Math.ceil(value / target),
    average: Math.ceil(value / Math.max(1, existing)),
  };
}

const noPodsText = 'no pods returned by selector while calculating replica count';

interface PodGroups {
  readonly ready: Values;
  readonly unready: readonly string[];
  /** They should have a metric, but have none. */
  readonly missing: readonly string[];
}

/** Pods that have failed or are being deleted are in no group. Kubernetes: groupPods. */
function groupPods({ pods, nowMs }: Workload, samples: PodSamples, isCpu: boolean): PodGroups {
  if (pods.length === 0) throw new Error(noPodsText);
  const groups = { ready: new Map<string, number>(), unready: [] as string[], missing: [] as string[] };
  for (const pod of pods) {
    const { name, deletionTimestamp } = pod.metadata;
    const sample = samples.get(name);
    if (deletionTimestamp !== undefined || pod.status?.phase === 'Failed') continue;
    if (pod.status?.phase === 'Pending') groups.unready.push(name);
    else if (sample === undefined) groups.missing.push(name);
    else if (isCpu && isStarting(pod, sample, nowMs)) groups.unready.push(name);
    else groups.ready.set(name, sample.value);
  }
  return groups;
}

/** A program that starts often uses much CPU, which says nothing about the load. */
function isStarting(pod: Pod, sample: PodSample, nowMs: number): boolean {
  const ready = podCondition(pod, 'Ready');
  const startMs = parseOptionalTime(pod.status?.startTime);
  if (ready === undefined || startMs === undefined) return true;
  const changeMs = parseOptionalTime(ready.lastTransitionTime) ?? 0;
  return startMs + cpuInitializationMs > nowMs
    ? ready.status === 'False' || sample.timeMs < changeMs + sample.windowMs
    : ready.status === 'False' && startMs + initialReadinessMs > changeMs;
}

/** Pods without a usable metric get the value that makes the change smaller: 0 on the way up, `fullValue` down. */
function replicasForGroups(
  workload: Workload,
  { ready, unready, missing }: PodGroups,
  ratioOf: (values: Values) => number,
  fullValue: (pod: string) => number,
): number {
  if (ready.size === 0) throw new Error('did not receive metrics for targeted pods (pods might be unready)');
  const ratio = ratioOf(ready);
  const values = new Map(ready);
  if (ratio > 1) for (const name of [...missing, ...unready]) values.set(name, 0);
  if (ratio < 1) for (const name of missing) values.set(name, fullValue(name));
  const carefulRatio = ratioOf(values);
  if (isTolerated(workload, carefulRatio)) return workload.replicas;
  const replicas = Math.ceil(carefulRatio * values.size);
  if (values.size === ready.size) return replicas;
  const hasTurned = (ratio - 1) * (carefulRatio - 1) < 0 || (carefulRatio - 1) * (replicas - workload.replicas) < 0;
  return hasTurned ? workload.replicas : replicas;
}

function isTolerated({ tolerance }: Workload, ratio: number): boolean {
  return ratio >= 1 - tolerance.down && ratio <= 1 + tolerance.up;
}

/** Kubernetes: calculateRequests. */
function requestOf(pod: Pod, { name, container }: MeasuredResource): number {
  const { resources } = pod.spec;
  if (container === undefined && Object.keys(resources?.requests ?? {}).length > 0) {
    const request = podRequests(pod).get(name);
    if (request === undefined) throw new Error(`missing pod-level request for ${name} in Pod ${pod.metadata.name}`);
    return quantityMilliValue(formatQuantity(request));
  }
  const counted = lastingContainers(pod).filter((each) => container === undefined || each.name === container);
  if (counted.length === 0) throw new Error(`container ${container} not found in Pod ${pod.metadata.name}`);
  return sum(
    counted.map((each) => {
      const request = each.resources?.requests?.[name];
      if (request === undefined)
        throw new Error(`missing request for ${name} in container ${each.name} of Pod ${pod.metadata.name}`);
      return quantityMilliValue(request);
    }),
  );
}

const averageOf = (values: Values) => Math.floor(sum(values.values()) / values.size);

/** Adds up numbers. */
export function sum(values: Iterable<number>): number {
  return [...values].reduce((total, value) => total + value, 0);
}

/** The tolerance in one direction: that of its rules, or the default. */
export function toleranceOf(rules: HPAScalingRules | undefined): number {
  return rules?.tolerance === undefined ? defaultTolerance : Number(parseQuantity(rules.tolerance).nanos) / 1e9;
}
