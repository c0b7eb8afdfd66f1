import { serverText } from '../../../base/index.ts';
import type { Ingress, IngressBackend } from '../../../kubernetes/api/index.ts';
import { type Annotations, commonLines, type Needs, passesTls, readAnnotations, stickyLine } from './annotations.ts';
import { externalAuth } from './external-auth.ts';
import { rateLimits } from './rate-limits.ts';
import type { References } from './references.ts';
import { type Backend, covers, isPattern, pathsMax, quoted, type Route } from './route.ts';

/** What one Ingress asks for. */
export interface IngressPlan extends Needs {
  readonly ingress: Ingress;
  readonly annotations: Annotations;
  readonly routes: readonly Route[];
  /** The routes of its default backend. */
  readonly fallbacks: readonly Route[];
  /** The hosts of its rules without paths. As in ingress-nginx, each has its own server, which answers 404. */
  readonly bareHosts: readonly string[];
  /** Its hosts with TLS, and the file of their certificate. Undefined: they get the default one. */
  readonly tlsHosts: ReadonlyMap<string, string | undefined>;
}

const matches: Readonly<Record<string, Route['match']>> = { Exact: 'exact', Prefix: 'segments' };

/** A plan that serves nothing, for this reason. */
export function refusedPlan(ingress: Ingress, problem: string): IngressPlan {
  const needs: Needs = { problems: new Map([[problem, { topic: 'setting' }]]), files: new Map() };
  return { ...needs, ingress, annotations: {}, routes: [], fallbacks: [], bareHosts: [], tlsHosts: new Map() };
}

