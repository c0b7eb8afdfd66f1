import {
  formatLabelSelector,
  type NetworkPolicy,
  type NetworkPolicyPeer,
  type NetworkPolicyPort,
} from '../../../kubernetes/api/index.ts';
import type { Description } from './description-writer.ts';
import { goValue, orNone } from './go-values.ts';
import { writeLabelsAndAnnotations, writeNames } from './metadata.ts';

interface Rule {
  readonly ports: readonly NetworkPolicyPort[] | undefined;
  readonly peers: readonly NetworkPolicyPeer[] | undefined;
}

/** Kubernetes: describeNetworkPolicy. */
export function describeNetworkPolicy(out: Description, { metadata, spec }: NetworkPolicy): void {
  writeNames(out, metadata);
  out.field(0, 'Created on', out.times.withZone(metadata.creationTimestamp));
  writeLabelsAndAnnotations(out, metadata);
  out.line(0, 'Spec:');
  const selector = formatLabelSelector(spec?.podSelector);
  const everyPod = '<none> (Allowing the specific traffic to all pods in this namespace)';
  // Upstream indents the value too.
  out.line(1, `PodSelector:     ${selector === '<none>' ? everyPod : selector}`);
  const types = spec?.policyTypes ?? [];
  const ingress = spec?.ingress?.map(({ ports, from }) => ({ ports, peers: from }));
  const egress = spec?.egress?.map(({ ports, to }) => ({ ports, peers: to }));
  writeDirection(out, 'ingress', types.includes('Ingress') ? (ingress ?? []) : undefined);
  writeDirection(out, 'egress', types.includes('Egress') ? (egress ?? []) : undefined);
  out.line(1, `Policy Types: ${orNone(types.join(', '))}`);
}

/** rules is undefined if the policy does not affect this direction. */
function writeDirection(out: Description, direction: 'ingress' | 'egress', rules: readonly Rule[] | undefined): void {
  if (rules === undefined) return out.line(1, `Not affecting ${direction} traffic`);
  out.line(1, `Allowing ${direction} traffic:`);
  if (rules.length === 0) out.line(2, `${mark('none')} (Selected pods are isolated for ${direction} connectivity)`);
  const [side, end] = direction === 'ingress' ? ['From', 'source'] : ['To', 'destination'];
  for (const [index, { ports, peers }] of rules.entries()) {
    if (index > 0) out.line(2, '----------');
    if (!ports?.length) out.line(2, `To Port: ${mark('any')} (traffic allowed to all ports)`);
    for (const port of ports ?? []) out.line(2, portText(port));
    if (!peers?.length) out.line(2, `${side}: ${mark('any')} (traffic not restricted by ${end})`);
    for (const peer of peers ?? []) {
      out.line(2, `${side}:`);
      writePeer(out, peer);
    }
  }
}

const mark = (word: string): string => `<${word}>`;

function portText({ port, endPort, protocol = 'TCP' }: NetworkPolicyPort): string {
  if (endPort !== undefined) return `To Port Range: ${port}-${endPort}/${protocol}`;
  return `To Port: ${goValue(port)}/${protocol}`;
}

function writePeer(out: Description, { namespaceSelector, podSelector, ipBlock }: NetworkPolicyPeer): void {
  if (namespaceSelector) out.line(3, `NamespaceSelector: ${formatLabelSelector(namespaceSelector)}`);
  if (podSelector) out.line(3, `PodSelector: ${formatLabelSelector(podSelector)}`);
  if (namespaceSelector || podSelector || !ipBlock) return;
  out.line(3, 'IPBlock:');
  out.line(4, `CIDR: ${ipBlock.cidr}`);
  out.line(4, `Except: ${ipBlock.except?.join(', ') ?? ''}`);
}
