import {
  absent,
  allOf,
  between,
  distinct,
  each,
  fields,
  immutableFieldText,
  needed,
  oneOf,
  optional,
  present,
  unexpected,
  unlessEmpty,
  validateDnsLabel,
  validateDnsSubdomain,
  validateFields,
  validatePortNumber,
  validateQualifiedName,
} from '../field-checks.ts';
import { type FieldError, forbidden, invalid, required } from '../field-error.ts';
import { parseIp, validateCidr, validateEndpointIp, validateIp } from '../ip.ts';
import {
  nameIsDnsLabel,
  validateLabels,
  validateObjectMeta,
  validateObjectMetaUpdate,
} from '../object-meta-validation.ts';
import type { Service, ServicePort, ServiceSpec } from '../types.ts';
import { validatePortNumberOrName, validateProtocol } from './pod-spec/ports.ts';

const serviceTypes = ['ClusterIP', 'ExternalName', 'LoadBalancer', 'NodePort'];
const affinityTypes = ['ClientIP', 'None'];
const trafficDistributions = ['PreferClose', 'PreferSameZone', 'PreferSameNode'];
const trafficPolicies = ['Cluster', 'Local'];
const families = ['IPv4', 'IPv6'];
const familyPolicies = ['PreferDualStack', 'RequireDualStack', 'SingleStack'];
const affinityTimeoutSecondsMax = 86_400;

/** Kubernetes: pkg/api/service, ExternallyAccessible. */
export function isExternallyAccessible(spec: ServiceSpec): boolean {
  if (spec.type === 'LoadBalancer' || spec.type === 'NodePort') return true;
  return spec.type === 'ClusterIP' && (spec.externalIPs ?? []).length > 0;
}

function isHeadless(spec: ServiceSpec): boolean {
  return spec.clusterIPs?.length === 1 && spec.clusterIPs[0] === 'None';
}

/** The port allocator, not this function, checks the range of node ports. Kubernetes: ValidateService. */
export function validateService(service: Service): FieldError[] {
  const errors = validateObjectMeta(service.metadata, true, nameIsDnsLabel);
  const spec = service.spec ?? {};
  const headless = isHeadless(spec);
  const ports = spec.ports ?? [];
  if (ports.length === 0 && !headless && spec.type !== 'ExternalName') errors.push(required('spec.ports'));
  validateType(spec, headless, errors);
  const validatePortName = allOf<string>(validateDnsLabel, distinct());
  validateFields(spec, 'spec', errors, {
    ports: each(
      fields({
        name: ports.length > 1 ? needed(validatePortName) : unlessEmpty(validatePortName),
        port: validatePortNumber,
        protocol: validateProtocol,
        targetPort: validatePortNumberOrName,
        appProtocol: optional(validateQualifiedName),
      }),
    ),
    selector: optional(validateLabels),
  });
  validateAffinity(spec, errors);
  if (spec.type !== 'ExternalName') validateClusterIps(spec, headless, errors);
  spec.externalIPs?.forEach((ip, index) => {
    if (validateIp(ip, `spec.externalIPs[${index}]`, errors) !== undefined)
      validateEndpointIp(ip, `spec.externalIPs[${index}]`, errors);
  });
  validateFields(spec, 'spec', errors, { type: needed(oneOf(serviceTypes)) });
  if (spec.type === 'ClusterIP') {
    const nodePort = unlessEmpty(absent("may not be used when `type` is 'ClusterIP'"));
    validateFields(spec, 'spec', errors, { ports: each(fields({ nodePort })) });
  }
  validateNoDuplicatePorts(ports, errors);
  validateLoadBalancerFields(spec, errors);
  validateTraffic(spec, errors);
  return errors;
}

function validateType(spec: ServiceSpec, headless: boolean, errors: FieldError[]): void {
  if (spec.type === 'LoadBalancer' || spec.type === 'NodePort') {
    if (headless)
      errors.push(invalid('spec.clusterIPs[0]', 'None', `may not be set to 'None' for ${spec.type} services`));
    return;
  }
  if (spec.type !== 'ExternalName') return;
  const notExternal = absent('may not be set for ExternalName services');
  if (spec.clusterIPs?.length) notExternal(spec.clusterIPs, 'spec.clusterIPs', errors);
  if (spec.ipFamilies?.length) notExternal(spec.ipFamilies, 'spec.ipFamilies', errors);
  notExternal(spec.ipFamilyPolicy, 'spec.ipFamilyPolicy', errors);
  needed(validateDnsSubdomain)(spec.externalName?.replace(/\.$/, ''), 'spec.externalName', errors);
}

