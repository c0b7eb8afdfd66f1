import {
  annotationLastApplied,
  type DiscoveryV1EndpointPort,
  type Endpoint,
  type EndpointAddress,
  type Endpoints,
  type EndpointSlice,
  labelEndpointSliceManagedBy,
  labelServiceName,
} from '../../../kubernetes/api/index.ts';
import { annotationLastChangeTriggerTime } from '../shared/trigger-times.ts';

/** The value of the label managed-by on mirrored slices. */
export const mirroringManager = 'endpointslicemirroring-controller.k8s.io';
/** Kubernetes: --mirroring-max-endpoints-per-subset. */
const endpointsPerSubsetMax = 1000;

/** The content of a mirrored slice. There is one for each set of ports and each address family. */
export interface MirroredContent {
  readonly addressType: string;
  readonly ports: readonly DiscoveryV1EndpointPort[];
  readonly endpoints: readonly Endpoint[];
}

/** The contents of the slices for these Endpoints, by contentKey. Kubernetes: endpointslicemirroring, reconciler. */
export function mirroredContents({ subsets = [] }: Endpoints): ReadonlyMap<string, MirroredContent> {
  const contents = new Map<string, MirroredContent & { readonly endpoints: Endpoint[] }>();
  for (const subset of subsets) {
    const ports = (subset.ports ?? []).map(({ name = '', port, protocol = 'TCP', appProtocol }) => ({
      name,
      port,
      protocol,
      ...(appProtocol === undefined ? {} : { appProtocol }),
    }));
    const addresses = [
      ...(subset.addresses ?? []).map((address) => [address, true] as const),
      ...(subset.notReadyAddresses ?? []).map((address) => [address, false] as const),
    ];
    for (const [address, ready] of addresses.slice(0, endpointsPerSubsetMax)) {
      const addressType = address.ip.includes(':') ? 'IPv6' : 'IPv4';
      const key = contentKey(addressType, ports);
      const content = contents.get(key) ?? { addressType, ports, endpoints: [] };
      contents.set(key, content);
      const isSame = (other: Endpoint) =>
        other.addresses[0] === address.ip && other.targetRef?.uid === address.targetRef?.uid;
      if (!content.endpoints.some(isSame)) content.endpoints.push(endpointOf(address, ready));
    }
  }
  return contents;
}

/** Slices with the same key contain endpoints of one address family with the same ports. */
export function contentKey(addressType: string, ports: readonly DiscoveryV1EndpointPort[] | undefined): string {
  return `${addressType} ${(ports ?? [])
    .map(({ name = '', port, protocol = 'TCP', appProtocol = '' }) => `${protocol}/${port}/${name}/${appProtocol}`)
    .sort()
    .join()}`;
}

/** Labels and annotations of a mirrored slice: those of the Endpoints, without the ones that only controllers use. */
export function mirroredMetadata({
  metadata,
}: Endpoints): Required<Pick<EndpointSlice['metadata'], 'labels' | 'annotations'>> {
  const {
    [annotationLastChangeTriggerTime]: _time,
    [annotationLastApplied]: _applied,
    ...annotations
  } = metadata.annotations ?? {};
  return {
    labels: {
      ...metadata.labels,
      [labelServiceName]: metadata.name,
      [labelEndpointSliceManagedBy]: mirroringManager,
    },
    annotations,
  };
}

function endpointOf({ ip, hostname, nodeName, targetRef }: EndpointAddress, ready: boolean): Endpoint {
  return {
    addresses: [ip],
    conditions: { ready },
    ...(hostname === undefined || hostname === '' ? {} : { hostname }),
    ...(targetRef === undefined ? {} : { targetRef }),
    ...(nodeName === undefined ? {} : { nodeName }),
  };
}
