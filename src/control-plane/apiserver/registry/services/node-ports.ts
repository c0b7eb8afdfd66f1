import {
  invalid,
  newInvalidError,
  type Service,
  type ServicePort,
  type ServiceSpec,
} from '../../../../kubernetes/api/index.ts';
import { newInternalError } from '../../errors.ts';
import type { Allocator, NumberRange, Take } from './allocator.ts';

/** Kubernetes: --service-node-port-range. */
export const nodePortRange: NumberRange = [30_000, 32_767];

/** Reserves the node ports that a Service asks for, and chooses the others. Kubernetes: initNodePorts. */
export function withNodePorts(
  service: Service,
  spec: ServiceSpec,
  old: Service | undefined,
  ports: Allocator,
  take: Take,
): ServiceSpec {
  const oldPorts = new Set(old === undefined ? [] : nodePortsOf(old));
  if (!isExposed(spec)) return withoutNodePorts(spec, oldPorts);
  const automatic = spec.type === 'NodePort' || spec.allocateLoadBalancerNodePorts !== false;
  const own = new Set<number>();
  const reserve = (nodePort: number, field: string) => {
    if (oldPorts.has(nodePort) || own.has(nodePort)) {
      own.add(nodePort);
      return;
    }
    const refuse = (why: string) =>
      newInvalidError('', 'Service', service.metadata.name, [invalid(field, nodePort, why)]);
    if (!ports.contains(nodePort))
      throw refuse(`provided port is not in the valid range. The range of valid ports is ${ports.first}-${ports.last}`);
    if (!ports.isFree(nodePort)) throw refuse('provided port is already allocated');
    take(ports, nodePort);
    own.add(nodePort);
  };
  const next = (what: string): number => {
    const nodePort = ports.reserveNext();
    if (nodePort === undefined) throw newInternalError(`failed to allocate a ${what}: range is full`);
    take(ports, nodePort);
    own.add(nodePort);
    return nodePort;
  };
  const given = spec.ports ?? [];
  given.forEach((port, index) => {
    if (port.nodePort) reserve(port.nodePort, `spec.ports[${index}].nodePort`);
  });
  // If two protocols use the same port, they share the node port.
  const byPort = new Map<number, number>(
    given.flatMap((port) => (port.nodePort ? [[port.port, port.nodePort] as const] : [])),
  );
  const filled = given.map((port): ServicePort => {
    if (port.nodePort || !automatic) return port;
    const nodePort = byPort.get(port.port) ?? next('nodePort');
    byPort.set(port.port, nodePort);
    return { ...port, nodePort };
  });
  const result = filled.every((port, index) => port === given[index]) ? spec : { ...spec, ports: filled };
  if (spec.type !== 'LoadBalancer' || spec.externalTrafficPolicy !== 'Local') return result;
  if (result.healthCheckNodePort) {
    reserve(result.healthCheckNodePort, 'spec.healthCheckNodePort');
    return result;
  }
  return { ...result, healthCheckNodePort: next('HealthCheck NodePort') };
}

/** All node ports of a Service, also the one for health checks. */
export function nodePortsOf(service: Service): readonly number[] {
  const ports = new Set((service.spec.ports ?? []).flatMap((port) => (port.nodePort ? [port.nodePort] : [])));
  if (service.spec.healthCheckNodePort) ports.add(service.spec.healthCheckNodePort);
  return [...ports];
}

/** True if the type of the Service has node ports. */
export function isExposed(spec: ServiceSpec): boolean {
  return spec.type === 'NodePort' || spec.type === 'LoadBalancer';
}

/** Removes the old node ports if the new type has none. Kubernetes: dropTypeDependentFields. */
function withoutNodePorts(spec: ServiceSpec, oldPorts: ReadonlySet<number>): ServiceSpec {
  if (!spec.ports?.some((port) => port.nodePort !== undefined && oldPorts.has(port.nodePort))) return spec;
  return {
    ...spec,
    ports: spec.ports.map((port) => {
      if (port.nodePort === undefined || !oldPorts.has(port.nodePort)) return port;
      const { nodePort: _nodePort, ...rest } = port;
      return rest;
    }),
  };
}
