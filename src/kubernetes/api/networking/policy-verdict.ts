import { type Cidr, cidrContains, type IpAddress, parseCidr, parseIp } from '../ip.ts';
import { type Labels, selectorOf } from '../selectors/index.ts';
import type { ContainerPort, IPBlock, NetworkPolicyPeer, NetworkPolicyPort, NetworkPolicySpec, Pod } from '../types.ts';

/** Into a pod, or out of it. */
export type PolicyDirection = 'Ingress' | 'Egress';

/** What is needed of a NetworkPolicy. */
export interface JudgedPolicy {
  readonly metadata: { readonly name: string; readonly namespace?: string };
  readonly spec: NetworkPolicySpec;
}

/** What policies can see of a pod. */
export interface PolicyPod {
  readonly namespace: string;
  readonly labels: Labels;
  readonly namespaceLabels: Labels;
  readonly ports: readonly Pick<ContainerPort, 'name' | 'protocol' | 'containerPort'>[];
}

/** One end of a connection. Nodes, their hostNetwork pods and the world outside have only an address. */
export interface PolicyEnd {
  readonly ip: string;
  readonly pod: PolicyPod | undefined;
}

/** The first packet of a connection, after a Service's address has become that of a pod. */
export interface PolicyConnection {
  readonly from: PolicyEnd;
  readonly to: PolicyEnd;
  readonly protocol: string;
  readonly port: number;
}

/** What the policies of one end say. */
export interface PolicyVerdict {
  readonly isAllowed: boolean;
  /** The policies that select the pod for this direction. Without any, everything is allowed. */
  readonly isolatedBy: readonly JudgedPolicy[];
  /** The first rule that allows the connection: its policy, and its place in `ingress` or `egress`. */
  readonly allowedBy?: { readonly policy: JudgedPolicy; readonly index: number };
}

const notIsolated: PolicyVerdict = { isAllowed: true, isolatedBy: [] };

/**
 * Judges a connection at one of its ends: Egress at the client, Ingress at the server. It needs both. Policies only add
 * up: one rule of one policy is enough.
 */
export function judgeConnection(
  policies: Iterable<JudgedPolicy>,
  direction: PolicyDirection,
  connection: PolicyConnection,
): PolicyVerdict {
  const [own, other] = direction === 'Egress' ? [connection.from, connection.to] : [connection.to, connection.from];
  const isolatedBy = own.pod === undefined ? [] : isolatingPolicies(policies, direction, own.pod);
  if (isolatedBy.length === 0) return notIsolated;
  const address = parseIp(other.ip);
  for (const policy of isolatedBy) {
    const allows = (peers: readonly NetworkPolicyPeer[] = [], ports: readonly NetworkPolicyPort[] = []) =>
      (ports.length === 0 || ports.some((port) => isPort(port, connection))) &&
      (peers.length === 0 || peers.some((peer) => isPeer(peer, policy, other.pod, address)));
    const { ingress = [], egress = [] } = policy.spec;
    const index =
      direction === 'Egress'
        ? egress.findIndex(({ to, ports }) => allows(to, ports))
        : ingress.findIndex(({ from, ports }) => allows(from, ports));
    if (index >= 0) return { isAllowed: true, isolatedBy, allowedBy: { policy, index } };
  }
  return { isAllowed: false, isolatedBy };
}

/** The policies that select a pod for a direction. */
function isolatingPolicies(
  policies: Iterable<JudgedPolicy>,
  direction: PolicyDirection,
  pod: PolicyPod,
): readonly JudgedPolicy[] {
  const found: JudgedPolicy[] = [];
  for (const policy of policies) {
    const { metadata, spec } = policy;
    if (metadata.namespace !== pod.namespace || !spec.policyTypes?.includes(direction)) continue;
    if (selectsPod(spec, pod.labels)) found.push(policy);
  }
  return found;
}

/** True if a policy selects the pods of its namespace that have these labels. */
export function selectsPod({ podSelector }: Pick<NetworkPolicySpec, 'podSelector'>, labels: Labels): boolean {
  return podSelector === undefined || selectorOf(podSelector).matches(labels);
}

/** A pod as policies see it. Undefined for a pod with hostNetwork, which counts as its node. */
export function policyPodOf({ metadata, spec }: Pod, namespaceLabels: Labels): PolicyPod | undefined {
  if (spec.hostNetwork === true) return undefined;
  const sidecars = (spec.initContainers ?? []).filter(({ restartPolicy }) => restartPolicy === 'Always');
  const ports = [...spec.containers, ...sidecars].flatMap((container) => container.ports ?? []);
  return { namespace: metadata.namespace ?? '', labels: metadata.labels, namespaceLabels, ports };
}

/** A name is that of a container port of the server, also in a rule for egress. */
function isPort(
  { protocol = 'TCP', port: wanted, endPort }: NetworkPolicyPort,
  { protocol: used, port, to }: PolicyConnection,
): boolean {
  if (protocol !== used) return false;
  if (wanted === undefined) return true;
  if (typeof wanted === 'number') return port >= wanted && port <= (endPort ?? wanted);
  return (to.pod?.ports ?? []).some(
    (known) => known.name === wanted && known.containerPort === port && (known.protocol ?? 'TCP') === protocol,
  );
}

function isPeer(
  { ipBlock, namespaceSelector, podSelector }: NetworkPolicyPeer,
  policy: JudgedPolicy,
  pod: PolicyPod | undefined,
  address: IpAddress | undefined,
): boolean {
  if (ipBlock) return address !== undefined && isInBlock(ipBlock, address);
  if (pod === undefined) return false;
  const isInNamespace = namespaceSelector
    ? selectorOf(namespaceSelector).matches(pod.namespaceLabels)
    : pod.namespace === policy.metadata.namespace;
  return isInNamespace && (!podSelector || selectorOf(podSelector).matches(pod.labels));
}

/** Each block is read once: its range, and then its exceptions. */
const blockRanges = new WeakMap<IPBlock, readonly (Cidr | undefined)[]>();

function isInBlock(block: IPBlock, address: IpAddress): boolean {
  let ranges = blockRanges.get(block);
  if (ranges === undefined) {
    ranges = [block.cidr, ...(block.except ?? [])].map(parseCidr);
    blockRanges.set(block, ranges);
  }
  return ranges.findLastIndex((range) => range !== undefined && cidrContains(range, address)) === 0;
}
