import { ingressAddon } from '../../base/index.ts';
import type { DialFromComputer } from '../../control-plane/apiserver/http/index.ts';
import { labAddressKind } from '../../formats/index.ts';
import { dialInstalledIngress, type NetworkNode } from '../../nodes/network/index.ts';
import { connectError } from '../../linux/kernel/net/index.ts';
import type { Cluster } from './cluster.ts';
import type { LabDocker } from './lab-docker.ts';

const ingressService = 'kube-system/lab-ingress';

/** Routes the lab terminal's connections: it reaches nodes and load balancers, as a computer beside the cluster does. */
export function createDialFromComputer({ network, loadBalancers }: Cluster, docker: LabDocker): DialFromComputer {
  return async (ip, port) => {
    if (ip === loadBalancers.address || ip === network.machineIp)
      return loadBalancers.dial(port) ?? Promise.reject(connectError('ECONNREFUSED', ip, port));
    const node = network.nodes.find(({ internalIp }) => internalIp === ip);
    if (node !== undefined) {
      const installed = node.servesPort(port) ? undefined : dialInstalledIngress(network, port);
      if (installed !== undefined) return installed;
      // minikube's ingress controller has the ports 80 and 443 of its node. Without the addon, the lab's own answers.
      const target = node.servesPort(port) ? port : addonNodePort(node, port);
      if (target !== undefined) return network.dialNode(node, target);
      return loadBalancers.dial(port, ingressService) ?? network.dialNode(node, port);
    }
    if (await docker.hasAddress(ip)) return 'container';
    if (loadBalancers.isInPool(ip)) return loadBalancers.dialPoolAddress(ip, port);
    return labAddressKind(ip) === undefined ? 'notInLab' : Promise.reject(connectError('EHOSTUNREACH', ip, port));
  };
}

function addonNodePort({ rules }: NetworkNode, servicePort: number): number | undefined {
  const prefix = `${ingressAddon.namespace}/${ingressAddon.name}:`;
  for (const [nodePort, ports] of rules.byNodePort)
    if (ports.some(({ name, port }) => port === servicePort && name.startsWith(prefix))) return nodePort;
  return undefined;
}