function validateAffinity(spec: ServiceSpec, errors: FieldError[]): void {
  validateFields(spec, 'spec', errors, { sessionAffinity: needed(oneOf(affinityTypes)) });
  if (spec.sessionAffinity === 'None')
    validateFields(spec, 'spec', errors, {
      sessionAffinityConfig: absent('must not be set when session affinity is None'),
    });
  if (spec.sessionAffinity !== 'ClientIP') return;
  const why = 'when session affinity type is ClientIP';
  const text = `must be greater than 0 and less than ${affinityTimeoutSecondsMax}`;
  const timeoutSeconds = present(between(1, affinityTimeoutSecondsMax, text), why);
  validateFields(spec, 'spec', errors, {
    sessionAffinityConfig: present(fields({ clientIP: present(fields({ timeoutSeconds }), why) }), why),
  });
}

/** Kubernetes: core validation, ValidateServiceClusterIPsRelatedFields. */
function validateClusterIps(spec: ServiceSpec, headless: boolean, errors: FieldError[]): void {
  const path = 'spec.clusterIPs';
  const { clusterIP, clusterIPs = [], ipFamilies = [] } = spec;
  if (clusterIP) {
    if (clusterIPs.length === 0) errors.push(required(path));
    else if (clusterIPs[0] !== clusterIP) errors.push(invalid(path, clusterIPs, 'first value must match `clusterIP`'));
  } else if (clusterIPs.length > 0) {
    errors.push(invalid(path, clusterIPs, 'must be empty when `clusterIP` is not specified'));
  }
  validateFields(spec, 'spec', errors, {
    ipFamilies: each(allOf(oneOf(families), distinct())),
    ipFamilyPolicy: optional(oneOf(familyPolicies)),
  });
  let hasInvalid = false;
  clusterIPs.forEach((ip, index) => {
    if (index === 0 && ip === 'None') {
      if (clusterIPs.length > 1) {
        hasInvalid = true;
        errors.push(invalid(path, clusterIPs, "'None' must be the first and only value"));
      }
    } else if (validateIp(ip, `${path}[${index}]`, errors) === undefined) {
      hasInvalid = true;
    }
  });
  if (clusterIPs.length > 2) errors.push(invalid(path, clusterIPs, 'may only hold up to 2 values'));
  if (hasInvalid) return;
  const ipFamily = (ip: string) => (parseIp(ip)?.family === 6 ? 'IPv6' : 'IPv4');
  if (clusterIPs.length > 1 && new Set(clusterIPs.map(ipFamily)).size < 2) {
    errors.push(invalid(path, clusterIPs, 'may specify no more than one IP for each IP family'));
  }
  if (headless) return;
  clusterIPs.forEach((ip, index) => {
    const expected = ipFamilies[index];
    if (expected !== undefined && families.includes(expected) && ipFamily(ip) !== expected) {
      errors.push(
        invalid(`${path}[${index}]`, ip, `expected an ${expected} value as indicated by \`ipFamilies[${index}]\``),
      );
    }
  });
}

function validateNoDuplicatePorts(ports: readonly ServicePort[], errors: FieldError[]): void {
  const validateNodePort = distinct();
  ports.forEach(({ protocol, nodePort }, index) => {
    if (nodePort) validateNodePort(`${protocol} ${nodePort}`, `spec.ports[${index}].nodePort`, errors, nodePort);
  });
  const validatePort = distinct();
  ports.forEach(({ protocol, port }, index) =>
    validatePort(`${protocol} ${port}`, `spec.ports[${index}]`, errors, { protocol, port }),
  );
}

function validateLoadBalancerFields(spec: ServiceSpec, errors: FieldError[]): void {
  const isBalancer = spec.type === 'LoadBalancer';
  const { loadBalancerSourceRanges: ranges = [], allocateLoadBalancerNodePorts: allocates } = spec;
  if (ranges.length > 0 && !isBalancer) onlyForBalancers(ranges, 'spec.LoadBalancerSourceRanges', errors);
  ranges.forEach((range, index) => validateCidr(range.trim(), `spec.LoadBalancerSourceRanges[${index}]`, errors));
  if (!isBalancer) onlyForBalancers(allocates, 'spec.allocateLoadBalancerNodePorts', errors);
  else if (allocates === undefined) errors.push(required('allocateLoadBalancerNodePorts'));
  validateClass(spec, errors);
}

const onlyForBalancers = absent("may only be used when `type` is 'LoadBalancer'");

