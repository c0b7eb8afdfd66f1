import type { KubernetesObject } from '../meta.ts';
import { addQuantities, formatQuantity, parseQuantity } from '../quantity.ts';

// This file has no definitions of kinds, so a program that only reads metrics does not load all schemas.

/** Quantities by the name of the resource: cpu and memory. */
export type ResourceUsage = Readonly<Record<string, string>>;

export interface Measured extends KubernetesObject {
  /** CPU is the average of the `window` that ends at this time. */
  readonly timestamp: string;
  readonly window: string;
}

export interface NodeMetrics extends Measured {
  readonly usage: ResourceUsage;
}

export interface PodMetrics extends Measured {
  readonly containers: readonly { readonly name: string; readonly usage: ResourceUsage }[];
}

/** Adds up cpu and memory. */
export function totalUsage(usages: readonly ResourceUsage[]): ResourceUsage {
  const total = (name: string) =>
    formatQuantity(usages.map((each) => parseQuantity(each[name] ?? '0')).reduce(addQuantities, parseQuantity('0')));
  return { cpu: total('cpu'), memory: total('memory') };
}

/** What all containers of a pod use together. */
export function podUsage({ containers }: PodMetrics): ResourceUsage {
  return totalUsage(containers.map((container) => container.usage));
}
