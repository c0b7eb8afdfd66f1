import {
  type DiscoveryV1EndpointPort,
  type Endpoint,
  type EndpointSlice,
  isPodReady,
  labelZone,
  type Node,
  type Pod,
  type Service,
} from '../../../kubernetes/api/index.ts';
import { findPort, hasAddress, hostnameIn } from '../shared/service-pods.ts';
import { wantsZoneHints } from './zone-hints.ts';

/** Endpoints with the same list of ports. Only these can be in the same slice. */
export interface PortGroup {
  readonly ports: readonly DiscoveryV1EndpointPort[];
  /** The keys come from endpointKey. */
  readonly endpoints: Map<string, Endpoint>;
}

/**
 * What the slices of a Service should contain, by the text of their ports: the pods, and the endpoints that are kept
 * as they are. Kubernetes: endpointslice/reconciler.go.
 */
export function desiredGroups(
  service: Service,
  pods: Iterable<Pod>,
  nodeOf: (name: string) => Node | undefined,
  kept: readonly Pick<EndpointSlice, 'ports' | 'endpoints'>[] = [],
): Map<string, PortGroup> {
  const groups = new Map<string, PortGroup>();
  const add = (ports: PortGroup['ports'], endpoints: readonly Endpoint[]) => {
    const key = portsKey(ports);
    const group = groups.get(key) ?? { ports, endpoints: new Map<string, Endpoint>() };
    groups.set(key, group);
    for (const endpoint of endpoints) group.endpoints.set(endpointKey(endpoint), endpoint);
  };
  for (const { ports = [], endpoints } of kept) if (endpoints.length > 0) add(ports, endpoints);
  for (const pod of pods) if (hasAddress(pod)) add(portsOf(service, pod), [endpointOf(service, pod, nodeOf)]);
  return groups;
}

export const portsKey = (ports: readonly DiscoveryV1EndpointPort[] | undefined) =>
  (ports ?? [])
    .map((port) => `${port.name ?? ''}/${port.protocol}/${port.port}/${port.appProtocol ?? ''}`)
    .sort()
    .join(',');

/** Endpoints with equal keys are the same, even if conditions differ. Kubernetes: endpointslice/util, hashEndpoint. */
export const endpointKey = (endpoint: Endpoint) =>
  `${endpoint.addresses[0]}|${endpoint.hostname ?? ''}|${endpoint.targetRef?.uid ?? ''}`;

function portsOf(service: Service, pod: Pod): readonly DiscoveryV1EndpointPort[] {
  const ports: DiscoveryV1EndpointPort[] = [];
  for (const port of service.spec.ports ?? []) {
    const number = findPort(pod, port);
    if (number === undefined) continue;
    ports.push({
      name: port.name ?? '',
      port: number,
      protocol: port.protocol ?? 'TCP',
      ...(port.appProtocol === undefined ? {} : { appProtocol: port.appProtocol }),
    });
  }
  return ports;
}

function endpointOf(service: Service, pod: Pod, nodeOf: (name: string) => Node | undefined): Endpoint {
  const serving = isPodReady(pod);
  const terminating = pod.metadata.deletionTimestamp !== undefined;
  const ready = service.spec.publishNotReadyAddresses === true || (serving && !terminating);
  const hostname = hostnameIn(service, pod);
  const { nodeName } = pod.spec;
  const zone = nodeName === undefined ? undefined : nodeOf(nodeName)?.metadata.labels?.[labelZone];
  const { namespace, name, uid } = pod.metadata;
  const hints = ready ? hintsOf(service, nodeName, zone) : undefined;
  return {
    addresses: [pod.status?.podIP ?? ''],
    conditions: { ready, serving, terminating },
    ...(hostname === undefined ? {} : { hostname }),
    targetRef: { kind: 'Pod', ...(namespace === undefined ? {} : { namespace }), name, uid },
    ...(nodeName === undefined ? {} : { nodeName }),
    ...(zone === undefined ? {} : { zone }),
    ...(hints === undefined ? {} : { hints }),
  };
}

/** Tells kube-proxy which clients are near a ready endpoint. Kubernetes: endpointslice/trafficdist. */
function hintsOf(service: Service, node: string | undefined, zone: string | undefined): Endpoint['hints'] {
  const { spec } = service;
  if (spec.trafficDistribution === undefined || wantsZoneHints(service)) return undefined;
  const forZones = zone ? { forZones: [{ name: zone }] } : undefined;
  return spec.trafficDistribution === 'PreferSameNode' && node ? { ...forZones, forNodes: [{ name: node }] } : forZones;
}
