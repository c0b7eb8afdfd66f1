import { formatIpv4, parseIpv4 } from '../../formats/index.ts';
import { hashOf, type Interfaces, type Link, type Neighbour, parseCidr } from '../../linux/kernel/net/index.ts';
import type { NetNamespace } from './net-namespace.ts';
import { dnsPodIp, type Router, type Topology, tunnelIpOf } from './topology.ts';

/** What the headers of vxlan, UDP, IP and Ethernet take from a packet. */
const vxlanHeaderBytes = 50;
const ethernetMtu = 1500;
const loopback: Link = {
  index: 1,
  name: 'lo',
  kind: 'loopback',
  mtu: 65_536,
  mac: '00:00:00:00:00:00',
  address: '127.0.0.1/8',
};

/** The interfaces of a node, or of one of its pods. */
export function interfacesOf(topology: Topology, node: Router, namespace: NetNamespace): Interfaces {
  const mtu = topology.backend === 'vxlan' ? ethernetMtu - vxlanHeaderBytes : ethernetMtu;
  if (namespace !== node.namespace) return containerInterfaces(namespace.ip, node.podCidr, mtu);
  const peers = topology.routers.filter((other) => other !== node);
  const hasPlugin = node.pluginProblem?.() === undefined;
  // The built-in DNS server has a pod's address, even on a machine without a network plugin.
  const pods = [...topology.namespaces.values()].filter(
    (other) => other.pod !== undefined && other.nodeName === node.name && (hasPlugin || other.ip !== dnsPodIp),
  );
  const link = (index: number, name: string, kind: Link['kind'], ip: string, prefix: string | number): Link => ({
    index,
    name,
    kind,
    mtu: kind === 'ether' ? ethernetMtu : mtu,
    mac: macOf(ip),
    address: `${ip}/${prefix}`,
  });
  const veths = pods.map(
    ({ ip, veth: name }): Link => ({
      index: vethIndexOf(ip, node.podCidr),
      name,
      kind: 'veth',
      mtu,
      mac: macOf(name),
      peerIndex: 2,
      master: 'cni0',
    }),
  );
  const ips = node.translator.ipvsAddresses();
  const dummy = { index: 1000, name: 'kube-ipvs0', kind: 'dummy', mtu: ethernetMtu, mac: macOf('kube-ipvs0') } as const;
  const hasPodNetwork = pods.length > 0 || hasPlugin;
  const podRanges = new Set(topology.routers.map(({ podCidr }) => podCidr));
  const hasTunnel = hasPodNetwork && topology.backend === 'vxlan';
  const neighbour = (ip: string, device: string): Neighbour => ({ ip, device, mac: macOf(ip) });
  return {
    links: [
      loopback,
      link(2, 'eth0', 'ether', node.internalIp, 16),
      ...(hasTunnel ? [link(3, 'flannel.1', 'vxlan', tunnelIpOf(node), 32)] : []),
      ...(hasPodNetwork ? [link(4, 'cni0', 'bridge', node.bridgeIp, prefixOf(node.podCidr))] : []),
      ...veths.sort((a, b) => a.index - b.index),
      ...(ips === undefined ? [] : [{ ...dummy, ips }]),
    ],
    routes: topology.routesOf(node).filter(({ destination }) => hasPodNetwork || !podRanges.has(destination)),
    neighbours: [
      ...[topology.machineIp, ...peers.map(({ internalIp }) => internalIp)].map((ip) => neighbour(ip, 'eth0')),
      ...(hasTunnel ? peers : []).map((peer) => ({
        ...neighbour(tunnelIpOf(peer), 'flannel.1'),
        tunnelTo: peer.internalIp,
      })),
      ...pods.map(({ ip, veth }) => ({ ...neighbour(ip, 'cni0'), port: veth })),
    ],
  };
}

/** The interfaces of a pod or a container on a bridge, which has the first address of the range. */
export function containerInterfaces(ip: string, cidr: string | undefined, mtu = ethernetMtu): Interfaces {
  if (cidr === undefined) return { links: [loopback], routes: [], neighbours: [] };
  const gateway = formatIpv4(parseCidr(cidr).first + 1);
  const address = `${ip}/${prefixOf(cidr)}`;
  return {
    links: [
      loopback,
      { index: 2, name: 'eth0', kind: 'veth', mtu, mac: macOf(ip), address, peerIndex: vethIndexOf(ip, cidr) },
    ],
    routes: [
      { destination: 'default', via: gateway, device: 'eth0', sourceIp: ip },
      { destination: cidr, device: 'eth0', sourceIp: ip },
    ],
    neighbours: [{ ip: gateway, device: 'eth0', mac: macOf(gateway) }],
  };
}

/** Made from the IP address as Docker does it, or else from a name. */
function macOf(text: string): string {
  const digits = parseIpv4(text)?.toString(16).padStart(8, '0') ?? hashOf(text);
  return `0242${digits}`.replace(/..(?!$)/g, '$&:');
}

/** The first pod has .2, and its veth follows the four interfaces of the node. */
function vethIndexOf(ip: string, cidr: string): number {
  return (parseIpv4(ip) ?? 0) - parseCidr(cidr).first + 3;
}

function prefixOf(cidr: string): string {
  return cidr.slice(cidr.indexOf('/') + 1);
}
