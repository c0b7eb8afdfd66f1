import {
  judgeConnection,
  type JudgedPolicy,
  type PolicyDirection,
  type PolicyEnd,
  type PolicyPod,
  type PolicyVerdict,
} from '../../../kubernetes/api/index.ts';
import type { AddressOwner, Hop, Packet, PacketFilter, PodIdentity } from '../packet.ts';

/** What the filter knows of the cluster. It reads this for each packet, so a change counts at once. */
export interface PolicyView {
  policies(namespace: string): Iterable<JudgedPolicy>;
  pod(pod: PodIdentity): PolicyPod;
}

/** Makes the filter that enforces NetworkPolicies. Kubernetes: Calico's chains on each pod's interface. */
export function createPolicyFilter(view: PolicyView): PacketFilter {
  const endOf = (ip: string, owner: AddressOwner | undefined): PolicyEnd => ({
    ip,
    pod: owner?.pod && view.pod(owner.pod),
  });
  return {
    allows(packet, from, to, direction, trace) {
      const guarded = direction === 'Egress' ? from : to;
      if (guarded?.pod === undefined) return true;
      const { protocol, sourceIp, destinationIp, destinationPort: port } = packet;
      const connection = { from: endOf(sourceIp, from), to: endOf(destinationIp, to), protocol, port };
      const verdict = judgeConnection(view.policies(guarded.pod.namespace), direction, connection);
      if (verdict.isolatedBy.length === 0) return true;
      // Otherwise the kubelet's probes would fail.
      const isOwnNode = from !== undefined && from.pod === undefined && from.nodeName === guarded.nodeName;
      const decided = isOwnNode ? { isAllowed: true, isolatedBy: verdict.isolatedBy } : verdict;
      trace?.(hopOf(guarded.nodeName, packet, direction, decided));
      return decided.isAllowed;
    },
  };
}

function hopOf(node: string, packet: Packet, direction: PolicyDirection, verdict: PolicyVerdict): Hop {
  const { isAllowed, isolatedBy, allowedBy } = verdict;
  const deciding = allowedBy === undefined ? isolatedBy : [allowedBy.policy];
  const policies = deciding.map(({ metadata }) => metadata.name);
  const field = direction.toLowerCase();
  const rule = !isAllowed
    ? `no ${field} rule of ${policies.join(', ')} allows it`
    : allowedBy === undefined
      ? 'a node may always reach its own pods'
      : `${field}[${allowedBy.index}] of ${policies.join()} allows it`;
  return {
    node,
    place: 'NetworkPolicy',
    before: packet,
    after: packet,
    rule,
    ...(isAllowed && allowedBy === undefined
      ? {}
      : { policy: { direction, namespace: deciding[0]?.metadata.namespace ?? '', policies } }),
    ...(isAllowed ? {} : { verdict: 'dropped' }),
  };
}
