// The __meta_kubernetes_ labels of targets. Prometheus: discovery/kubernetes.
import type {
  Container,
  Endpoints,
  EndpointSlice,
  Ingress,
  KubernetesObject,
  Node,
  Pod,
  Service,
} from '../../../kubernetes/api/index.ts';

/** Labels without the prefix __meta_kubernetes_. `address` and `instance` are not meta labels. */
export type Meta = Readonly<Record<string, string | number | boolean | undefined>>;

type Reference = { readonly kind?: string; readonly namespace?: string; readonly name?: string };

/** Finds the pod behind an address. */
export type FindPod = (reference: Reference | undefined) => Pod | undefined;

/** Makes the name of a label from the key of a Kubernetes label. */
export function toLabelName(key: string): string {
  return key.replace(/\W/g, '_');
}

/** One target for each port of each container, or for the container if it names no port. */
export function* podTargets(pod: Pod): Iterable<Meta> {
  if (!pod.status?.podIP) return;
  const common = podMeta(pod);
  for (const place of placesOf(pod)) yield { ...common, ...containerMeta(pod, place) };
}

/** The kubelet of a node. */
export function nodeTargets(node: Node): Meta[] {
  const { addresses = [], daemonEndpoints } = node.status ?? {};
  const first = (type: string) => addresses.find((address) => address.type === type)?.address;
  const host = ['InternalIP', 'InternalDNS', 'ExternalIP', 'ExternalDNS', 'Hostname'].map(first).find(Boolean);
  if (host === undefined) return [];
  return [
    {
      ...objectMeta('node', node),
      ...Object.fromEntries(addresses.map(({ type }) => [`node_address_${toLabelName(type)}`, first(type)])),
      node_provider_id: node.spec?.providerID,
      address: `${host}:${daemonEndpoints?.kubeletEndpoint?.Port ?? 0}`,
      instance: node.metadata.name,
    },
  ];
}

/** One target for each port, at the name of the Service. */
export function* serviceTargets(service: Service): Iterable<Meta> {
  const { metadata, spec } = service;
  const common = objectMeta('service', service);
  for (const port of spec.ports ?? [])
    yield {
      ...common,
      service_port_name: port.name,
      service_port_number: port.port,
      service_port_protocol: port.protocol,
      service_type: spec.type,
      service_cluster_ip: spec.clusterIP,
      service_external_name: spec.externalName,
      address: `${metadata.name}.${metadata.namespace}.svc:${port.port}`,
    };
}

/** One target for each path of each rule, at the rule's host. */
export function* ingressTargets(ingress: Ingress): Iterable<Meta> {
  const { rules = [], tls = [], ingressClassName } = ingress.spec ?? {};
  const common = { ...objectMeta('ingress', ingress), ingress_class_name: ingressClassName };
  const secured = new Set(tls.flatMap(({ hosts = [] }) => hosts));
  for (const { host = '', http } of rules) {
    const ingress_scheme = secured.has(host) || secured.has(host.replace(/^[^.]+/, '*')) ? 'https' : 'http';
    for (const path of http?.paths.map((each) => each.path) ?? ['/'])
      yield { ...common, ingress_scheme, ingress_host: host, ingress_path: path || '/', address: host };
  }
}

/** One target for each port of each address, and for the other ports of their pods. */
export function endpointsTargets(endpoints: Endpoints, service: Service | undefined, findPod: FindPod): Iterable<Meta> {
  const ends = (endpoints.subsets ?? []).flatMap(({ addresses = [], notReadyAddresses = [], ports = [] }) =>
    [...addresses, ...notReadyAddresses].flatMap(({ ip, hostname, nodeName, targetRef }, index) =>
      ports.map((port) => ({
        ip,
        port: port.port,
        protocol: port.protocol,
        pod: findPod(targetRef),
        meta: {
          endpoint_ready: index < addresses.length,
          endpoint_hostname: hostname,
          endpoint_node_name: nodeName,
          endpoint_port_name: port.name,
          endpoint_port_protocol: port.protocol,
          endpoint_address_target_kind: targetRef?.kind,
          endpoint_address_target_name: targetRef?.name,
        },
      })),
    ),
  );
  return withPods({ ...objectMeta('endpoints', endpoints), ...(service && objectMeta('service', service)) }, ends);
}

