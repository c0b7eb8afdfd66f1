import {
  compareQuantities,
  type Node,
  parseQuantity,
  type Pod,
  podRequests,
  quantityMilliValue,
  quantityValue,
  formatQuantity,
} from '../../../../kubernetes/api/index.ts';
import type { ResourceCache } from '../../watchcache/index.ts';
import type { AdmissionPlugin } from '../chain.ts';
import { forbid } from '../forbidden.ts';

const osLabel = 'kubernetes.io/os';

/** A running pod may not grow larger than what its node can hold. Kubernetes: plugin/pkg/admission/podresize. */
export function podResize(nodes: ResourceCache): AdmissionPlugin {
  return {
    name: 'PodResizeValidator',
    handles: ['UPDATE pods/resize'],
    validate(call, object, old) {
      const pod = object as Pod;
      const { nodeName = '' } = pod.spec;
      if (nodeName === '' || pod.metadata.generation === old?.metadata.generation) return;
      const node = nodes.objects.get('', nodeName)?.object as Node | undefined;
      if (node === undefined) throw forbid(call, `node ${JSON.stringify(nodeName)} not found`);
      const os = node.metadata.labels?.[osLabel] ?? 'linux';
      if (os !== 'linux')
        throw forbid(
          call,
          `pod resize is only supported on linux nodes, node ${JSON.stringify(nodeName)} is ${JSON.stringify(os)}`,
          { reason: 'UnsupportedPlatform' },
        );
      const excess = [
        excessOf('cpu', quantityMilliValue, pod, node),
        excessOf('memory', quantityValue, pod, node),
      ].filter((text) => text !== undefined);
      if (excess.length > 0)
        throw forbid(call, `node didn't have enough allocatable resources: ${excess.join('; ')}`, {
          reason: 'NodeCapacity',
        });
    },
  };
}

/** Kubernetes: validateRequestsWithinAllocatable. */
function excessOf(name: string, valueOf: (text: string) => number, pod: Pod, node: Node): string | undefined {
  const allocatable = node.status?.allocatable?.[name] ?? '0';
  const requested = podRequests({ ...pod, status: {} }).get(name);
  if (requested === undefined || compareQuantities(requested, parseQuantity(allocatable)) <= 0) return undefined;
  return `${name}, requested: ${valueOf(formatQuantity(requested))}, allocatable: ${valueOf(allocatable)}`;
}
