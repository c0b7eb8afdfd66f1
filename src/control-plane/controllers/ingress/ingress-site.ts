import { literally, serverText } from '../../../base/index.ts';
import type { Ingress } from '../../../kubernetes/api/index.ts';
import { hasTls, type IngressPlan, planIngress, refusedPlan } from './ingress-routes.ts';
import { portVariable } from './nginx-config.ts';
import type { References } from './references.ts';
import {
  bytesOfRoutes,
  configBytesMax,
  headerVariable,
  isPattern,
  passthroughAddress,
  type Route,
  type Site,
  type Test,
} from './route.ts';

/** The name of the files of the certificate for hosts that have none. */
export const defaultCertificate = 'default';
const noRoom = serverText("The lab's nginx has no room for these rules. Delete other Ingresses.");
const toHttps = `if ($scheme = http) { return 308 https://$host${portVariable(443)}$request_uri; }`;
const ports = [
  { port: 80, hasTls: false },
  { port: 443, hasTls: true },
];

/** Joins Ingresses to one site. Those that come first win. The site lacks the files of the default certificate. */
export function planSite(
  ingresses: readonly Ingress[],
  references: References,
): { readonly site: Site; readonly plans: readonly IngressPlan[] } {
  let freeBytes = configBytesMax - 10_000;
  const plans = ingresses.map((ingress) => {
    const plan = planIngress(ingress, references);
    const routeBytes = bytesOfRoutes([...plan.routes, ...plan.fallbacks]) * (isCanary(plan) ? 8 : 1);
    const bytes =
      routeBytes + 1000 * (plan.tlsHosts.size + plan.bareHosts.length) + [...plan.files.values()].join().length;
    if (bytes > freeBytes) return refusedPlan(ingress, noRoom);
    freeBytes -= bytes;
    return plan;
  });
  const main = plans.filter((plan) => !isCanary(plan));
  warnOfPassthrough(main);
  const tlsHosts = new Map<string, string | undefined>();
  for (const [host, file] of main.flatMap((plan) => [...plan.tlsHosts])) tlsHosts.set(host, tlsHosts.get(host) ?? file);
  const secured = ({ annotations }: IngressPlan, routes: readonly Route[]) =>
    routes.map((route) => {
      const wants = annotations['ssl-redirect'] !== 'false' && hasTls(tlsHosts, route.host);
      const redirects = wants || annotations['force-ssl-redirect'] === 'true';
      return redirects ? { ...route, lines: [toHttps, ...(route.lines ?? [])] } : route;
    });
  const routes = [
    ...withPatternsByHost(
      withCanaries(
        main.flatMap((plan) => secured(plan, plan.routes)),
        plans.filter(isCanary),
      ),
    ),
    ...main.flatMap((plan) => secured(plan, plan.fallbacks)),
  ];
  const certificates = new Map([['', defaultCertificate]]);
  for (const [host, file] of tlsHosts) if (file !== undefined) certificates.set(host, file);
  const files = new Map(main.flatMap((plan) => [...plan.files]));
  const hosts = main.flatMap(({ bareHosts }) => bareHosts);
  return { site: { listeners: [{ ports, routes, hosts, certificates }], files }, plans };
}

function isCanary({ annotations }: IngressPlan): boolean {
  return annotations.canary === 'true';
}

/** As in ingress-nginx, ssl-passthrough takes a whole host. The other Ingresses for that host are told. */
function warnOfPassthrough(plans: readonly IngressPlan[]): void {
  const roots = new Map<string, readonly [Route, IngressPlan]>();
  for (const plan of plans)
    for (const route of plan.routes)
      if (route.path === '/' && !roots.has(route.host)) roots.set(route.host, [route, plan]);
  for (const plan of plans)
    for (const { host } of [...plan.routes, ...plan.fallbacks]) {
      const [root, owner = plan] = roots.get(host) ?? [];
      if (root === undefined || owner === plan || passthroughAddress([root]) === undefined) continue;
      const { namespace, name } = owner.ingress.metadata;
      plan.problems.set(
        `The Ingress ${namespace}/${name} takes all HTTPS for ${host} with ssl-passthrough. Those requests skip the paths, passwords and address ranges of this Ingress.`,
        { topic: 'setting' },
      );
    }
}

/** In nginx a pattern beats every prefix. So, as in ingress-nginx, a host with one pattern has only patterns. */
function withPatternsByHost(routes: readonly Route[]): readonly Route[] {
  const hosts = new Set(routes.filter(({ match }) => match === 'pattern').map(({ host }) => host));
  return routes.map((route) => {
    if (!hosts.has(route.host) || route.match === 'pattern' || route.match === 'exact') return route;
    const path = literally(route.path);
    return isPattern(path) ? { ...route, match: 'pattern', path } : route;
  });
}

/** A canary takes a share of the requests for the same host and path of another Ingress. */
function withCanaries(routes: readonly Route[], canaries: readonly IngressPlan[]): readonly Route[] {
  const keyOf = ({ host, path }: Route) => `${host}${path}`;
  const waiting = new Set(routes.map(keyOf));
  const shares = new Map<string, readonly [Route, IngressPlan]>();
  for (const plan of canaries) {
    for (const route of plan.routes) {
      if (waiting.has(keyOf(route))) shares.set(keyOf(route), shares.get(keyOf(route)) ?? [route, plan]);
      else plan.problems.set(`This canary needs another Ingress with the rule ${keyOf(route)}.`, { topic: 'setting' });
    }
  }
  return routes.flatMap((route) => {
    const share = route.backends.length > 0 ? shares.get(keyOf(route)) : undefined;
    return share === undefined ? [route] : split(route, ...share);
  });
}

/** The header decides first, then the cookie, then the weight. */
function split(main: Route, { backends }: Route, { annotations: given, problems }: IngressPlan): readonly Route[] {
  if (backends.length === 0) return [main];
  const canary = { ...main, backends };
  const when = (route: Route, ...test: Test): Route => ({ ...route, tests: [test] });
  const byWord = (variable: string) => [when(canary, variable, '^always$'), when(main, variable, '^never$')];
  const header = headerVariable(given['canary-by-header'] ?? '');
  const { 'canary-by-header-value': value, 'canary-by-cookie': cookie } = given;
  let pattern = value ? `^${literally(value)}$` : given['canary-by-header-pattern'];
  if (pattern !== undefined && !isPattern(pattern)) {
    problems.set(serverText("The pattern {0} is not a regular expression that the lab's nginx can read.", pattern), {
      topic: 'setting',
    });
    pattern = undefined;
  }
  const total = Number(given['canary-weight-total'] ?? 100);
  const weight = Math.min(total, Number(given['canary-weight'] ?? 0));
  const weighted = [
    ...main.backends.map((backend) => ({ ...backend, weight: (total - weight) * backends.length })),
    ...backends.map((backend) => ({ ...backend, weight: weight * main.backends.length })),
  ];
  return [
    ...(header === undefined ? [] : pattern ? [when(canary, header, pattern)] : byWord(header)),
    ...(cookie === undefined ? [] : byWord(`$cookie_${cookie}`)),
    { ...main, backends: weighted },
  ];
}
