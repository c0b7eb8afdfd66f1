import {
  needed,
  oneOf,
  optional,
  validateDnsLabel,
  validateDnsSubdomain,
  validateFields,
  validatePortNumber,
  validateQualifiedName,
} from '../field-checks.ts';
import { duplicate, forbidden, invalid, notSupported, required, type FieldError } from '../field-error.ts';
import type { Service, ServicePort, ServiceSpec } from '../types.ts';
import { validateProtocol } from './endpoints.ts';
import { parseIp, validateCidr, validateEndpointIp, validateIp } from './ip.ts';
import {
  immutableFieldText,
  nameIsDnsLabel,
  validateLabels,
  validateObjectMeta,
  validateObjectMetaUpdate,
} from './object-meta.ts';
import { validatePortNumberOrName } from './pod-spec/probes.ts';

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
  const names = new Set<string>();
  ports.forEach((port, index) => validatePort(port, ports.length > 1, names, `spec.ports[${index}]`, errors));
  if (spec.selector) validateLabels(spec.selector, 'spec.selector', errors);
  validateAffinity(spec, errors);
  if (spec.type !== 'ExternalName') validateClusterIps(spec, headless, errors);
  spec.externalIPs?.forEach((ip, index) => {
    if (validateIp(ip, `spec.externalIPs[${index}]`, errors) !== undefined)
      validateEndpointIp(ip, `spec.externalIPs[${index}]`, errors);
  });
  validateFields(spec, 'spec', errors, { type: needed(oneOf(serviceTypes)) });
  if (spec.type === 'ClusterIP') {
    ports.forEach((port, index) => {
      if (port.nodePort)
        errors.push(forbidden(`spec.ports[${index}].nodePort`, "may not be used when `type` is 'ClusterIP'"));
    });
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
  if (spec.clusterIPs?.length) errors.push(forbidden('spec.clusterIPs', 'may not be set for ExternalName services'));
  if (spec.ipFamilies?.length) errors.push(forbidden('spec.ipFamilies', 'may not be set for ExternalName services'));
  if (spec.ipFamilyPolicy !== undefined)
    errors.push(forbidden('spec.ipFamilyPolicy', 'may not be set for ExternalName services'));
  const name = (spec.externalName ?? '').replace(/\.$/, '');
  if (name === '') errors.push(required('spec.externalName'));
  else validateDnsSubdomain(name, 'spec.externalName', errors);
}

/** Kubernetes: core validation, validateServicePort. */
function validatePort(
  port: ServicePort,
  requireName: boolean,
  names: Set<string>,
  path: string,
  errors: FieldError[],
): void {
  if (port.name) {
    validateDnsLabel(port.name, `${path}.name`, errors);
    if (names.has(port.name)) errors.push(duplicate(`${path}.name`, port.name));
    names.add(port.name);
  } else if (requireName) {
    errors.push(required(`${path}.name`));
  }
  validateFields(port, path, errors, {
    port: validatePortNumber,
    protocol: validateProtocol,
    targetPort: validatePortNumberOrName,
    appProtocol: optional(validateQualifiedName),
  });
}

function validateAffinity(spec: ServiceSpec, errors: FieldError[]): void {
  const { sessionAffinity, sessionAffinityConfig: config } = spec;
  validateFields(spec, 'spec', errors, { sessionAffinity: needed(oneOf(affinityTypes)) });
  const path = 'spec.sessionAffinityConfig';
  if (sessionAffinity === 'None') {
    if (config !== undefined) errors.push(forbidden(path, 'must not be set when session affinity is None'));
    return;
  }
  if (sessionAffinity !== 'ClientIP') return;
  const why = 'when session affinity type is ClientIP';
  const seconds = config?.clientIP?.timeoutSeconds;
  if (!config) errors.push(required(path, why));
  else if (!config.clientIP) errors.push(required(`${path}.clientIP`, why));
  else if (seconds === undefined) errors.push(required(`${path}.clientIP.timeoutSeconds`, why));
  else if (seconds <= 0 || seconds > affinityTimeoutSecondsMax) {
    errors.push(
      invalid(
        `${path}.clientIP.timeoutSeconds`,
        seconds,
        `must be greater than 0 and less than ${affinityTimeoutSecondsMax}`,
      ),
    );
  }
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
  ipFamilies.forEach((family, index) => {
    if (!families.includes(family)) errors.push(notSupported(`spec.ipFamilies[${index}]`, family, families));
    if (ipFamilies.indexOf(family) < index) errors.push(duplicate(`spec.ipFamilies[${index}]`, family));
  });
  validateFields(spec, 'spec', errors, { ipFamilyPolicy: optional(oneOf(familyPolicies)) });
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
  const nodePorts = new Set<string>();
  ports.forEach((port, index) => {
    if (!port.nodePort) return;
    const key = `${port.protocol} ${port.nodePort}`;
    if (nodePorts.has(key)) errors.push(duplicate(`spec.ports[${index}].nodePort`, port.nodePort));
    nodePorts.add(key);
  });
  const numbers = new Set<string>();
  ports.forEach((port, index) => {
    const key = `${port.protocol} ${port.port}`;
    if (numbers.has(key)) errors.push(duplicate(`spec.ports[${index}]`, { protocol: port.protocol, port: port.port }));
    numbers.add(key);
  });
}

