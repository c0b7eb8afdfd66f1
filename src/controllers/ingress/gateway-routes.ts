import type { Condition, KubernetesObject, Service } from '../../api/index.ts';
import type { Lister } from '../../client/index.ts';
import type { NewCondition } from '../shared/conditions.ts';
import { findBackend, pathsMax } from './ingress-routes.ts';
import type { Route } from './nginx-config.ts';

/** The fields of the Gateway API that the lab reads. Its definitions are installed by the user. */
export interface GatewayClass extends KubernetesObject {
  readonly spec?: { readonly controllerName?: string };
  readonly status?: { readonly conditions?: readonly Condition[] };
}

export interface Gateway extends KubernetesObject {
  readonly spec?: { readonly gatewayClassName?: string; readonly listeners?: readonly GatewayListener[] };
  readonly status?: {
    readonly conditions?: readonly Condition[];
    readonly listeners?: readonly { readonly name: string; readonly conditions?: readonly Condition[] }[];
  };
}

export interface GatewayListener {
  readonly name: string;
  readonly port: number;
  readonly protocol: string;
  readonly hostname?: string;
  readonly allowedRoutes?: { readonly namespaces?: { readonly from?: string } };
}

export interface HttpRoute extends KubernetesObject {
  readonly spec?: {
    readonly parentRefs?: readonly ParentRef[];
    readonly hostnames?: readonly string[];
    readonly rules?: readonly HttpRule[];
  };
  readonly status?: { readonly parents?: readonly RouteParent[] };
}

export interface ParentRef {
  readonly name: string;
  readonly namespace?: string;
  readonly sectionName?: string;
}

export interface RouteParent {
  readonly parentRef: ParentRef;
  readonly controllerName: string;
  readonly conditions?: readonly Condition[];
}

interface HttpRule {
  readonly matches?: readonly { readonly path?: { readonly type?: string; readonly value?: string } }[];
  readonly filters?: readonly unknown[];
  readonly backendRefs?: readonly {
    readonly name: string;
    readonly namespace?: string;
    readonly port?: number;
    readonly weight?: number;
  }[];
}

/** What an HTTPRoute adds to a Gateway: routes for each listener that takes it, and its conditions. */
export interface Attachment {
  readonly routes: ReadonlyMap<GatewayListener, readonly Route[]>;
  readonly conditions: readonly NewCondition[];
}

/** A condition of the Gateway API. It is true if there is no problem, and then its reason is its type. */
export function gatewayCondition(
  { metadata: { generation = 0 } }: KubernetesObject,
  type: string,
  problem?: readonly [reason: string, message: string],
): NewCondition {
  const [reason, message] = problem ?? [type, ''];
  return { type, status: problem === undefined ? 'True' : 'False', reason, message, observedGeneration: generation };
}

/** Attaches an HTTPRoute to the Gateway that one of its parents names. */
export function attach(route: HttpRoute, parent: ParentRef, gateway: Gateway, services: Lister<Service>): Attachment {
  const { namespace = '' } = route.metadata;
  let unresolved: readonly [string, string] | undefined;
  const rules = (route.spec?.rules ?? []).flatMap(({ matches = [{}], backendRefs = [] }) => {
    const backends = backendRefs.map(({ name, namespace: other = namespace, port, weight = 1 }) => {
      const found = findBackend(services, namespace, name, port);
      if (other !== namespace) unresolved = ['RefNotPermitted', 'The lab reads no ReferenceGrants.'];
      else if ('problem' in found) unresolved = ['BackendNotFound', found.problem];
      return { address: other === namespace && 'address' in found ? found.address : undefined, weight };
    });
    return matches.map(({ path: { type, value = '/' } = {} }) => ({
      path: value,
      match: type === 'Exact' ? ('exact' as const) : ('segments' as const),
      backends,
    }));
  });
  const named = (gateway.spec?.listeners ?? []).filter(({ name }) => (parent.sectionName ?? name) === name);
  const allowing = named.filter(
    ({ protocol, allowedRoutes }) =>
      protocol === 'HTTP' && (allowedRoutes?.namespaces?.from === 'All' || namespace === gateway.metadata.namespace),
  );
  const listeners = allowing.filter((listener) => hostsOf(route, listener).length > 0);
  const refusals: readonly (readonly [applies: boolean, reason: string, message: string])[] = [
    [named.length === 0, 'NoMatchingParent', 'The Gateway has no such listener.'],
    [allowing.length === 0, 'NotAllowedByListeners', 'No listener takes HTTP routes from this namespace.'],
    [listeners.length === 0, 'NoMatchingListenerHostname', 'No listener has one of these host names.'],
    [
      route.spec?.rules?.every(isSupported) === false,
      'UnsupportedValue',
      'The lab matches only by host and by path (Exact, PathPrefix), and has no filters.',
    ],
    [
      rules.length * (route.spec?.hostnames?.length || 1) > pathsMax,
      'UnsupportedValue',
      `The lab serves no route with more than ${pathsMax} hosts and paths.`,
    ],
  ];
  const refusal = refusals.find(([applies]) => applies);
  const routesOf = (listener: GatewayListener) =>
    hostsOf(route, listener).flatMap((host) => rules.map((rule) => ({ ...rule, host })));
  return {
    routes: new Map(refusal === undefined ? listeners.map((listener) => [listener, routesOf(listener)]) : []),
    conditions: [
      gatewayCondition(route, 'Accepted', refusal && [refusal[1], refusal[2]]),
      gatewayCondition(route, 'ResolvedRefs', unresolved),
    ],
  };
}

function isSupported({ matches = [], filters = [] }: HttpRule): boolean {
  const isPlain = ({ path, ...others }: (typeof matches)[number]) =>
    path?.type !== 'RegularExpression' && Object.keys(others).length === 0;
  return filters.length === 0 && matches.every(isPlain);
}

/** The hosts that both name. Of a wildcard and a name that fits it, the name counts. */
function hostsOf({ spec }: HttpRoute, { hostname = '' }: GatewayListener): readonly string[] {
  const covers = (wide: string, host: string) =>
    wide === '' || wide === host || (wide.startsWith('*.') && host.endsWith(wide.slice(1)));
  return (spec?.hostnames?.length ? spec.hostnames : ['']).flatMap((host) =>
    covers(hostname, host) ? [host] : covers(host, hostname) ? [hostname] : [],
  );
}
