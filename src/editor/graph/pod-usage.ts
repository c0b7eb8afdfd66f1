import {
  ageText,
  type PodMetrics,
  podUsage,
  quantityMilliValue,
  quantityValue,
  restartsText,
} from '../../kubernetes/api/index.ts';
import type { PodItem } from './graph-item.ts';

/** What pods use, by namespace/name. */
export type PodUsage = Readonly<Record<string, { readonly cpuMilli: number; readonly memoryMi: number }>>;

/** The metrics API has no pages, so a cluster with more pods is not asked. */
export const measuredPodsMax = 500;

/** Takes from the pods' metrics what the graph needs. It rounds as `kubectl top` does. */
export function toPodUsage(metrics: readonly PodMetrics[]): PodUsage {
  return Object.fromEntries(
    metrics.map((pod) => {
      const { cpu = '0', memory = '0' } = podUsage(pod);
      const memoryMi = Math.floor(quantityValue(memory) / 1024 ** 2);
      return [keyOf(pod.metadata), { cpuMilli: quantityMilliValue(cpu), memoryMi }];
    }),
  );
}

/** A pod's use against its request: in words, and how much of its box is filled. Undefined if it was not measured. */
export function cpuOf(
  pod: PodItem,
  usage: PodUsage,
): { readonly text: string; readonly fillPercent: number } | undefined {
  const milli = usage[keyOf(pod)]?.cpuMilli;
  if (milli === undefined) return undefined;
  if (pod.cpuMilli === 0) return { text: `CPU ${milli}m`, fillPercent: 0 };
  const percent = Math.round((100 * milli) / pod.cpuMilli);
  return { text: `CPU ${percent}%`, fillPercent: Math.min(100, percent) };
}

/** A pod's cells of `kubectl get pods` and `kubectl top pods`. CPU and memory are undefined if it was not measured. */
export interface PodColumns {
  readonly restarts: string;
  readonly age: string;
  readonly cpu: string | undefined;
  readonly memory: string | undefined;
}

/** Formats a pod's columns. `nowMs` is the cluster's time. */
export function podColumnsOf(pod: PodItem, usage: PodUsage, nowMs: number): PodColumns {
  const used = usage[keyOf(pod)];
  return {
    restarts: restartsText(pod, nowMs),
    age: ageText(pod.createdAt, nowMs),
    cpu: used && `${used.cpuMilli}m`,
    memory: used && `${used.memoryMi}Mi`,
  };
}

const keyOf = ({ namespace, name }: Pick<Partial<PodItem>, 'namespace' | 'name'>) => `${namespace}/${name}`;
