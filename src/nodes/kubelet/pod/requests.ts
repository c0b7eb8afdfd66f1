import { type Container, type PodSpec, quantityMilliValue, quantityValue } from '../../../kubernetes/api/index.ts';

/**
 * What a pod requests of its node: the sum of its containers or the largest init container, whichever is more. Sidecars
 * count in both. A request of the whole pod replaces that amount. Kubernetes: component-helpers/resource, PodRequests.
 */
export function podRequests(spec: PodSpec): { readonly milliCpu: number; readonly memoryBytes: number } {
  return {
    milliCpu: podRequest(spec, 'cpu', quantityMilliValue),
    memoryBytes: podRequest(spec, 'memory', quantityValue),
  };
}

function podRequest(spec: PodSpec, resource: string, valueOf: (text: string) => number): number {
  const request = (container: Container) => {
    const text = container.resources?.requests?.[resource] ?? container.resources?.limits?.[resource];
    return text === undefined ? 0 : valueOf(text);
  };
  let sidecars = 0;
  let initMax = 0;
  for (const container of spec.initContainers ?? []) {
    if (container.restartPolicy === 'Always') sidecars += request(container);
    initMax = Math.max(initMax, sidecars + (container.restartPolicy === 'Always' ? 0 : request(container)));
  }
  const overhead = spec.overhead?.[resource];
  const containers = spec.containers.reduce((sum, container) => sum + request(container), 0);
  const own = spec.resources?.requests?.[resource];
  const amount = own === undefined ? Math.max(containers + sidecars, initMax) : valueOf(own);
  return amount + (overhead === undefined ? 0 : valueOf(overhead));
}
