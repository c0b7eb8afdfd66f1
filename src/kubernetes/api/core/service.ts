import { defineResource, proxyVerbs, statusSubresource } from '../define-resource.ts';
import { validateObjectMetaUpdate } from '../object-meta-validation.ts';
import { sameValue } from '../same-value.ts';
import { withSpecOf, withStatusOf } from '../strategy-parts.ts';
import type { Service, ServicePort, ServiceSpec } from '../types.ts';
import { mapShared, withField, withFields, withoutFields } from '../with-fields.ts';
import { defaultIpModes, validateLoadBalancerStatus } from './load-balancer-status.ts';
import { serviceColumns } from './service-columns.ts';
import { isExternallyAccessible, validateService, validateServiceUpdate } from './service-validation.ts';

/** The default time in seconds for which session affinity keeps a client on the same pod. */
const affinityTimeoutSeconds = 10_800;

/** The server allocates cluster IPs and node ports, not this file. Kubernetes: pkg/registry/core/service. */
export const services = defineResource<Service>({
  group: '',
  resource: 'services',
  storagePrefix: '/registry/services/specs',
  kind: 'Service',
  namespaced: true,
  shortNames: ['svc'],
  categories: ['all'],
  subresources: [{ name: 'proxy', kind: 'ServiceProxyOptions', verbs: proxyVerbs }, statusSubresource('Service')],
  selectableFields: {
    'spec.clusterIP': (service) => service.spec.clusterIP ?? '',
    'spec.type': (service) => service.spec.type ?? '',
  },
  columns: serviceColumns,
  strategy: {
    defaults: (service) => defaultIpModes(defaultService(service)),
    prepareForCreate: (service) => normalizeClusterIps({ ...service, status: { loadBalancer: {} } }, undefined),
    prepareForUpdate(next, old) {
      const kept = withStatusOf(next, old);
      return dropTypeDependentFields(normalizeClusterIps(withAllocatedOf(kept, old), old), old);
    },
    validateCreate: validateService,
    validateUpdate: validateServiceUpdate,
    prepareForStatusUpdate: withSpecOf,
    validateStatusUpdate(next, old) {
      const errors = validateObjectMetaUpdate(next.metadata, old.metadata);
      validateLoadBalancerStatus(next.status?.loadBalancer, old.status?.loadBalancer, next, errors);
      return errors;
    },
    warnings(service) {
      const warnings: string[] = [];
      if (service.spec.clusterIP === 'None' || service.spec.type === 'ExternalName') return warnings;
      service.spec.ports?.forEach((port, index) => {
        const first =
          service.spec.ports?.findIndex(
            (other) => other.port === port.port && (other.protocol ?? 'TCP') === (port.protocol ?? 'TCP'),
          ) ?? index;
        if (first < index) warnings.push(`spec.ports[${index}]: duplicate port definition with spec.ports[${first}]`);
      });
      return warnings;
    },
    allowCreateOnUpdate: true,
  },
});

/** Kubernetes: pkg/apis/core/v1, SetDefaults_Service. */
function defaultService(service: Service): Service {
  const spec: ServiceSpec = service.spec ?? {};
  const type = spec.type || 'ClusterIP';
  const sessionAffinity = spec.sessionAffinity || 'None';
  const needsTimeout =
    sessionAffinity === 'ClientIP' && spec.sessionAffinityConfig?.clientIP?.timeoutSeconds === undefined;
  const result = withFields(spec, {
    type,
    sessionAffinity,
    ports: spec.ports && mapShared(spec.ports, defaultPort),
    sessionAffinityConfig: needsTimeout ? { clientIP: { timeoutSeconds: affinityTimeoutSeconds } } : undefined,
    externalTrafficPolicy:
      spec.externalTrafficPolicy || (isExternallyAccessible({ ...spec, type }) ? 'Cluster' : undefined),
    internalTrafficPolicy: spec.internalTrafficPolicy || (type === 'ExternalName' ? undefined : 'Cluster'),
    allocateLoadBalancerNodePorts: spec.allocateLoadBalancerNodePorts ?? (type === 'LoadBalancer' ? true : undefined),
  });
  const dropsConfig = sessionAffinity === 'None' && spec.sessionAffinityConfig !== undefined;
  return withFields(service, { spec: dropsConfig ? withoutFields(result, 'sessionAffinityConfig') : result });
}

function defaultPort(port: ServicePort): ServicePort {
  return withFields(port, { protocol: port.protocol || 'TCP', targetPort: port.targetPort || port.port });
}

