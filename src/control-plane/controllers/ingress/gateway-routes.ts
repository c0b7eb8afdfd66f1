import { serverText } from '../../../base/index.ts';
import {
  type Gateway,
  type GatewayListener,
  type GatewayReference,
  type HttpRoute,
  type HttpRule,
  type KubernetesObject,
  type ParentRef,
  type ReferenceGrant,
  selectorOf,
} from '../../../kubernetes/api/index.ts';
import type { NewCondition } from '../shared/conditions.ts';
import { gatewayCondition, type Refusal } from './gateway-api.ts';
import { type Place, readRule, UnsupportedRule } from './http-rule.ts';
import type { FoundCertificate, References } from './references.ts';
import { type Backend, covers, failingAddress, pathsMax, type Route } from './route.ts';

/** What Gateways and routes may refer to. */
export interface Surroundings {
  readonly references: References;
  readonly grants: readonly ReferenceGrant[];
  labelsOf(namespace: string): Readonly<Record<string, string>> | undefined;
}

/** What an HTTPRoute adds to a Gateway: routes for each listener that takes it, and its conditions. */
export interface Attachment {
  readonly routes: ReadonlyMap<GatewayListener, readonly Route[]>;
  readonly conditions: readonly NewCondition[];
}

/** A listener, and why it is not served. */
export interface CheckedListener {
  readonly listener: GatewayListener;
  readonly refusal?: Refusal;
  readonly unresolved?: Refusal;
  readonly certificate?: FoundCertificate;
}

/** Checks the protocol and the certificate of each listener. */
export function checkListeners(gateway: Gateway, around: Surroundings): readonly CheckedListener[] {
  const listeners = gateway.spec?.listeners ?? [];
  return listeners.map((listener): CheckedListener => {
    if (!isHttp(listener))
      return { listener, refusal: ['UnsupportedProtocol', serverText('The lab serves only HTTP and HTTPS.')] };
    if (
      listeners.some((other) => isHttp(other) && other.port === listener.port && other.protocol !== listener.protocol)
    )
      return { listener, refusal: ['ProtocolConflict', `The port ${listener.port} can't be both HTTP and HTTPS.`] };
    if (listener.protocol === 'HTTP') return { listener };
    const [secret] = listener.tls?.certificateRefs ?? [];
    if (secret === undefined)
      return { listener, unresolved: ['InvalidCertificateRef', 'tls.certificateRefs names no Secret.'] };
    const unresolved = checkReference(gateway, 'Gateway', secret, 'Secret', around);
    if (unresolved !== undefined) return { listener, unresolved };
    const found = around.references.certificate(secret.namespace ?? gateway.metadata.namespace ?? '', secret.name);
    return 'problem' in found
      ? { listener, unresolved: ['InvalidCertificateRef', found.problem] }
      : { listener, certificate: found };
  });
}

/** Attaches an HTTPRoute to the Gateway that one of its parents names. */
export function attach(route: HttpRoute, parent: ParentRef, gateway: Gateway, around: Surroundings): Attachment {
  const all = gateway.spec?.listeners ?? [];
  const unresolved: Refusal[] = [];
  const rules = (route.spec?.rules ?? []).map((rule) => ({
    rule,
    backends: backendsOf(route, rule, around, unresolved),
  }));
  const named = all.filter(({ name, port }) => (parent.sectionName ?? name) === name && (parent.port ?? port) === port);
  const allowing = named.filter((listener) => isHttp(listener) && allows(gateway, listener, route, around));
  const listeners = allowing.filter((listener) => hostsOf(route, listener).length > 0);
  const pathCount = rules.reduce((sum, { rule }) => sum + (rule.matches?.length || 1), 0);
  const refusals: readonly (readonly [applies: boolean, Refusal])[] = [
    [named.length === 0, ['NoMatchingParent', 'The Gateway has no such listener.']],
    [allowing.length === 0, ['NotAllowedByListeners', 'No listener takes HTTP routes from this namespace.']],
    [listeners.length === 0, ['NoMatchingListenerHostname', 'No listener has one of these host names.']],
    [
      pathCount * (route.spec?.hostnames?.length || 1) > pathsMax,
      ['UnsupportedValue', serverText('The lab serves no route with more than {0} hosts and paths.', pathsMax)],
    ],
  ];
  const result = (routes: Attachment['routes'], refusal?: Refusal) => ({
    routes,
    conditions: [gatewayCondition(route, 'Accepted', refusal), gatewayCondition(route, 'ResolvedRefs', unresolved[0])],
  });
  const refusal = refusals.find(([applies]) => applies)?.[1];
  if (refusal !== undefined) return result(new Map(), refusal);
  const routesOf = (listener: GatewayListener) =>
    rules
      .flatMap(({ rule, backends }) => routesOfRule(rule, backends, { listener, ports: all.map(({ port }) => port) }))
      .flatMap((each) => hostsOf(route, listener).map((host) => ({ ...each, host })));
  try {
    return result(new Map(listeners.map((listener) => [listener, routesOf(listener)])));
  } catch (error) {
    if (!(error instanceof UnsupportedRule)) throw error;
    return result(new Map(), ['UnsupportedValue', error.message]);
  }
}

