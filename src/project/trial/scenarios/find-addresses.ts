/** Lists where a project may take HTTP requests. Pure. */
import type { AppliedObject, TrialTarget } from '../../../formats/messages/index.ts';
import {
  type Gateway,
  type HttpRoute,
  type Ingress,
  type KubernetesObject,
  type Pod,
  type Service,
  type ServicePort,
  selectorOfMap,
} from '../../../kubernetes/api/index.ts';
import { ingressRulesOf, matchesIngressPath, mayServePages, portNumberIn } from '../../../why/index.ts';
import { parentsOf } from '../../observe/route-parents.ts';
import { ingressHost } from '../traffic/index.ts';
import { lastingContainersOf } from './trial-app.ts';

/** A URL that may become a target. */
export interface Address extends TrialTarget {
  /** The ingress controller or gateway that is asked for the URL. */
  readonly via?: string | undefined;
  /** Such a Service may exist only to give the pods of a StatefulSet their names. */
  readonly isHeadless?: boolean;
  /** The URL is only the plain start of its rule's pattern. A request for it would go elsewhere. */
  readonly isPartial?: boolean;
  /** The path of a probe, should the URL's own get no response. */
  readonly otherPath?: string | undefined;
}

/** The project in the lab. */
export interface Surroundings {
  readonly objects: readonly KubernetesObject[];
  /** All Services of the lab. */
  readonly services: readonly Service[];
  /** One pod of each workload that has any. */
  readonly pods: ReadonlyMap<AppliedObject, Pod>;
}

/** A Service that selects by one of these labels leads to one pod, which no rollout can spare. */
const singlePodLabels = ['statefulset.kubernetes.io/pod-name', 'apps.kubernetes.io/pod-index'];
/** Takes the place of the star in a host. */
const anyLabel = 'trial';

/** The paths of the Ingresses and HTTPRoutes, and the ports of the Services, as far as they lead to the project's pods. */
export function findAddresses(around: Surroundings): readonly Address[] {
  const all = listAddresses(around).filter(({ isPartial }) => !isPartial);
  return all.filter(({ url }, at) => all.findIndex((other) => other.url === url) === at);
}

const listAddresses = (around: Surroundings): readonly Address[] =>
  [
    ...ofKind<Ingress>(around, 'Ingress').flatMap((ingress) => addressesOfIngress(ingress, around)),
    ...ofKind<HttpRoute>(around, 'HTTPRoute').flatMap((route) => addressesOfRoute(route, around)),
    ...ofKind<Service>(around, 'Service').flatMap((service) => addressesOfService(service, around)),
  ].filter(({ workloads }) => workloads.length > 0);

/** Finds the way to a URL of the user. It may name an Ingress's host, a node port, or a Service without its namespace. */
export function addressOfUrl(given: string, around: Surroundings): Address {
  const url = new URL(given);
  const { hostname, pathname, port, protocol } = url;
  const routes = listAddresses(around)
    .filter(({ via, url: own }) => via !== undefined && new URL(own).hostname === hostname)
    .sort((one, other) => other.url.length - one.url.length);
  const route = routes.find((each) => pathname.startsWith(new URL(each.url).pathname)) ?? routes[0];

  const isLocal = hostname === 'localhost' || hostname === '127.0.0.1';
  const wanted = Number(port || (protocol === 'https:' ? 443 : 80));
  for (const service of ofKind<Service>(around, 'Service')) {
    const host = hostOf(service);
    const open = (service.spec.ports ?? []).find(
      (each) => each.nodePort === wanted || (service.spec.type === 'LoadBalancer' && each.port === wanted),
    );
    const isNamed = `${host}.svc.cluster.local.`.startsWith(`${hostname}.`);
    if (!isNamed && !(isLocal && open !== undefined)) continue;
    url.host = `${host}:${isNamed ? wanted : open?.port}`;
    return { url: url.href, object: appliedNameOf(service), workloads: workloadsBehind(service, around) };
  }
  return route === undefined ? { url: given, workloads: [] } : { ...route, url: given };
}

/** The project's workloads whose pods a Service selects. */
export function workloadsBehind(service: Service | undefined, { pods }: Surroundings): readonly AppliedObject[] {
  const selector = service?.spec.selector ?? {};
  if (Object.keys(selector).length === 0) return [];
  const isSelected = ({ metadata }: Pod): boolean =>
    metadata.namespace === service?.metadata.namespace && selectorOfMap(selector).matches(metadata.labels);
  return [...pods].flatMap(([workload, pod]) => (isSelected(pod) ? workload : []));
}

