import {
  invalid,
  type KubernetesObject,
  newInvalidError,
  type Service,
  type ServiceCIDR,
  type ServiceSpec,
} from '../../../../kubernetes/api/index.ts';
import type { Random } from '../../../../platform/index.ts';
import { parseSloppyIpv4, formatIpv4 } from '../../../../formats/index.ts';
import { newInternalError } from '../../errors.ts';
import type { ResourceCache } from '../../watchcache/index.ts';
import type { Hooked, WriteHook } from '../hooks/write-hooks.ts';
import { isAllocated } from './address-keeper.ts';
import { Allocator, type NumberRange, type Take } from './allocator.ts';
import { withFamilies } from './ip-families.ts';
import { parseIpRange } from './ip-range.ts';
import { isExposed, nodePortRange, nodePortsOf, withNodePorts } from './node-ports.ts';
import { createSharedRanges } from './shared-ranges.ts';

const none = 'None';

/** Gives Services their cluster IPs and node ports. Kubernetes: pkg/registry/core/service/storage, Allocators. */
export function serviceHook(
  services: ResourceCache,
  addresses: ResourceCache,
  ranges: ResourceCache,
  random: Random,
  cidr: string,
  portRange: () => NumberRange | undefined,
): WriteHook {
  const added = new Map<string, readonly NumberRange[]>();
  const ips = new Allocator(...hostsOf(cidr), random, () => [...added.values()].flat());
  ranges.onChange((object, previous) => {
    added.delete(previous?.metadata.name ?? '');
    if (object === undefined || object.metadata.deletionTimestamp !== undefined) return;
    const ipv4 = ((object as ServiceCIDR).spec?.cidrs ?? []).filter((each) => !each.includes(':'));
    added.set(object.metadata.name, ipv4.map(hostsOf));
  });
  const ports = new Allocator(...nodePortRange, random);
  services.onChange((object, previous) => {
    if (previous !== undefined) {
      for (const ip of ipsOf(previous as Service)) ips.release(ip);
      for (const port of nodePortsOf(previous as Service)) ports.release(port);
    }
    if (object === undefined) return;
    for (const ip of ipsOf(object as Service)) ips.hold(ip);
    for (const port of nodePortsOf(object as Service)) ports.hold(port);
  });
  addresses.onChange((object, previous) => {
    // Only addresses without a Service of this server count here. The Services hold their own, see above.
    if (previous !== undefined && !isAllocated(previous)) ips.release(parseSloppyIpv4(previous.metadata.name) ?? 0);
    if (object !== undefined && !isAllocated(object)) ips.hold(parseSloppyIpv4(object.metadata.name) ?? 0);
  });
  const allocate = (service: Service, old: Service | undefined): Hooked => {
    const taken: (() => void)[] = [];
    const release = () => {
      for (const settle of taken) settle();
    };
    const take = (allocator: Allocator, number: number) => {
      allocator.reserve(number);
      taken.push(() => allocator.settle(number));
    };
    try {
      let { spec } = service;
      spec = withClusterIp(service, spec, old, ips, take);
      [ports.first, ports.last] = portRange() ?? nodePortRange;
      spec = withNodePorts(service, spec, old, ports, take);
      return { object: (spec === service.spec ? service : { ...service, spec }) as KubernetesObject, release };
    } catch (error) {
      release();
      throw error;
    }
  };
  const sharedRanges = createSharedRanges();
  /** For each number that the stored Service does not have yet: true if no other Service has it. */
  const newNumbers = (service: Service): readonly boolean[] => {
    const old = services.objects.get(service.metadata.namespace ?? '', service.metadata.name)?.object as
      | Service
      | undefined;
    const check = (allocator: Allocator, numbersOf: (service: Service) => readonly number[]) =>
      numbersOf(service)
        .filter((each) => old === undefined || !numbersOf(old).includes(each))
        .map((each) => !allocator.isHeld(each));
    return [...check(ips, ipsOf), ...check(ports, nodePortsOf)];
  };
  return {
    sendShared: (object, request, send) =>
      newNumbers(object as Service).length === 0
        ? undefined
        : sharedRanges(request, () => !newNumbers(object as Service).includes(false), send),
    create: (object) => allocate(withFamilies(normalized(object as Service)), undefined),
    update: (next, old) =>
      allocate(withFamilies(keepAllocated(normalized(next as Service), old as Service)), old as Service),
  };
}