/** Reads an Ingress as ingress-nginx does. */
export function planIngress(ingress: Ingress, references: References): IngressPlan {
  const { rules = [], tls = [], defaultBackend } = ingress.spec ?? {};
  const pathCount = rules.reduce((sum, { http }) => sum + (http?.paths.length ?? 1), 0);
  if (Math.max(pathCount, tls.flatMap(({ hosts = [''] }) => hosts).length) > pathsMax)
    return refusedPlan(
      ingress,
      serverText('The lab serves no Ingress with more than {0} paths or hosts with TLS.', pathsMax),
    );
  const needs: Needs = { problems: new Map(), files: new Map() };
  const annotations = readAnnotations(ingress, needs);
  const { 'rewrite-target': rewrite, 'app-root': root } = annotations;
  const common = sharedByRoutes(ingress, annotations, references, needs);
  const { lines } = common;
  const backendsOf = ({ service, resource }: IngressBackend): readonly Backend[] => {
    if (resource !== undefined) {
      needs.problems.set(
        serverText(
          'The backend {0} "{1}" is not a Service. The lab serves only Services.',
          resource.kind,
          resource.name,
        ),
        { topic: 'setting' },
      );
      return [];
    }
    const port = service?.port?.number ?? service?.port?.name;
    const found = references.backend(ingress.metadata.namespace ?? '', service?.name ?? '', port);
    if ('problem' in found) needs.problems.set(found.problem, { topic: 'backend' });
    if ('problem' in found || lines.some((line) => line.startsWith('return '))) return [];
    const pods = common.sticky === undefined ? [] : found.pods();
    // A hash has nothing to choose for a Service without pods, such as an ExternalName.
    const asksService = pods.length === 0 && annotations.affinity === undefined;
    return (asksService ? [found.address] : pods).map((address) => ({ address, weight: 1 }));
  };
  const hasPatterns = rewrite !== undefined || annotations['use-regex'] === 'true';
  const passes = passesTls(annotations, needs);
  const routes = rules.flatMap(({ host = '', http }) =>
    (http?.paths ?? []).flatMap(({ path: given, pathType, backend }): Route[] => {
      const path = given || '/';
      if (hasPatterns && !isPattern(path)) {
        needs.problems.set(
          serverText("The path {0} is not a regular expression that the lab's nginx can read.", path),
          { topic: 'setting' },
        );
        return [];
      }
      if (!hasPatterns && /[*(]/.test(path))
        needs.problems.set(
          serverText(
            'The path {0} is not read as a pattern. Use a plain path with pathType Prefix, or the annotation use-regex.',
            path,
          ),
          { topic: 'plain-path' },
        );
      const match = hasPatterns ? 'pattern' : (matches[pathType] ?? 'letters');
      const backends = backendsOf(backend);
      if (passes && (path !== '/' || !/^\w/.test(host)))
        needs.problems.set(
          `ssl-passthrough needs a host without * and the path /. It has no effect on ${host}${path}.`,
          { topic: 'setting' },
        );
      const rewrites =
        rewrite && backends.length > 0 ? [`rewrite ${quoted(`(?i)${path}`)} ${quoted(rewrite)} break;`] : [];
      return [{ ...common, host, path, match, backends, passesTls: passes, lines: [...lines, ...rewrites] }];
    }),
  );
  const hosts = [...new Set(rules.map(({ host = '' }) => host))];
  const roots = (root === undefined || root === '/' ? [] : hosts).map(
    (host): Route => ({ host, path: '/', match: 'exact', backends: [], lines: [`return 302 ${quoted(root ?? '')};`] }),
  );
  const fallbacks = (defaultBackend === undefined ? [] : ['', ...hosts]).map(
    (host): Route => ({ ...common, host, path: '/', match: 'letters', backends: backendsOf(defaultBackend ?? {}) }),
  );
  const tlsHosts = readTls(ingress, hosts, references, needs);
  const bareHosts = rules.flatMap(({ host, http }) => (host && http === undefined ? host : []));
  return { ...needs, ingress, annotations, routes: [...roots, ...routes], fallbacks, bareHosts, tlsHosts };
}

/** What the annotations give to each route of an Ingress. */
function sharedByRoutes(
  ingress: Ingress,
  annotations: Annotations & { readonly isLocked: boolean },
  references: References,
  needs: Needs,
) {
  const { 'upstream-vhost': vhost, 'x-forwarded-prefix': cut } = annotations;
  const id = ingress.metadata.uid.replaceAll(/\W/g, '');
  const limits = rateLimits(id, annotations);
  const auth = externalAuth(id, annotations);
  return {
    lines: annotations.isLocked
      ? ['return 503;']
      : [...limits.lines, ...auth.lines, ...commonLines(ingress, annotations, references, needs)],
    httpLines: limits.httpLines,
    innerLocations: auth.innerLocations,
    sticky: stickyLine(annotations),
    usesTls: annotations['backend-protocol']?.toUpperCase() === 'HTTPS',
    headers: [
      ...(vhost ? [['Host', vhost] as const] : []),
      ...(cut ? [['X-Forwarded-Prefix', cut] as const] : []),
      ...auth.headers,
    ],
  };
}

/** A host whose Secret is missing, broken or for another name gets the default certificate. */
function readTls({ metadata, spec }: Ingress, ruleHosts: readonly string[], references: References, needs: Needs) {
  const tlsHosts = new Map<string, string | undefined>();
  const standIn = 'Browsers get the default certificate.';
  for (const { hosts = ruleHosts, secretName } of spec?.tls ?? []) {
    const found = secretName ? references.certificate(metadata.namespace ?? '', secretName) : undefined;
    if (found !== undefined && 'problem' in found)
      needs.problems.set(`${found.problem} ${standIn}`, { topic: 'certificate' });
    const usable = found !== undefined && 'files' in found ? found : undefined;
    for (const host of hosts.filter((each) => each !== '')) {
      const fits = usable?.certificate.nameFor(host.replace('*', 'any')) !== undefined;
      if (usable !== undefined && !fits)
        needs.problems.set(`The certificate in the Secret "${secretName}" is not for ${host}. ${standIn}`, {
          topic: 'certificate',
        });
      if (fits) for (const file of usable?.files ?? []) needs.files.set(...file);
      tlsHosts.set(host, tlsHosts.get(host) ?? (fits ? usable?.name : undefined));
    }
  }
  return tlsHosts;
}

/** True if one of the hosts with TLS stands for this host. */
export function hasTls(tlsHosts: ReadonlyMap<string, unknown>, host: string): boolean {
  return tlsHosts.has(host) || [...tlsHosts.keys()].some((wide) => covers(wide, host));
}