/** Keeps allocated values if an update leaves them out. Kubernetes: patchAllocatedValues. */
function withAllocatedOf(next: Service, old: Service): Service {
  let { spec } = next;
  if (needsClusterIp(old.spec) && needsClusterIp(spec)) {
    const clusterIP = spec.clusterIP ?? old.spec.clusterIP;
    spec = withFields(spec, {
      clusterIP,
      clusterIPs: spec.clusterIPs ?? (clusterIP === old.spec.clusterIP ? old.spec.clusterIPs : undefined),
      ipFamilies: spec.ipFamilies ?? old.spec.ipFamilies,
      ipFamilyPolicy: spec.ipFamilyPolicy ?? old.spec.ipFamilyPolicy,
    });
  }
  if (needsNodePort(old.spec) && needsNodePort(spec) && spec.ports) {
    const used = new Set(spec.ports.map((port) => port.nodePort).filter((nodePort) => nodePort !== undefined));
    const ports = mapShared(spec.ports, (port) => {
      if (port.nodePort) return port;
      const nodePort = old.spec.ports?.find(
        (other) => other.port === port.port && other.protocol === port.protocol,
      )?.nodePort;
      if (nodePort === undefined || used.has(nodePort)) return port;
      used.add(nodePort);
      return { ...port, nodePort };
    });
    spec = withFields(spec, { ports });
  }
  if (needsHealthCheck(old.spec) && needsHealthCheck(spec) && !spec.healthCheckNodePort)
    spec = withFields(spec, { healthCheckNodePort: old.spec.healthCheckNodePort });
  return withFields(next, { spec });
}

/**
 * Makes clusterIP and the first of clusterIPs equal, even if a client sets only one.
 * Kubernetes: normalizeClusterIPs.
 */
function normalizeClusterIps(next: Service, old: Service | undefined): Service {
  const { spec } = next;
  if (old === undefined) {
    if (spec.clusterIP && !spec.clusterIPs?.length) return { ...next, spec: { ...spec, clusterIPs: [spec.clusterIP] } };
    return next;
  }
  const { clusterIP = '' } = spec;
  if (clusterIP === (old.spec.clusterIP ?? '')) return next;
  if (!sameValue(spec.clusterIPs, old.spec.clusterIPs)) return next;
  return withFields(next, { spec: withField(spec, 'clusterIPs', clusterIP === '' ? undefined : [clusterIP]) });
}

function needsClusterIp(spec: ServiceSpec): boolean {
  return spec.type !== 'ExternalName';
}

function needsNodePort(spec: ServiceSpec): boolean {
  return spec.type === 'NodePort' || spec.type === 'LoadBalancer';
}

function needsHealthCheck(spec: ServiceSpec): boolean {
  return spec.type === 'LoadBalancer' && spec.externalTrafficPolicy === 'Local';
}

/**
 * Removes fields that the new type does not use, unless the client has changed them.
 * Kubernetes: dropTypeDependentFields.
 */
function dropTypeDependentFields(next: Service, old: Service): Service {
  let { spec } = next;
  const before = old.spec;
  if (spec === before) return next;
  const drop = (...names: readonly (keyof ServiceSpec)[]) => {
    if (names.every((name) => sameValue(spec[name], before[name]))) spec = withoutFields(spec, ...names);
  };
  if (needsClusterIp(before) && !needsClusterIp(spec)) {
    drop('clusterIP', 'clusterIPs');
    drop('ipFamilies');
    drop('ipFamilyPolicy');
  }
  if (needsNodePort(before) && !needsNodePort(spec) && spec.ports) {
    const oldPorts = new Set(before.ports?.map((port) => port.nodePort));
    if (spec.ports.every((port) => !port.nodePort || oldPorts.has(port.nodePort))) {
      const ports = spec.ports.map(({ nodePort: _nodePort, ...port }) => port);
      spec = { ...spec, ports };
    }
  }
  if (needsHealthCheck(before) && !needsHealthCheck(spec)) drop('healthCheckNodePort');
  if (before.type === 'LoadBalancer' && spec.type !== 'LoadBalancer') {
    drop('allocateLoadBalancerNodePorts');
    drop('loadBalancerClass');
  }
  if (isExternallyAccessible(before) && !isExternallyAccessible(spec)) drop('externalTrafficPolicy');
  const result = withFields(next, { spec });
  const hasBalancer = spec.type !== 'LoadBalancer' && (result.status?.loadBalancer?.ingress?.length ?? 0) > 0;
  return hasBalancer ? { ...result, status: { ...result.status, loadBalancer: {} } } : result;
}