function validateClass(spec: ServiceSpec, errors: FieldError[]): void {
  validateFields(spec, 'spec', errors, {
    loadBalancerClass: spec.type === 'LoadBalancer' ? optional(validateQualifiedName) : onlyForBalancers,
  });
}

function validateTraffic(spec: ServiceSpec, errors: FieldError[]): void {
  const isLocalBalancer = spec.type === 'LoadBalancer' && spec.externalTrafficPolicy === 'Local';
  const isProxied = spec.type === 'ClusterIP' || spec.type === 'NodePort' || spec.type === 'LoadBalancer';
  validateFields(spec, 'spec', errors, {
    externalTrafficPolicy: isExternallyAccessible(spec)
      ? needed(oneOf(trafficPolicies))
      : unlessEmpty(unexpected('may only be set for externally-accessible services')),
    healthCheckNodePort: isLocalBalancer
      ? unlessEmpty(validatePortNumber)
      : unlessEmpty(unexpected("may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is 'Local'")),
    internalTrafficPolicy: isProxied ? present(oneOf(trafficPolicies)) : optional(oneOf(trafficPolicies)),
    trafficDistribution: optional(oneOf(trafficDistributions)),
  });
}

/** Kubernetes: core validation, ValidateServiceUpdate. */
export function validateServiceUpdate(next: Service, old: Service): FieldError[] {
  const errors = validateObjectMetaUpdate(next.metadata, old.metadata);
  if (next.spec !== old.spec) {
    validateClusterIpsUpdate(next.spec, old.spec, errors);
    validateFamiliesUpdate(next.spec, old.spec, errors);
    const bothBalancers = next.spec.type === 'LoadBalancer' && old.spec.type === 'LoadBalancer';
    if (bothBalancers && next.spec.loadBalancerClass !== old.spec.loadBalancerClass) {
      errors.push(invalid('spec.loadBalancerClass', next.spec.loadBalancerClass, 'may not change once set'));
    }
    validateClass(next.spec, errors);
    const bothLocal =
      bothBalancers && next.spec.externalTrafficPolicy === 'Local' && old.spec.externalTrafficPolicy === 'Local';
    if (bothLocal && next.spec.healthCheckNodePort !== old.spec.healthCheckNodePort)
      errors.push(forbidden('spec.healthCheckNodePort', immutableFieldText));
  }
  for (const error of validateService(next)) errors.push(error);
  return errors;
}

/** Kubernetes: core validation, validateUpgradeDowngradeClusterIPs. */
function validateClusterIpsUpdate(next: ServiceSpec, old: ServiceSpec, errors: FieldError[]): void {
  if (next.type === 'ExternalName' || old.type === 'ExternalName') return;
  if (isHeadless(next) && isHeadless(old)) return;
  const { clusterIPs: after = [] } = next;
  const { clusterIPs: before = [] } = old;
  const changed = (index: number) =>
    errors.push(invalid(`spec.clusterIPs[${index}]`, after, 'may not change once set'));
  if (before.length === after.length) {
    before.forEach((ip, index) => {
      if (ip !== after[index]) changed(index);
    });
    return;
  }
  if (before.length > after.length && after.length === 0)
    errors.push(invalid('spec.clusterIPs[0]', after, 'primary clusterIP can not be unset'));
  if (before.length > 0 && after.length > 0 && before[0] !== after[0]) changed(0);
  if (before.length > after.length && after.length === 1) validateRelease(next, 'clusterIP', errors);
}

/** Kubernetes: core validation, validateUpgradeDowngradeIPFamilies. */
function validateFamiliesUpdate(next: ServiceSpec, old: ServiceSpec, errors: FieldError[]): void {
  if (next.type === 'ExternalName' || old.type === 'ExternalName' || isHeadless(next) || isHeadless(old)) return;
  const { ipFamilies: after = [] } = next;
  const { ipFamilies: before = [] } = old;
  if (before.length === after.length) {
    before.forEach((family, index) => {
      if (family !== after[index]) errors.push(invalid('spec.ipFamilies[0]', after, 'may not change once set'));
    });
    return;
  }
  if (before.length > 0 && after.length > 0 && before[0] !== after[0])
    errors.push(invalid('spec.ipFamilies[0]', next.clusterIPs, 'may not change once set'));
  if (before.length > after.length && after.length === 1) validateRelease(next, 'ipFamily', errors);
}

function validateRelease({ ipFamilyPolicy }: ServiceSpec, what: string, errors: FieldError[]): void {
  const text = `must be set to 'SingleStack' when releasing the secondary ${what}`;
  if (ipFamilyPolicy !== 'SingleStack') errors.push(invalid('spec.ipFamilyPolicy', ipFamilyPolicy, text));
}
