import { defineResource } from '../define-resource.ts';
import {
  each,
  oneOf,
  optional,
  unexpected,
  validateFields,
  validatePortName,
  validatePortNumber,
} from '../field-checks.ts';
import { type FieldError, forbidden, invalid, required } from '../field-error.ts';
import { cidrContains, cidrWarnings, parseCidr, validateCidr } from '../ip.ts';
import { nameIsDnsSubdomain, validateObjectMeta, validateObjectMetaUpdate } from '../object-meta-validation.ts';
import { ageColumn, column, nameColumn } from '../printers/columns.ts';
import { formatLabelSelector } from '../selectors/index.ts';
import { validateLabelSelector } from '../selectors/validation.ts';
import { countsSpecChanges } from '../strategy-parts.ts';
import type { IPBlock, NetworkPolicy, NetworkPolicyPeer, NetworkPolicyPort, NetworkPolicySpec } from '../types.ts';
import { mapShared, withFields } from '../with-fields.ts';

/** Kubernetes: pkg/registry/networking/networkpolicy. */
export const networkPolicies = defineResource<NetworkPolicy>({
  group: 'networking.k8s.io',
  resource: 'networkpolicies',
  kind: 'NetworkPolicy',
  namespaced: true,
  shortNames: ['netpol'],
  columns: [
    nameColumn,
    column('Pod-Selector', 'string', 'Labels of the selected pods.', ({ spec }) =>
      formatLabelSelector(spec.podSelector ?? {}),
    ),
    ageColumn,
  ],
  strategy: {
    defaults: defaultNetworkPolicy,
    ...countsSpecChanges,
    validateCreate(policy) {
      const errors = validateObjectMeta(policy.metadata, true, nameIsDnsSubdomain);
      validateSpec(policy.spec, undefined, errors);
      return errors;
    },
    validateUpdate(next, old) {
      const errors = validateObjectMetaUpdate(next.metadata, old.metadata);
      if (next.spec === old.spec) return errors;
      const known = blocksOf(old.spec).flatMap(([block]) => [block.cidr, ...(block.except ?? [])]);
      validateSpec(next.spec, known, errors);
      return errors;
    },
    warnings(policy) {
      const warnings: string[] = [];
      for (const [block, path] of blocksOf(policy.spec)) {
        cidrWarnings(block.cidr, `${path}.cidr`, warnings);
        block.except?.forEach((except, index) => cidrWarnings(except, `${path}.except[${index}]`, warnings));
      }
      return warnings;
    },
  },
});

/** Kubernetes: pkg/apis/networking/v1, SetDefaults_NetworkPolicy and SetDefaults_NetworkPolicyPort. */
function defaultNetworkPolicy(policy: NetworkPolicy): NetworkPolicy {
  const { spec = { podSelector: {} } } = policy as { readonly spec?: NetworkPolicySpec };
  const usualTypes = spec.egress?.length ? ['Ingress', 'Egress'] : ['Ingress'];
  return withFields(policy, {
    spec: withFields(spec, {
      podSelector: spec.podSelector ?? {},
      policyTypes: spec.policyTypes?.length ? spec.policyTypes : usualTypes,
      ingress: spec.ingress && mapShared(spec.ingress, withProtocols),
      egress: spec.egress && mapShared(spec.egress, withProtocols),
    }),
  });
}

function withProtocols<T extends { readonly ports?: readonly NetworkPolicyPort[] }>(rule: T): T {
  if (!rule?.ports) return rule ?? ({} as T);
  const ports = mapShared(rule.ports, (port) => (port.protocol === undefined ? { ...port, protocol: 'TCP' } : port));
  return ports === rule.ports ? rule : { ...rule, ports };
}

/** All address blocks with their paths. */
function blocksOf(spec: NetworkPolicySpec): (readonly [block: IPBlock, path: string])[] {
  const blocks: (readonly [IPBlock, string])[] = [];
  const add = (peers: readonly NetworkPolicyPeer[] | undefined, path: string) =>
    peers?.forEach(({ ipBlock }, index) => {
      if (ipBlock) blocks.push([ipBlock, `${path}[${index}].ipBlock`]);
    });
  spec.ingress?.forEach((rule, index) => add(rule.from, `spec.ingress[${index}].from`));
  spec.egress?.forEach((rule, index) => add(rule.to, `spec.egress[${index}].to`));
  return blocks;
}

