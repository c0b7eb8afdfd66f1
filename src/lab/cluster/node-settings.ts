import { labelZone, type Node, nodeCountMax } from '../../kubernetes/api/index.ts';
import { nodeAllocatable, nodeLabels, type NodeSettings } from '../../nodes/kubelet/index.ts';
import type { NodeSource } from '../controllers/autoscaler/index.ts';

/** The nodes take turns. A zone is only a label: all nodes run on this machine. */
const zones = ['zone-a', 'zone-b', 'zone-c'];
/** A cluster that starts with at most so many nodes has the addresses that courses show. */
export const smallNodesMax = 200;
const nodeCpu = 4;
const nodeMemoryBytes = 8 * 1024 ** 3;
/** Where pods reach the API server: on the first node. Kubernetes: --secure-port 6443. */
export const apiAddress = { ip: nodeIp(0), port: 6443 } as const;
export const serviceCidr = '10.96.0.0/12';
export const controlPlaneNode = nodeName(0);

/** The range of all pods' addresses, with a /24 for each node. Kubernetes: --cluster-cidr. */
export function podRangeFor(nodeCount: number): { readonly cidr: string; readonly nodesMax: number } {
  return nodeCount <= smallNodesMax
    ? { cidr: '10.244.0.0/16', nodesMax: 256 }
    : { cidr: '10.224.0.0/11', nodesMax: nodeCountMax };
}

/** The nodes that can be added to a cluster that has started with so many. */
export function nodeSourceAfter(firstIndex: number): NodeSource {
  return {
    zoneCount: zones.length,
    next(count, taken) {
      const found: Node[] = [];
      for (let index = firstIndex; found.length < count && index < podRangeFor(firstIndex).nodesMax; index++) {
        const settings = nodeSettings(index);
        const metadata = { name: settings.name, labels: nodeLabels(settings) };
        if (!taken.has(settings.name))
          found.push({ metadata, spec: {}, status: { allocatable: nodeAllocatable(settings) } } as Node);
      }
      return found;
    },
  };
}

function nodeName(index: number): string {
  return `node-${index + 1}`;
}

/** The name, addresses and size of the node with this index, from 0 up. */
export function nodeSettings(index: number): NodeSettings {
  return {
    name: nodeName(index),
    internalIp: nodeIp(index),
    // From 10.244.0.0 up. After 10.255 it goes on at 10.224.
    podCidr: `10.${224 + ((20 + (index >> 8)) % 32)}.${index % 256}.0/24`,
    labels: { [labelZone]: zones[index % zones.length] as string },
    cpu: nodeCpu,
    memoryBytes: nodeMemoryBytes,
  };
}

/** The real machine has the address .1, like the gateway of a container network. */
function nodeIp(index: number): string {
  return `172.18.${Math.floor(index / 250)}.${(index % 250) + 2}`;
}