function validateLoadBalancerFields(spec: ServiceSpec, errors: FieldError[]): void {
  const isBalancer = spec.type === 'LoadBalancer';
  const ranges = spec.loadBalancerSourceRanges ?? [];
  if (ranges.length > 0 && !isBalancer)
    errors.push(forbidden('spec.LoadBalancerSourceRanges', "may only be used when `type` is 'LoadBalancer'"));
  ranges.forEach((range, index) => validateCidr(range.trim(), `spec.LoadBalancerSourceRanges[${index}]`, errors));
  if (spec.allocateLoadBalancerNodePorts !== undefined && !isBalancer) {
    errors.push(forbidden('spec.allocateLoadBalancerNodePorts', "may only be used when `type` is 'LoadBalancer'"));
  }
  if (isBalancer && spec.allocateLoadBalancerNodePorts === undefined)
    errors.push(required('allocateLoadBalancerNodePorts'));
  validateClass(spec, errors);
}

function validateClass(spec: ServiceSpec, errors: FieldError[]): void {
  const { loadBalancerClass } = spec;
  if (loadBalancerClass === undefined) return;
  if (spec.type !== 'LoadBalancer')
    errors.push(forbidden('spec.loadBalancerClass', "may only be used when `type` is 'LoadBalancer'"));
  else validateQualifiedName(loadBalancerClass, 'spec.loadBalancerClass', errors);
}

function validateTraffic(spec: ServiceSpec, errors: FieldError[]): void {
  const { externalTrafficPolicy, internalTrafficPolicy, healthCheckNodePort } = spec;
  if (!isExternallyAccessible(spec)) {
    if (externalTrafficPolicy)
      errors.push(
        invalid(
          'spec.externalTrafficPolicy',
          externalTrafficPolicy,
          'may only be set for externally-accessible services',
        ),
      );
  } else validateFields(spec, 'spec', errors, { externalTrafficPolicy: needed(oneOf(trafficPolicies)) });
  if (healthCheckNodePort) {
    if (spec.type !== 'LoadBalancer' || externalTrafficPolicy !== 'Local') {
      errors.push(
        invalid(
          'spec.healthCheckNodePort',
          healthCheckNodePort,
          "may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is 'Local'",
        ),
      );
    } else {
      validatePortNumber(healthCheckNodePort, 'spec.healthCheckNodePort', errors);
    }
  }
  const isProxied = spec.type === 'ClusterIP' || spec.type === 'NodePort' || spec.type === 'LoadBalancer';
  if (isProxied && internalTrafficPolicy === undefined) errors.push(required('spec.internalTrafficPolicy'));
  validateFields(spec, 'spec', errors, {
    internalTrafficPolicy: optional(oneOf(trafficPolicies)),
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
  if (before.length > after.length && after.length === 1 && next.ipFamilyPolicy !== 'SingleStack') {
    errors.push(
      invalid(
        'spec.ipFamilyPolicy',
        next.ipFamilyPolicy,
        "must be set to 'SingleStack' when releasing the secondary clusterIP",
      ),
    );
  }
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
  if (before.length > after.length && after.length === 1 && next.ipFamilyPolicy !== 'SingleStack') {
    errors.push(
      invalid(
        'spec.ipFamilyPolicy',
        next.ipFamilyPolicy,
        "must be set to 'SingleStack' when releasing the secondary ipFamily",
      ),
    );
  }
}