/** known: the CIDRs of the stored policy, which are always accepted. Kubernetes: ValidateNetworkPolicySpec. */
function validateSpec(spec: NetworkPolicySpec, known: readonly string[] | undefined, errors: FieldError[]): void {
  validateLabelSelector(spec.podSelector ?? {}, 'spec.podSelector', errors);
  const validateRule = (
    ports: readonly NetworkPolicyPort[] = [],
    peers: readonly NetworkPolicyPeer[] = [],
    path: string,
    peersField: string,
  ) => {
    ports.forEach((port, index) => validatePort(port, `${path}.ports[${index}]`, errors));
    peers.forEach((peer, index) => validatePeer(peer, `${path}.${peersField}[${index}]`, known, errors));
  };
  spec.ingress?.forEach((rule, index) => validateRule(rule.ports, rule.from, `spec.ingress[${index}]`, 'from'));
  spec.egress?.forEach((rule, index) => validateRule(rule.ports, rule.to, `spec.egress[${index}]`, 'to'));
  const types = spec.policyTypes ?? [];
  if (types.length > 2) errors.push(invalid('spec.policyTypes', types, 'may not specify more than two policyTypes'));
  else each(oneOf(['Ingress', 'Egress']))(types, 'spec.policyTypes', errors);
}

/** Kubernetes: networking validation, ValidateNetworkPolicyPort. */
function validatePort(rule: NetworkPolicyPort, path: string, errors: FieldError[]): void {
  const { port, endPort } = rule;
  validateFields(rule, path, errors, { protocol: optional(oneOf(['TCP', 'UDP', 'SCTP'])) });
  if (port === undefined) {
    validateFields(rule, path, errors, { endPort: unexpected('may not be specified when `port` is not specified') });
  } else if (typeof port === 'number') {
    validatePortNumber(port, `${path}.port`, errors);
    if (endPort === undefined) return;
    if (endPort < port) errors.push(invalid(`${path}.endPort`, port, 'must be greater than or equal to `port`'));
    validatePortNumber(endPort, `${path}.endPort`, errors);
  } else {
    validateFields(rule, path, errors, { endPort: unexpected('may not be specified when `port` is non-numeric') });
    validatePortName(port, `${path}.port`, errors);
  }
}

/** Kubernetes: networking validation, ValidateNetworkPolicyPeer. */
function validatePeer(
  { podSelector, namespaceSelector, ipBlock }: NetworkPolicyPeer,
  path: string,
  known: readonly string[] | undefined,
  errors: FieldError[],
): void {
  if (podSelector) validateLabelSelector(podSelector, `${path}.podSelector`, errors);
  if (namespaceSelector) validateLabelSelector(namespaceSelector, `${path}.namespaceSelector`, errors);
  if (ipBlock) validateBlock(ipBlock, `${path}.ipBlock`, known, errors);
  if (!podSelector && !namespaceSelector && !ipBlock) errors.push(required(path, 'must specify a peer'));
  else if (ipBlock && (podSelector || namespaceSelector))
    errors.push(forbidden(path, 'may not specify both ipBlock and another peer'));
}

/** Kubernetes: networking validation, ValidateIPBlock. */
function validateBlock(block: IPBlock, path: string, known: readonly string[] | undefined, errors: FieldError[]): void {
  if (!block.cidr) {
    errors.push(required(`${path}.cidr`));
    return;
  }
  const whole = validateCidr(block.cidr, `${path}.cidr`, errors, known);
  if (whole === undefined) return;
  block.except?.forEach((text, index) => {
    const at = `${path}.except[${index}]`;
    validateCidr(text, at, errors, known);
    const except = parseCidr(text);
    if (except !== undefined && (!cidrContains(whole, except.ip) || whole.prefixBits >= except.prefixBits)) {
      errors.push(invalid(at, text, 'must be a strict subset of `cidr`'));
    }
  });
}
