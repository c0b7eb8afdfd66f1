import { message } from '../../base/index.ts';
import { type Ingress, ingressClassNameOf } from '../../kubernetes/api/index.ts';
import { nginxAnnotation, usesPatterns } from '../ingress-rule.ts';
import { type Mistake, setField } from './mistake.ts';

const isOfNginx = (ingress: Ingress): boolean => (ingressClassNameOf(ingress) ?? 'nginx') === 'nginx';
const isCanary = (ingress: Ingress): boolean => nginxAnnotation(ingress, 'canary') === 'true';

const routesOf = ({ spec }: Ingress) =>
  (spec?.rules ?? []).flatMap(({ host = '', http }, rule) =>
    (http?.paths ?? []).map(({ path = '/', pathType, backend }, index) => ({
      host,
      path,
      pathType,
      service: backend.service?.name,
      field: ['spec', 'rules', rule, 'http', 'paths', index],
    })),
  );
type Route = ReturnType<typeof routesOf>[number];
const keyOf = ({ host, path, pathType }: Route): string => `${pathType} ${host}${path}`;

/**
 * The paths of an Ingress that ingress-nginx refuses, or reads in another way than they are meant.
 * ofHost: the Ingresses that have a rule for a host, this one included, the oldest first.
 */
export function findIngressMistakes(
  ingress: Ingress,
  ofHost: (host: string) => readonly Ingress[],
): readonly Mistake[] {
  if (!isOfNginx(ingress)) return [];
  const routes = routesOf(ingress);
  const firstRoutes = new Map(routes.toReversed().map((route) => [keyOf(route), route]));
  const ofPaths = routes.flatMap((route) => {
    const all = ofHost(route.host).filter(isOfNginx);
    return (
      patternMistake(route, all.some(usesPatterns)) ??
      conflict(ingress, route, all) ??
      repetition(route, firstRoutes.get(keyOf(route))) ??
      []
    );
  });
  return [...hostsWithoutPaths(ingress, ofHost), ...ofPaths];
}

/** Annotations with which a host is served without a path of its own. */
const servesBareHost = /(permanent|temporal)-redirect$|snippets?$|app-root$|default-backend$|mergeable-ingress-type$/;
/** Each host without paths is compared with all rules that may have some. */
const bareHostsMax = 10;

/** The rules whose host gets 404, because no Ingress has a path or a default backend for it. */
function hostsWithoutPaths(ingress: Ingress, ofHost: (host: string) => readonly Ingress[]): readonly Mistake[] {
  const rules = ingress.spec?.rules ?? [];
  const serves = ({ metadata, spec }: Ingress, host: string): boolean =>
    spec?.defaultBackend !== undefined ||
    Object.keys(metadata.annotations ?? {}).some((key) => servesBareHost.test(key)) ||
    (spec?.rules ?? []).some((rule) => rule.host === host && rule.http !== undefined);
  const bare = rules.flatMap(({ host, http }, index) => (host && http === undefined ? { host, index } : []));

  return bare.slice(0, bareHostsMax).flatMap(({ host, index }): Mistake | [] => {
    if ([ingress, ...ofHost(host)].some((each) => serves(each, host))) return [];
    const otherHalf = [index + 1, index - 1].find((at) => rules[at]?.http !== undefined && !rules[at].host);
    return {
      id: 'ingress-no-paths',
      sentence: message('The rule for {0} has no paths, so this host gets 404.', host),
      more:
        otherHalf === undefined
          ? message('Each rule needs its own {0}. Rules do not share their paths.', 'http.paths')
          : message(
              'An extra dash has made two rules of one: a host without paths, and paths for all other hosts. Remove the dash before “{0}”.',
              otherHalf > index ? 'http:' : 'host:',
            ),
      short: message('host without paths'),
      field: ['spec', 'rules', index, 'host'],
      repair:
        otherHalf === undefined
          ? undefined
          : setField(message('Give the paths to {0}', host), ['spec', 'rules', otherHalf, 'host'], host),
    };
  });
}

/** hasPatterns: one annotation turns all paths of a host into regular expressions. */
function patternMistake({ path, pathType, field }: Route, hasPatterns: boolean): Mistake | undefined {
  if (!/[*()|[\]^+?]/.test(path)) return undefined;
  const type = [...field, 'pathType'];
  const about = { id: 'ingress-pattern' as const, short: message('wrong path') };
  const specific = setField(message('Change to {0}', 'ImplementationSpecific'), type, 'ImplementationSpecific');
  if (hasPatterns && pathType === 'ImplementationSpecific') return undefined;
  if (hasPatterns)
    return {
      ...about,
      sentence: message(
        'The path {0} is a regular expression, which the pathType {1} does not allow.',
        path,
        pathType ?? '',
      ),
      more: message('ingress-nginx refuses such a path.'),
      field: type,
      repair: specific,
    };
  const [wildcard, folder] = /^([\w./-]*?)\/?\.?\*$/.exec(path) ?? [];
  const prefix = folder || '/';
  const useRegex = { path: ['metadata', 'annotations', 'nginx.ingress.kubernetes.io/use-regex'], value: 'true' };
  return {
    ...about,
    sentence: message('The path {0} is taken literally, not as a pattern.', path),
    more: message(
      'The pathType {0} matches all below a path. A regular expression needs the annotation {1}.',
      'Prefix',
      'use-regex',
    ),
    field: [...field, 'path'],
    repair:
      wildcard === undefined
        ? { title: message('Add {0}', 'use-regex'), changes: [...specific.changes, useRegex] }
        : {
            title: message('Change to {0}', `${prefix} (Prefix)`),
            changes: [
              { path: [...field, 'path'], value: prefix },
              { path: type, value: 'Prefix' },
            ],
          },
  };
}

function conflict(
  ingress: Ingress,
  { host, path, pathType, service, field }: Route,
  all: readonly Ingress[],
): Mistake | undefined {
  const isSame = (route: Route, wanted: string): boolean =>
    route.host === host && route.path === wanted && (route.pathType === 'Exact') === (pathType === 'Exact');
  const ownerOf = (wanted: string): Ingress | undefined =>
    all.find((other) => !isCanary(other) && routesOf(other).some((route) => isSame(route, wanted)));
  const owner = all.length < 2 || isCanary(ingress) ? undefined : ownerOf(path)?.metadata;
  const isBeside = owner?.namespace === ingress.metadata.namespace;
  if (owner === undefined || (isBeside && owner.name === ingress.metadata.name)) return undefined;
  const free = `/${service}`;
  return {
    id: 'ingress-conflict',
    sentence: message(
      'The Ingress {0} already has {1}, and gets its requests.',
      isBeside ? owner.name : `${owner.namespace ?? 'default'}/${owner.name}`,
      host + path,
    ),
    more: message('ingress-nginx refuses the second Ingress. Use another host or path, or delete one of the two.'),
    short: message('path is taken'),
    field: [...field, 'path'],
    repair:
      service === undefined || ownerOf(free)
        ? undefined
        : setField(message('Change to {0}', free), [...field, 'path'], free),
  };
}

/** A path that its own Ingress has given to another Service already. first: the first route with this path. */
function repetition({ host, path, service, field }: Route, first: Route | undefined): Mistake | undefined {
  if (service === undefined || first?.service === undefined || first.service === service) return undefined;
  return {
    id: 'ingress-conflict',
    sentence: message(
      'Two rules have {0}. The first wins, so the Service {1} gets its requests, and {2} gets none.',
      host + path,
      first.service,
      service,
    ),
    more: message('Use another host or path, or delete one of the two.'),
    short: message('path is taken'),
    field: [...field, 'path'],
  };
}