/** The requests for a missing backend get 500, as the Gateway API says. */
function routesOfRule(
  { matches = [], filters = [], backendRefs = [] }: HttpRule,
  backends: readonly Backend[],
  place: Place,
) {
  if (backendRefs.some((backend) => backend.filters?.length))
    throw new UnsupportedRule(serverText('The lab has filters only for rules, not for backends.'));
  const redirects = filters.some(({ type }) => type === 'RequestRedirect');
  const isBroken = !redirects && !backends.some(({ address, weight }) => address !== undefined && weight > 0);
  return (matches.length === 0 ? [{}] : matches).map((match) => ({
    ...readRule(match, filters, place),
    ...(isBroken ? { lines: ['return 500;'] } : {}),
    backends:
      redirects || isBroken ? [] : backends.map(({ address = failingAddress, weight }) => ({ address, weight })),
  }));
}

function backendsOf(route: HttpRoute, { backendRefs = [] }: HttpRule, around: Surroundings, unresolved: Refusal[]) {
  return backendRefs.map(({ weight = 1, ...service }): Backend => {
    const found = around.references.backend(
      service.namespace ?? route.metadata.namespace ?? '',
      service.name,
      service.port,
    );
    const refusal =
      checkReference(route, 'HTTPRoute', service, 'Service', around) ??
      ('problem' in found ? (['BackendNotFound', found.problem] as const) : undefined);
    if (refusal !== undefined) unresolved.push(refusal);
    return { address: refusal === undefined && 'address' in found ? found.address : undefined, weight };
  });
}

/** An object of another namespace may be used only if a ReferenceGrant there allows it. */
function checkReference(
  { metadata }: KubernetesObject,
  fromKind: string,
  { name, kind: givenKind, namespace = metadata.namespace }: GatewayReference,
  kind: string,
  { grants }: Surroundings,
): Refusal | undefined {
  if ((givenKind ?? kind) !== kind) return ['InvalidKind', serverText('The lab expects a {0} here.', kind)];
  const isGranted = grants.some(
    (grant) =>
      grant.metadata.namespace === namespace &&
      grant.spec?.from?.some((from) => from.kind === fromKind && from.namespace === metadata.namespace) &&
      grant.spec.to?.some((to) => to.kind === kind && (to.name ?? name) === name),
  );
  return namespace === metadata.namespace || isGranted
    ? undefined
    : ['RefNotPermitted', `No ReferenceGrant in the namespace ${namespace} allows the use of the ${kind} "${name}".`];
}

function isHttp({ protocol }: GatewayListener): boolean {
  return protocol === 'HTTP' || protocol === 'HTTPS';
}

function allows(
  gateway: Gateway,
  { allowedRoutes }: GatewayListener,
  { metadata }: HttpRoute,
  around: Surroundings,
): boolean {
  const { from, selector } = allowedRoutes?.namespaces ?? {};
  if (from === 'Selector') return selectorOf(selector).matches(around.labelsOf(metadata.namespace ?? ''));
  return from === 'All' || metadata.namespace === gateway.metadata.namespace;
}

/** The hosts that both name. Of a wildcard and a name that fits it, the name counts. */
function hostsOf({ spec }: HttpRoute, { hostname = '' }: GatewayListener): readonly string[] {
  return (spec?.hostnames?.length ? spec.hostnames : ['']).flatMap((host) =>
    covers(hostname, host) ? [host] : covers(host, hostname) ? [hostname] : [],
  );
}