/** All addresses of a range but the first and the last. */
function hostsOf(cidr: string): NumberRange {
  const { base, size } = parseIpRange(cidr);
  return [base + 1, base + size - 2];
}

function withClusterIp(
  service: Service,
  spec: ServiceSpec,
  old: Service | undefined,
  ips: Allocator,
  take: Take,
): ServiceSpec {
  if (!needsClusterIp(spec)) return withoutClusterIp(spec);
  const wanted = spec.clusterIP ?? '';
  if (wanted === none) return spec;
  if (wanted !== '') {
    if (old !== undefined && old.spec.clusterIP === wanted) return spec;
    const number = parseSloppyIpv4(wanted);
    if (number === undefined) return spec; // validation refuses this value
    const refuse = (why: string) =>
      newInvalidError('', 'Service', service.metadata.name, [
        invalid('spec.clusterIPs', [wanted], `failed to allocate IP ${wanted}: ${why}`),
      ]);
    if (!ips.contains(number)) throw refuse('the provided network does not match the current range');
    if (!ips.isFree(number)) throw refuse('provided IP is already allocated');
    take(ips, number);
    return { ...spec, clusterIPs: [wanted] };
  }
  const number = ips.reserveNext();
  if (number === undefined) throw newInternalError('failed to allocate a serviceIP: range is full');
  take(ips, number);
  const ip = formatIpv4(number);
  return { ...spec, clusterIP: ip, clusterIPs: [ip] };
}

/** Makes clusterIP equal to the first of clusterIPs, or the reverse. Kubernetes: service.NormalizeClusterIPs. */
function normalized(service: Service): Service {
  const { clusterIP, clusterIPs } = service.spec;
  if ((clusterIPs ?? []).length === 0 && clusterIP)
    return { ...service, spec: { ...service.spec, clusterIPs: [clusterIP] } };
  if (!clusterIP && clusterIPs?.[0]) return { ...service, spec: { ...service.spec, clusterIP: clusterIPs[0] } };
  return service;
}

/** Keeps allocated values if the update leaves them out. Kubernetes: patchAllocatedValues. */
function keepAllocated(next: Service, old: Service): Service {
  let { spec } = next;
  if (needsClusterIp(spec) && needsClusterIp(old.spec) && !spec.clusterIP && old.spec.clusterIP) {
    spec = { ...spec, clusterIP: old.spec.clusterIP, clusterIPs: old.spec.clusterIPs ?? [old.spec.clusterIP] };
  }
  if (!isExposed(spec) || !isExposed(old.spec)) return spec === next.spec ? next : { ...next, spec };
  const used = new Set((spec.ports ?? []).map((port) => port.nodePort));
  const kept = (spec.ports ?? []).map((port) => {
    if (port.nodePort) return port;
    const before = old.spec.ports?.find(
      (each) => each.port === port.port && (each.protocol ?? 'TCP') === (port.protocol ?? 'TCP'),
    )?.nodePort;
    return before === undefined || used.has(before) ? port : { ...port, nodePort: before };
  });
  if (kept.some((port, index) => port !== spec.ports?.[index])) spec = { ...spec, ports: kept };
  if (
    !spec.healthCheckNodePort &&
    old.spec.healthCheckNodePort &&
    spec.type === 'LoadBalancer' &&
    spec.externalTrafficPolicy === 'Local'
  ) {
    spec = { ...spec, healthCheckNodePort: old.spec.healthCheckNodePort };
  }
  return spec === next.spec ? next : { ...next, spec };
}

function needsClusterIp(spec: ServiceSpec): boolean {
  return spec.type !== 'ExternalName';
}

function withoutClusterIp(spec: ServiceSpec): ServiceSpec {
  if (spec.clusterIP === undefined && spec.clusterIPs === undefined) return spec;
  const { clusterIP: _clusterIP, clusterIPs: _clusterIPs, ...rest } = spec;
  return rest;
}

function ipsOf(service: Service): readonly number[] {
  const ip = service.spec.clusterIP;
  const number = ip === undefined ? undefined : parseSloppyIpv4(ip);
  return number === undefined ? [] : [number];
}
