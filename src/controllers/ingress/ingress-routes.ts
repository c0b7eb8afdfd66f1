import type { Ingress, IngressBackend, Service } from '../../api/index.ts';
import { compileRegex } from '../../base/index.ts';
import type { Lister } from '../../client/index.ts';
import type { Route } from './nginx-config.ts';

/** In one Ingress or HTTPRoute. */
export const pathsMax = 200;
const patternLengthMax = 1024;
const annotationPrefix = 'nginx.ingress.kubernetes.io/';
const knownAnnotations = ['rewrite-target', 'use-regex'].map((name) => annotationPrefix + name);

/** The routes of an Ingress, those of its default backend, and sentences about what will not work. */
export function routesOfIngress(
  { metadata: { namespace = '', annotations = {} }, spec }: Ingress,
  services: Lister<Service>,
): { readonly routes: readonly Route[]; readonly fallbacks: readonly Route[]; readonly problems: readonly string[] } {
  const pathCount = (spec?.rules ?? []).reduce((sum, { http }) => sum + (http?.paths.length ?? 1), 0);
  if (pathCount > pathsMax)
    return { routes: [], fallbacks: [], problems: [`The lab serves no Ingress with more than ${pathsMax} paths.`] };
  const problems = new Set<string>();
  const backendsOf = ({ service }: IngressBackend) => {
    const port = service?.port?.number ?? service?.port?.name;
    const found = findBackend(services, namespace, service?.name ?? '', port);
    if ('problem' in found) problems.add(found.problem);
    return [{ address: 'address' in found ? found.address : undefined, weight: 1 }];
  };
  const rewrite = annotations[`${annotationPrefix}rewrite-target`];
  const hasPatterns = rewrite !== undefined || annotations[`${annotationPrefix}use-regex`] === 'true';
  const routes = (spec?.rules ?? []).flatMap(({ host = '', http }) =>
    (http?.paths ?? []).flatMap(({ path: given, pathType, backend }): Route[] => {
      const path = given || '/';
      if (hasPatterns && !isPattern(path)) {
        problems.add(`The path ${path} is not a regular expression that the lab's nginx can read.`);
        return [];
      }
      const match = hasPatterns ? 'pattern' : (matches[pathType] ?? 'letters');
      return [{ host, path, match, backends: backendsOf(backend), ...(rewrite === undefined ? {} : { rewrite }) }];
    }),
  );
  const { defaultBackend } = spec ?? {};
  const hosts = defaultBackend === undefined ? [] : ['', ...(spec?.rules ?? []).map(({ host = '' }) => host)];
  const fallbacks = hosts.map(
    (host): Route => ({ host, path: '/', match: 'letters', backends: backendsOf(defaultBackend ?? {}) }),
  );
  if (spec?.tls?.length)
    problems.add("The lab's ingress controller has no TLS. It serves these hosts with plain HTTP.");
  for (const name of Object.keys(annotations))
    if (name.startsWith(annotationPrefix) && !knownAnnotations.includes(name))
      problems.add(`The annotation ${name} has no effect in the lab.`);
  return { routes, fallbacks, problems: [...problems] };
}

const matches: Readonly<Record<string, Route['match']>> = { Exact: 'exact', Prefix: 'segments' };

/** Finds the address of a Service's port, by its number or name. */
export function findBackend(
  services: Lister<Service>,
  namespace: string,
  name: string,
  wanted: number | string | undefined,
): { readonly address: string } | { readonly problem: string } {
  const spec = services.get(namespace, name)?.spec;
  if (spec === undefined) return { problem: `There is no Service "${name}" in the namespace ${namespace}.` };
  const port = spec.ports?.find((each) => each.port === wanted || each.name === wanted);
  // The name of a headless Service leads to the pods themselves.
  const number = spec.clusterIP === 'None' && typeof port?.targetPort === 'number' ? port.targetPort : port?.port;
  if (number === undefined) return { problem: `The Service "${name}" has no port ${wanted}.` };
  return { address: `${name}.${namespace}.svc.cluster.local:${number}` };
}

/** One wrong pattern would keep nginx from starting, for all Ingresses. */
function isPattern(path: string): boolean {
  try {
    return path.length <= patternLengthMax && compileRegex(path) !== undefined;
  } catch {
    return false;
  }
}