function addressesOfIngress(ingress: Ingress, around: Surroundings): readonly Address[] {
  const tlsHosts = (ingress.spec?.tls ?? []).flatMap(({ hosts = [] }) => hosts);
  return ingressRulesOf(ingress).map((rule) => {
    const { host, path, backend } = rule;
    // The controller itself would answer HTTP, with a redirect.
    const hasTls = tlsHosts.some((each) => each === host || each === host.replace(/^[^.]*/, '*'));
    const service = findService(around, ingress.metadata.namespace, backend.service?.name);
    // Of a regular expression, only its plain start is a path.
    const start = /^\/[\w/~-]*(?:\.\w[\w/~-]*)*/.exec(path)?.[0] ?? '/';
    const url = `${hasTls ? 'https' : 'http'}://${host.replace('*', anyLabel) || 'localhost'}${start}`;
    const isPartial = !matchesIngressPath(rule, start, false);
    return {
      url,
      via: ingressHost,
      object: appliedNameOf(ingress),
      workloads: workloadsBehind(service, around),
      isPartial,
    };
  });
}

function addressesOfRoute(route: HttpRoute, around: Surroundings): readonly Address[] {
  const { namespace } = route.metadata;
  const { hostnames = [], rules = [] } = route.spec ?? {};
  const parents = parentsOf(route, () => ({ gateways: ofKind<Gateway>(around, 'Gateway'), services: around.services }));
  const entrances = parents.flatMap(({ service, listeners: [listener] }) => {
    if (service === undefined || listener === undefined) return [];
    const host = (hostnames[0] ?? listener.hostname ?? 'localhost').replace('*', anyLabel);
    const origin = `${listener.protocol === 'HTTPS' ? 'https' : 'http'}://${host}:${listener.port}`;
    return { origin, via: `${hostOf(service)}:${listener.port}` };
  });

  return entrances.flatMap(({ origin, via }) =>
    rules.flatMap(({ matches = [{}], backendRefs = [] }) => {
      const services = backendRefs.map((ref) => findService(around, ref.namespace ?? namespace, ref.name));
      const workloads = [...new Set(services.flatMap((service) => workloadsBehind(service, around)))];
      return matches
        .filter(({ method = 'GET', headers, queryParams }) => method === 'GET' && !headers && !queryParams)
        .filter(({ path }) => path?.type !== 'RegularExpression') // the lab serves none
        .map(({ path }) => ({
          url: new URL(path?.value ?? '/', origin).href,
          via,
          object: appliedNameOf(route),
          workloads,
        }));
    }),
  );
}

function addressesOfService(service: Service, around: Surroundings): readonly Address[] {
  const { clusterIP, internalTrafficPolicy, ports = [], publishNotReadyAddresses, selector = {} } = service.spec;
  const workloads = workloadsBehind(service, around);
  const pod = workloads[0] && around.pods.get(workloads[0]);
  const isForOnePod = internalTrafficPolicy === 'Local' || singlePodLabels.some((label) => label in selector);
  const isForPeers = publishNotReadyAddresses && (clusterIP === 'None' || workloads[0]?.kind === 'StatefulSet');
  // Such Services promise no steady answers.
  if (pod === undefined || isForPeers || isForOnePod) return [];

  const isHeadless = clusterIP === 'None';
  const hasBalancer = ofKind<Service>(around, 'Service').some(
    (other) =>
      other.spec.clusterIP !== 'None' && workloadsBehind(other, around).includes(workloads[0] as AppliedObject),
  );
  if (isHeadless && hasBalancer) return [];
  return ports.flatMap((port) => {
    const podPort = lastingContainersOf(pod).flatMap(
      (each) => portNumberIn(each, port.targetPort || port.port) ?? [],
    )[0];
    if (podPort === undefined || (port.protocol ?? 'TCP') !== 'TCP' || ![port.port, podPort].every(mayServePages))
      return [];
    const url = new URL(`${schemeOf(port)}://${hostOf(service)}:${isHeadless ? podPort : port.port}`).href;
    return { url, object: appliedNameOf(service), workloads, isHeadless, otherPath: probePathOf(pod, podPort) };
  });
}

const schemeOf = ({ port, name = '', appProtocol }: ServicePort): string =>
  port === 443 || appProtocol === 'https' || /^https(?:-|$)/.test(name) ? 'https' : 'http';

/** That of readiness comes last, because it may fail on purpose while the pod stops. */
const probePathOf = ({ spec }: Pod, port: number): string | undefined =>
  spec.containers.flatMap((container) =>
    [container.livenessProbe, container.startupProbe, container.readinessProbe].flatMap((probe) =>
      portNumberIn(container, probe?.httpGet?.port) === port ? (probe?.httpGet?.path ?? []) : [],
    ),
  )[0];

/** The project's objects of a kind. */
export const ofKind = <T>({ objects }: Surroundings, kind: string): readonly T[] =>
  objects.filter((object) => object.kind === kind) as unknown as readonly T[];

/** A Service of the lab. */
export const findService = ({ services }: Surroundings, namespace?: string, name?: string): Service | undefined =>
  services.find(({ metadata }) => metadata.namespace === namespace && metadata.name === name);

const hostOf = ({ metadata }: Service): string => `${metadata.name}.${metadata.namespace}`;

/** An object as the trial's results name it. */
export const appliedNameOf = ({ kind = '', metadata: { name, namespace = '' } }: KubernetesObject): AppliedObject => ({
  kind,
  name,
  namespace,
});
