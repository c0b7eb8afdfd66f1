import { addQuantities, compareQuantities, isQuantity, parseQuantity, type Quantity } from '../quantity.ts';
import type { Pod } from '../types.ts';

/** The resources that decide the QoS class. */
const qosResources = ['cpu', 'memory'] as const;

/** The QoS class of a pod: Guaranteed, Burstable or BestEffort. Kubernetes: pkg/apis/core/helper/qos, ComputePodQOS. */
export function qosClass({ spec }: Pod): string {
  const requests = new Map<string, Quantity>();
  const limits = new Map<string, Quantity>();
  let guaranteed = true;
  // If the pod itself has resources, only these count.
  const lists = spec.resources ? [[spec]] : [spec.containers, spec.initContainers];
  for (const list of lists) {
    for (const { resources } of list ?? []) {
      let limitCount = 0;
      for (const name of qosResources) {
        const request = positive(resources?.requests?.[name]);
        if (request !== undefined) add(requests, name, request);
        const limit = positive(resources?.limits?.[name]);
        if (limit !== undefined) {
          add(limits, name, limit);
          limitCount += 1;
        }
      }
      if (limitCount < qosResources.length) guaranteed = false;
    }
  }
  if (requests.size === 0 && limits.size === 0) return 'BestEffort';
  if (guaranteed) {
    for (const [name, request] of requests) {
      const limit = limits.get(name);
      if (limit === undefined || compareQuantities(limit, request) !== 0) guaranteed = false;
    }
  }
  return guaranteed && requests.size === limits.size ? 'Guaranteed' : 'Burstable';
}

function positive(text: string | undefined): Quantity | undefined {
  if (text === undefined || !isQuantity(text)) return undefined;
  const quantity = parseQuantity(text);
  return quantity.nanos > 0n ? quantity : undefined;
}

function add(sums: Map<string, Quantity>, name: string, quantity: Quantity): void {
  const sum = sums.get(name);
  sums.set(name, sum === undefined ? quantity : addQuantities(sum, quantity));
}
