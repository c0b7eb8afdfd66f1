import {
  type EndpointAddress,
  type EndpointPort,
  type EndpointSubset,
  isPodReady,
  type Pod,
  type Service,
} from '../../../kubernetes/api/index.ts';
import { findPort, hasAddress, hostnameIn, isHeadless, type PodChanges } from '../shared/service-pods.ts';

/** One Endpoints object has at most this many addresses. Kubernetes: maxCapacity. */
export const addressesMax = 1000;

interface Group {
  readonly ports: readonly EndpointPort[];
  readonly ready: EndpointAddress[];
  readonly notReady: EndpointAddress[];
}

/** What one pod adds to the Endpoints of a Service. */
export interface Member {
  readonly name: string;
  readonly ports: readonly EndpointPort[];
  readonly portsKey: string;
  readonly isReady: boolean;
  readonly address: EndpointAddress;
}

/** The members after some pods have changed, sorted by address. Only the changed pods are looked at. */
export function updatedMembers(
  service: Service,
  before: readonly Member[],
  { names, pods }: PodChanges,
): readonly Member[] {
  const publishesNotReady = service.spec.publishNotReadyAddresses === true;
  const members = names === undefined ? [] : before.filter(({ name }) => !names.has(name));
  for (const pod of pods) {
    const ports = hasAddress(pod, publishesNotReady) ? portsOf(service, pod) : undefined;
    if (ports === undefined) continue;
    const portsKey = JSON.stringify(ports);
    const last = members.at(-1);
    members.push({
      name: pod.metadata.name,
      ...(last?.portsKey === portsKey ? { ports: last.ports, portsKey: last.portsKey } : { ports, portsKey }),
      isReady: publishesNotReady || isPodReady(pod),
      address: addressOf(service, pod),
    });
  }
  // Most are in order already, which makes sorting fast. Pods on the host's network can have the same address.
  return members.sort((a, b) =>
    (a.address.ip === b.address.ip ? a.name < b.name : a.address.ip < b.address.ip) ? -1 : 1,
  );
}

/** Pods with the same ports share a subset of the Service. Kubernetes: addEndpointSubset and RepackSubsets. */
export function subsetsOf(members: readonly Member[]): {
  readonly subsets: readonly EndpointSubset[];
  readonly truncated: boolean;
} {
  const groups = new Map<string, Group>();
  for (const { ports, portsKey, isReady, address } of members) {
    let group = groups.get(portsKey);
    if (group === undefined) groups.set(portsKey, (group = { ports, ready: [], notReady: [] }));
    (isReady ? group.ready : group.notReady).push(address);
  }
  let left = addressesMax;
  let truncated = false;
  const take = (addresses: EndpointAddress[]) => {
    const taken = addresses.slice(0, left);
    if (taken.length < addresses.length) truncated = true;
    left -= taken.length;
    return taken;
  };
  const ordered = [...groups].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, group]) => group);
  const readyOf = new Map(ordered.map((group) => [group, take(group.ready)])); // if not all fit, ready ones come first
  const subsets = ordered.map((group) => {
    const ready = readyOf.get(group) ?? [];
    const notReady = take(group.notReady);
    return {
      ...(ready.length === 0 ? {} : { addresses: ready }),
      ...(notReady.length === 0 ? {} : { notReadyAddresses: notReady }),
      ...(group.ports.length === 0 ? {} : { ports: group.ports }),
    };
  });
  return { subsets: subsets.filter((subset) => 'addresses' in subset || 'notReadyAddresses' in subset), truncated };
}

/** The ports that a pod offers, or undefined if the Service has ports and this pod has none of them. */
function portsOf(service: Service, pod: Pod): readonly EndpointPort[] | undefined {
  const wanted = service.spec.ports ?? [];
  if (wanted.length === 0) return isHeadless(service) ? [] : undefined;
  const ports: EndpointPort[] = [];
  for (const port of wanted) {
    const number = findPort(pod, port);
    if (number === undefined) continue;
    ports.push({
      ...(port.name === undefined || port.name === '' ? {} : { name: port.name }),
      port: number,
      protocol: port.protocol ?? 'TCP',
      ...(port.appProtocol === undefined ? {} : { appProtocol: port.appProtocol }),
    });
  }
  return ports.length === 0 ? undefined : ports;
}

function addressOf(service: Service, pod: Pod): EndpointAddress {
  const { namespace, name, uid } = pod.metadata;
  const hostname = hostnameIn(service, pod);
  return {
    ip: pod.status?.podIP ?? '',
    ...(hostname === undefined ? {} : { hostname }),
    ...(pod.spec.nodeName === undefined ? {} : { nodeName: pod.spec.nodeName }),
    targetRef: { kind: 'Pod', ...(namespace === undefined ? {} : { namespace }), name, uid },
  };
}
