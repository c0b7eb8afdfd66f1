// What the admission webhook of ingress-nginx refuses (ingress-nginx: CheckIngress), and what the lab refuses besides.
import type { Ingress } from '../api/index.ts';

/** What a version of ingress-nginx, or its ConfigMap, lets pass. */
export interface WebhookSettings {
  readonly allowsPatternsInAnyPath: boolean;
  readonly allowsSnippets: boolean;
}

/** Why the webhook refuses an Ingress beside those that its controller serves. */
export function ingressRefusal(
  ingress: Ingress,
  served: readonly Ingress[],
  settings: WebhookSettings,
): string | undefined {
  return (
    (settings.allowsPatternsInAnyPath ? undefined : findInvalidPath(ingress)) ??
    (settings.allowsSnippets ? undefined : findSnippet(ingress)) ??
    findDuplicateRule(ingress, served)
  );
}

/**
 * ingress-nginx's annotations that switch on a guard or change answers, and that the lab's controller does not follow.
 * Without its snippet, ModSecurity only logs.
 */
const lackingAnnotations = new Set(
  `auth-tls-secret auth-proxy-set-headers modsecurity-snippet proxy-ssl-secret proxy-ssl-verify server-alias
  from-to-www-redirect default-backend custom-http-errors custom-headers mirror-target`
    .split(/\s+/)
    .map((name) => `nginx.ingress.kubernetes.io/${name}`),
);
const switchedOff = /^(?:false|off|0|)$/;

/** The keys of the annotations that the lab must not ignore, and can't follow. */
export function findLackingAnnotations({ metadata }: Ingress): readonly string[] {
  return Object.entries(metadata.annotations ?? {})
    .filter(([key, value]) => lackingAnnotations.has(key) && !switchedOff.test(value.trim()))
    .map(([key]) => key);
}

function findInvalidPath({ spec }: Ingress): string | undefined {
  const invalid = (spec?.rules ?? [])
    .flatMap(({ http }) => http?.paths ?? [])
    .find(({ path = '', pathType }) => pathType !== 'ImplementationSpecific' && /[^\w./-]/.test(path));
  return (
    invalid && `ingress contains invalid paths: path ${invalid.path} cannot be used with pathType ${invalid.pathType}`
  );
}

function findSnippet({ metadata }: Ingress): string | undefined {
  const key = Object.keys(metadata.annotations ?? {}).find((each) => each.endsWith('-snippet'));
  return key && `${key} annotation cannot be used. Snippet directives are disabled by the Ingress administrator`;
}

/** An Ingress may keep the rules that it has already. */
function findDuplicateRule(ingress: Ingress, served: readonly Ingress[]): string | undefined {
  const self = nameOf(ingress);
  const own = served.filter((other) => nameOf(other) === self).flatMap(exclusiveRulesOf);
  const added = new Set(exclusiveRulesOf(ingress));
  for (const rule of own) added.delete(rule);

  for (const other of added.size === 0 ? [] : served) {
    const rule = exclusiveRulesOf(other).find((each) => added.has(each));
    if (rule !== undefined) return `${rule} is already defined in ingress ${nameOf(other)}`;
  }
  return undefined;
}

/** A canary shares the rules of another Ingress. */
function exclusiveRulesOf({ metadata, spec }: Ingress): readonly string[] {
  if (metadata.annotations?.['nginx.ingress.kubernetes.io/canary'] === 'true') return [];
  return (spec?.rules ?? []).flatMap(({ host, http }) =>
    (http?.paths ?? []).map(({ path }) => `host "${host || '_'}" and path "${path || '/'}"`),
  );
}

const nameOf = ({ metadata }: Ingress): string => `${metadata.namespace}/${metadata.name}`;
