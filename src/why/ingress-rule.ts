import { compileRegex, handovers, ingressAddon, runsControllerOf } from '../base/index.ts';
import { type CallPod, type Ingress, type IngressBackend, oldestFirst } from '../kubernetes/api/index.ts';
import type { FieldPath } from './reason.ts';
import type { HealthView } from './viewed-objects.ts';

/** One path of an Ingress, or its default backend. */
export interface IngressRule {
  readonly ingress: Ingress;
  readonly host: string;
  /** Empty for the default backend. */
  readonly path: string;
  readonly pathType?: string;
  readonly backend: IngressBackend;
  readonly field: FieldPath;
}

/** What the annotations of ingress-nginx begin with. */
export const nginxPrefix: string = 'nginx.ingress.kubernetes.io/';
/** In instructions. The controller serves no larger pattern. */
const patternSizeMax = 4096;

/** An annotation of ingress-nginx, by its short name. */
export const nginxAnnotation = ({ metadata }: Ingress, name: string): string | undefined =>
  metadata.annotations?.[nginxPrefix + name];

/** True for a pod of the lab's ingress controller, or of an installed ingress-nginx. */
export function isIngressController(pod: CallPod, view: HealthView): boolean {
  const isBuiltIn = [{ namespace: 'kube-system', name: 'lab-ingress' }, ingressAddon].some(
    ({ namespace, name }) => pod.namespace === namespace && pod.name.startsWith(name),
  );
  if (isBuiltIn) return true;
  const containers = view.get('Pod', pod.namespace, pod.name)?.spec.containers ?? [];
  return containers.some((container) => runsControllerOf(handovers.ingressNginx, container));
}

/** The hosts that the rules of an Ingress name. */
export const ingressHostsOf = ({ spec }: Ingress): readonly string[] =>
  spec?.rules?.flatMap(({ host }) => host || []) ?? [];

/** True if a controller has published where it serves an Ingress. */
export const hasIngressAddress = ({ status }: Ingress): boolean => (status?.loadBalancer?.ingress?.length ?? 0) > 0;

/** The IngressClass that has to exist for an Ingress. Some controllers serve a class without its object. */
export function neededIngressClass(ingress: Ingress): string | undefined {
  const name = ingress.spec?.ingressClassName;
  return name === 'nginx' || hasIngressAddress(ingress) ? undefined : name;
}

interface ServicePorts {
  readonly type?: string | undefined;
  readonly ports?: readonly { readonly port: number | string; readonly name?: string | undefined }[] | undefined;
}

/** True if a route may name this port of a Service, by its number or its name. */
export const hasServicePort = ({ type, ports = [] }: ServicePorts, wanted: number | string): boolean =>
  type === 'ExternalName' || ports.some(({ port, name }) => String(port) === String(wanted) || name === wanted);

/** The host or closest wildcard whose rules get a request. */
export function servedHost(host: string, view: HealthView): string | undefined {
  const wildcards = host.split('.').map((_, index, labels) => ['*', ...labels.slice(index + 1)].join('.'));
  return [host, ...wildcards].find((each) => view.ingressesOf(each).length > 0);
}

/** The rule that gets a request, chosen as by ingress-nginx: the closest host, an exact path, the longest, the oldest. */
export function matchIngressRule(host: string, path: string, view: HealthView): IngressRule | undefined {
  const all = view.list('Ingress') ?? [];
  const served = servedHost(host, view) ?? '';
  const rules = (served === '' ? [...all] : view.ingressesOf(served))
    .filter((ingress) => nginxAnnotation(ingress, 'canary') !== 'true')
    .sort(oldestFirst)
    .flatMap(ingressRulesOf)
    .filter((rule) => rule.host === served || rule.path === '');
  const hostHasPatterns = rules.some(isPattern);
  const rankOf = (rule: IngressRule): number =>
    rule.pathType === 'Exact' && !isPattern(rule) ? Number.MAX_SAFE_INTEGER : rule.path.length;
  return rules.sort((a, b) => rankOf(b) - rankOf(a)).find((rule) => matchesIngressPath(rule, path, hostHasPatterns));
}

/** All paths of an Ingress, and its default backend. */
export function ingressRulesOf(ingress: Ingress): readonly IngressRule[] {
  const { rules = [], defaultBackend } = ingress.spec ?? {};
  const paths = rules.flatMap(({ host = '', http }, rule) =>
    (http?.paths ?? []).map((each, index) => ({
      ...each,
      ingress,
      host,
      path: each.path || '/',
      field: ['spec', 'rules', rule, 'http', 'paths', index],
    })),
  );
  if (defaultBackend === undefined) return paths;
  return [...paths, { ingress, host: '', path: '', backend: defaultBackend, field: ['spec', 'defaultBackend'] }];
}

/** True if an annotation makes the paths of an Ingress regular expressions. */
export const usesPatterns = (ingress: Ingress): boolean =>
  nginxAnnotation(ingress, 'rewrite-target') !== undefined || nginxAnnotation(ingress, 'use-regex') === 'true';

const isPattern = ({ ingress, path }: IngressRule): boolean => path !== '' && usesPatterns(ingress);

/** True if a rule takes a request for this path. One pattern among a host's rules changes how all are read. */
export function matchesIngressPath(rule: IngressRule, path: string, hostHasPatterns: boolean): boolean {
  if (isPattern(rule)) {
    try {
      return compileRegex(`(?i:^${rule.path})`, { sizeMax: patternSizeMax }).test(path);
    } catch {
      return false;
    }
  }
  if (rule.pathType === 'Exact') return rule.path === path;
  if (hostHasPatterns) return path.toLowerCase().startsWith(rule.path.toLowerCase());
  return rule.pathType === 'Prefix'
    ? `${path}/`.startsWith(`${rule.path.replace(/\/$/, '')}/`)
    : path.startsWith(rule.path);
}
