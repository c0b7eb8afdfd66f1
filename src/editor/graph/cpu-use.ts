import { type PodMetrics, podUsage, quantityMilliValue } from '../../kubernetes/api/index.ts';
import type { PodItem } from './graph-item.ts';

/** The CPU that pods use, in thousandths, by namespace/name. */
export type CpuUse = Readonly<Record<string, number>>;

/** Takes from the pods' metrics what the graph needs. */
export function toCpuUse(metrics: readonly PodMetrics[]): CpuUse {
  return Object.fromEntries(
    metrics.map((pod) => [keyOf(pod.metadata), quantityMilliValue(podUsage(pod)['cpu'] ?? '0')]),
  );
}

/** A pod's use against its request: in words, and how much of its box is filled. Undefined if it was not measured. */
export function cpuOf(pod: PodItem, use: CpuUse): { readonly text: string; readonly fillPercent: number } | undefined {
  const milli = use[keyOf(pod)];
  if (milli === undefined) return undefined;
  if (pod.cpuMilli === 0) return { text: `CPU ${milli}m`, fillPercent: 0 };
  const percent = Math.round((100 * milli) / pod.cpuMilli);
  return { text: `CPU ${percent}%`, fillPercent: Math.min(100, percent) };
}

const keyOf = ({ namespace, name }: Pick<Partial<PodItem>, 'namespace' | 'name'>) => `${namespace}/${name}`;