/** Like endpointsTargets. */
export function sliceTargets(slice: EndpointSlice, service: Service | undefined, findPod: FindPod): Iterable<Meta> {
  const ends = (slice.endpoints ?? []).flatMap(({ addresses, conditions, hostname, nodeName, zone, targetRef }) =>
    (slice.ports ?? []).map((port) => ({
      ip: addresses[0] ?? '',
      port: port.port,
      pod: findPod(targetRef),
      meta: {
        endpointslice_port: port.port,
        endpointslice_port_name: port.name,
        endpointslice_port_protocol: port.protocol,
        endpointslice_port_app_protocol: port.appProtocol,
        endpointslice_endpoint_conditions_ready: conditions?.ready,
        endpointslice_endpoint_conditions_serving: conditions?.serving,
        endpointslice_endpoint_conditions_terminating: conditions?.terminating,
        endpointslice_endpoint_hostname: hostname,
        endpointslice_endpoint_node_name: nodeName,
        endpointslice_endpoint_zone: zone,
        endpointslice_address_target_kind: targetRef?.kind,
        endpointslice_address_target_name: targetRef?.name,
      },
    })),
  );
  const common = { ...objectMeta('endpointslice', slice), endpointslice_address_type: slice.addressType };
  return withPods({ ...common, ...(service && objectMeta('service', service)) }, ends);
}

interface End {
  readonly ip: string;
  readonly port: number | undefined;
  /** Replaces the protocol of the container's first port with this number. */
  readonly protocol?: string | undefined;
  readonly pod: Pod | undefined;
  readonly meta: Meta;
}

function* withPods(common: Meta, ends: readonly End[]): Iterable<Meta> {
  const served = new Map<Pod, Set<number | undefined>>();
  for (const { ip, port, protocol, pod, meta } of ends) {
    if (pod !== undefined) served.set(pod, (served.get(pod) ?? new Set()).add(port));
    const place = pod && placesOf(pod).find((each) => each.port?.containerPort === port);
    const ofPod = pod && { ...podMeta(pod), ...(place && containerMeta(pod, place, protocol)) };
    yield { ...ofPod, ...common, ...meta, address: port === undefined ? ip : `${ip}:${port}` };
  }
  for (const [pod, ports] of served)
    for (const place of placesOf(pod))
      if (place.port !== undefined && !ports.has(place.port.containerPort))
        yield { ...common, ...podMeta(pod), ...containerMeta(pod, place) };
}

/** A port of a container, or a container that names no port. */
interface Place {
  readonly container: Container;
  readonly port: NonNullable<Container['ports']>[number] | undefined;
}

function placesOf({ spec }: Pod): readonly Place[] {
  return [...spec.containers, ...(spec.initContainers ?? [])].flatMap((container) =>
    (container.ports?.length ? container.ports : [undefined]).map((port) => ({ container, port })),
  );
}

function podMeta(pod: Pod): Meta {
  const { metadata, spec, status } = pod;
  const controller = metadata.ownerReferences?.find((owner) => owner.controller === true);
  return {
    ...objectMeta('pod', pod),
    pod_ip: status?.podIP,
    pod_ready: status?.conditions?.find(({ type }) => type === 'Ready')?.status.toLowerCase() ?? 'unknown',
    pod_phase: status?.phase,
    pod_node_name: spec.nodeName,
    pod_host_ip: status?.hostIP,
    pod_uid: metadata.uid,
    pod_controller_kind: controller?.kind,
    pod_controller_name: controller?.name,
  };
}

function containerMeta(pod: Pod, { container, port }: Place, protocol?: string): Meta {
  const { podIP, containerStatuses = [], initContainerStatuses = [] } = pod.status ?? {};
  return {
    address: port === undefined ? podIP : `${podIP}:${port.containerPort}`,
    pod_container_name: container.name,
    pod_container_image: container.image,
    pod_container_id: [...containerStatuses, ...initContainerStatuses].find(({ name }) => name === container.name)
      ?.containerID,
    pod_container_init: !pod.spec.containers.includes(container),
    pod_container_port_name: port?.name,
    pod_container_port_number: port?.containerPort,
    pod_container_port_protocol: protocol ?? port?.protocol,
  };
}

function objectMeta(role: string, { metadata }: KubernetesObject): Meta {
  const meta: Record<string, string | undefined> = { namespace: metadata.namespace, [`${role}_name`]: metadata.name };
  for (const kind of ['label', 'annotation'] as const)
    for (const [key, value] of Object.entries(metadata[`${kind}s`] ?? {})) {
      meta[`${role}_${kind}_${toLabelName(key)}`] = value;
      meta[`${role}_${kind}present_${toLabelName(key)}`] = 'true';
    }
  return meta;
}
