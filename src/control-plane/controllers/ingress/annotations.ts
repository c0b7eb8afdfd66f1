import type { Ingress, IngressWarning } from '../../../kubernetes/api/index.ts';
import {
  closestName,
  encodeBase64,
  encodeText,
  literally,
  ownValue,
  serverText,
  objectDifferences,
} from '../../../base/index.ts';
import { fileName, type References, textOf } from './references.ts';
import { filesFolder, quoted, useCache } from './route.ts';

/** Of ingress-nginx's annotations. */
export const annotationPrefix = 'nginx.ingress.kubernetes.io/';
/** An old prefix, slips, and those of other controllers. */
const otherPrefixes =
  /^(?:(?:ingress|nginx|ingress[.-]nginx|nginx-ingress|(?:alb|traefik)\.ingress)\.kubernetes\.io|nginx\.ingress\.k8s\.io|nginx\.org)\//;
/** The annotations that keep people out. */
const guarding = /^auth-(?:type|url|tls-secret)$|-source-range$/;

const yesOrNo = /^(?:true|false)$/;
const number = /^\d{1,6}$/;
const word = /^\w{1,64}$/;
const anything = /^[ -~]{0,1024}$/;
const plain = /^[ -#%-~]{0,1024}$/;
const url = /^https?:\/\/[!-~]{1,1024}$/;
const byte = '(?:25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)';
const range = `(?:(?:${byte}\\.){3}${byte}(?:/(?:3[0-2]|[12]?\\d))?|[0-9a-f]*:[0-9a-f:]*(?:/\\d+)?)`;
const ranges = new RegExp(`^${range}(?: ?, ?${range}){0,99}$`);
/** Only variables that the lab's nginx can fill. */
const variable = String.raw`\$(?:host|scheme|uri|(?:escaped_)?request_uri|request_method|server_port|(?:binary_)?remote_addr|(?:http|cookie|arg)_\w{1,64})\b`;
const template = `(?:[!#%-~]|${variable}){1,512}`;
const withVariables = new RegExp(`^${template}$`);
const urlWithVariables = new RegExp(`^(?:https?|\\$scheme)://${template}$`);
/** nginx reads a text that begins with `~` as a pattern. */
const replacement = new RegExp(`^(?:off|(?!~)${template} ${template})$`);
/** A snippet could take over the nginx of all Ingresses. So it may have only these directives, which are for a cache. */
const cacheDirectives = [
  'proxy_cache +[\\w-]{1,64}',
  'proxy_cache_valid(?: +(?:[1-5]\\d\\d|any)){0,16} +\\d{1,6}[smhd]?',
  'proxy_cache_use_stale(?: +(?:error|timeout|invalid_header|updating|http_\\d{3})){1,16}',
  'proxy_(?:cache_bypass|no_cache)(?: +\\$(?:http|cookie|arg)_\\w{1,64}){1,16}',
  'proxy_ignore_headers(?: +[A-Za-z-]{1,64}){1,16}',
  'add_header +[\\w-]{1,64} +\\$upstream_cache_status(?: +always)?',
];
const cacheSnippet = new RegExp(`^(?:[ \\n]*(?:${cacheDirectives.join('|')});){1,16}$`);

/** The annotations of ingress-nginx that the lab follows, with the values that they may have. */
const known = {
  'rewrite-target': /^[!-~]{1,1024}$/,
  'use-regex': yesOrNo,
  'app-root': /^\/[!-~]{0,1024}$/,
  'ssl-redirect': yesOrNo,
  'force-ssl-redirect': yesOrNo,
  'permanent-redirect': url,
  'permanent-redirect-code': /^30[12378]$/,
  'temporal-redirect': url,
  'temporal-redirect-code': /^30[12378]$/,
  'limit-rps': number,
  'limit-rpm': number,
  'limit-connections': number,
  'limit-burst-multiplier': /^[1-9]\d{0,2}$/,
  'limit-allowlist': ranges,
  'limit-whitelist': ranges,
  'limit-rate': number,
  'limit-rate-after': number,
  'auth-url': urlWithVariables,
  'auth-method': /^(?:GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS)$/,
  'auth-signin': withVariables,
  'auth-signin-redirect-param': word,
  'auth-request-redirect': withVariables,
  'auth-response-headers': /^(?:[\w-]{1,64}(?:[\s,]{1,16}|$)){0,32}$/,
  'auth-always-set-cookie': yesOrNo,
  'auth-type': /^basic$/,
  'auth-secret': /^[a-z0-9.-]{1,253}$/,
  'auth-secret-type': /^auth-(?:file|map)$/,
  'auth-realm': plain,
  'whitelist-source-range': ranges,
  'allowlist-source-range': ranges,
  'denylist-source-range': ranges,
  affinity: /^cookie$/,
  'affinity-mode': /^(?:balanced|persistent)$/,
  'session-cookie-name': /^[\w-]{1,64}$/,
  'session-cookie-path': /^\/[\w/.-]{0,256}$/,
  'session-cookie-max-age': /^\d{1,9}$/,
  'session-cookie-expires': /^\d{1,9}$/,
  'upstream-hash-by': withVariables,
  canary: yesOrNo,
  'canary-weight': number,
  'canary-weight-total': /^[1-9]\d{0,5}$/,
  'canary-by-header': /^[A-Za-z0-9-]{1,64}$/,
  'canary-by-header-value': anything,
  'canary-by-header-pattern': anything,
  'canary-by-cookie': word,
  'enable-cors': yesOrNo,
  'cors-allow-origin': plain,
  'cors-allow-methods': plain,
  'cors-allow-headers': plain,
  'cors-expose-headers': plain,
  'cors-allow-credentials': yesOrNo,
  'cors-max-age': /^\d{1,9}$/,
  'proxy-body-size': /^\d{1,12}[kmg]?$/i,
  'proxy-connect-timeout': number,
  'proxy-read-timeout': number,
  'backend-protocol': /^HTTPS?$/i,
  'ssl-passthrough': yesOrNo,
  'proxy-buffering': /^(?:on|off)$/,
  'proxy-cookie-domain': replacement,
  'proxy-cookie-path': replacement,
  'proxy-redirect-from': new RegExp(`^(?!~)${template}$`),
  'proxy-redirect-to': withVariables,
  'configuration-snippet': cacheSnippet,
  'upstream-vhost': /^[\w.:$-]{1,260}$/,
  'x-forwarded-prefix': /^[!-~]{1,1024}$/,
} as const;

/** The valid annotations of an Ingress, without their prefix. */
export type Annotations = { readonly [Name in keyof typeof known]?: string };

/** What an Ingress needs besides its routes. */
export interface Needs {
  /** Sentences about what will not work. */
  readonly problems: Map<string, IngressWarning>;
  readonly files: Map<string, string>;
}

/** Reads the annotations. `isLocked`: one that should keep people out can't be followed, so nobody gets in. */
export function readAnnotations(
  { metadata }: Ingress,
  { problems }: Needs,
): Annotations & { readonly isLocked: boolean } {
  const values: Record<string, string> = {};
  const hasAuthUrl = metadata.annotations?.[`${annotationPrefix}auth-url`] !== undefined;
  let isLocked = false;
  for (const [key, value] of Object.entries(metadata.annotations ?? {})) {
    if (otherPrefixes.test(key))
      problems.set(`The annotation ${key} has no effect. Those of ingress-nginx begin with ${annotationPrefix}.`, {
        topic: 'other-prefix',
        annotation: key.replace(otherPrefixes, ''),
      });
    const meant = meantAnnotation(key);
    if (meant !== undefined)
      problems.set(serverText('The annotation {0} is unknown. Did you mean {1}?', key, meant), { topic: 'setting' });
    if (!key.startsWith(annotationPrefix)) continue;
    const name = key.slice(annotationPrefix.length);
    const valid = ownValue<RegExp>(known, name);
    if (valid?.test(value.trim())) {
      values[name] = value.trim();
      continue;
    }
    // Without this list, a client could send the headers that the app takes for the auth server's.
    const namesTrustedHeaders = name === 'auth-response-headers' && hasAuthUrl;
    const guards = guarding.test(name) || namesTrustedHeaders;
    isLocked ||= guards;
    const refusal =
      valid === cacheSnippet
        ? serverText('The annotation {0} has no effect in the lab, unless it only sets up proxy_cache', key)
        : serverText('The annotation {0} has a value that the lab does not accept', key);
    const ignored =
      guards || name.endsWith('-snippet')
        ? serverText('The annotation {0} has no effect in the lab', key)
        : objectDifferences.ignoredAnnotation(key).text;
    const why = valid === undefined ? ignored : refusal;
    const topic = valid === undefined || valid === cacheSnippet ? 'lab-limit' : 'setting';
    problems.set(`${why}.${guards ? serverText(' So nobody is let in.') : ''}`, { topic });
  }
  return { ...values, isLocked };
}

/** The known annotation that a key misses by a typo, or by its prefix. */
function meantAnnotation(key: string): string | undefined {
  const name = key.slice(key.indexOf('/') + 1);
  if (key.startsWith(annotationPrefix)) {
    const meant = Object.hasOwn(known, name) ? undefined : closestName(name, Object.keys(known));
    return meant && annotationPrefix + meant;
  }
  const isForNginx = name === key ? name.includes('-') : /nginx|ingress/.test(key) && !otherPrefixes.test(key);
  return isForNginx && Object.hasOwn(known, name) ? annotationPrefix + name : undefined;
}

/** The directives that all locations of an Ingress get. If the last is a `return`, no request is passed on. */
export function commonLines(
  ingress: Ingress,
  given: Annotations,
  references: References,
  needs: Needs,
): readonly string[] {
  const each = (value: string | undefined, line: (value: string) => string) =>
    value === undefined ? [] : [line(value)];
  const allowed = (given['allowlist-source-range'] ?? given['whitelist-source-range'])?.split(/ ?, ?/);
  const redirect =
    each(given['temporal-redirect'], (to) => `return ${given['temporal-redirect-code'] ?? 302} ${quoted(to)};`)[0] ??
    each(given['permanent-redirect'], (to) => `return ${given['permanent-redirect-code'] ?? 301} ${quoted(to)};`)[0];
  return [
    ...(given['denylist-source-range']?.split(/ ?, ?/) ?? []).map((one) => `deny ${one};`),
    ...(allowed === undefined ? [] : [...allowed.map((one) => `allow ${one};`), 'deny all;']),
    ...each(given['proxy-body-size'], (size) => `client_max_body_size ${size};`),
    ...each(given['proxy-connect-timeout'], (seconds) => `proxy_connect_timeout ${seconds}s;`),
    ...each(given['proxy-read-timeout'], (seconds) => `proxy_read_timeout ${seconds}s;`),
    ...replacementLines(given),
    ...cacheLines(given, needs),
    ...(given['enable-cors'] === 'true' ? corsLines(given) : []),
    ...(given['auth-type'] === undefined ? [] : passwordLines(ingress, given, references, needs)),
    ...(redirect === undefined ? [] : [redirect]),
  ];
}

/** The directive that keeps a client with one pod, if the Ingress asks for it. A cookie wins over a hash. */
export function stickyLine(given: Annotations): string | undefined {
  const key = given['upstream-hash-by'];
  if (given.affinity === undefined) return key && `hash ${quoted(key)};`;
  const { 'session-cookie-name': name = 'INGRESSCOOKIE', 'session-cookie-path': path = '/' } = given;
  const seconds = given['session-cookie-max-age'] ?? given['session-cookie-expires'];
  return `sticky cookie ${name} path=${path}${seconds === undefined ? '' : ` expires=${seconds}s`};`;
}

/** True if TLS for the Ingress's hosts goes to its pods unopened. Never beside a guard, which nginx could not check. */
export function passesTls(given: Annotations & { readonly isLocked: boolean }, { problems }: Needs): boolean {
  if (given['ssl-passthrough'] !== 'true') return false;
  const guards = given.isLocked || Object.keys(given).some((name) => guarding.test(name));
  if (guards)
    problems.set(
      `The annotation ${annotationPrefix}ssl-passthrough has no effect beside a password or an address range.`,
      { topic: 'setting' },
    );
  return !guards;
}

/** What nginx replaces in the cookies and redirects of a backend. */
function replacementLines(given: Annotations): readonly string[] {
  const { 'proxy-redirect-from': from = 'off', 'proxy-redirect-to': to = 'off' } = given;
  const keepsRedirects = from === 'off' || from === 'default' || to === 'off';
  return Object.entries({
    proxy_cookie_domain: given['proxy-cookie-domain'] ?? 'off',
    proxy_cookie_path: given['proxy-cookie-path'] ?? 'off',
    proxy_redirect: keepsRedirects ? 'off' : `${from} ${to}`,
  })
    .filter(([, value]) => value !== 'off')
    .map(([name, value]) => `${name} ${value.split(' ').map(quoted).join(' ')};`);
}

/** In ingress-nginx, an administrator makes the zones. In the lab, each name stands for its one zone. */
function cacheLines(given: Annotations, { problems }: Needs): readonly string[] {
  const lines = given['configuration-snippet']?.match(/\w[^;]*;/g) ?? [];
  if (lines.length === 0) return [];
  const buffering = given['proxy-buffering'] ?? 'off';
  if (buffering === 'off')
    problems.set(`Nothing is cached without the annotation ${annotationPrefix}proxy-buffering: "on".`, {
      topic: 'setting',
    });
  return [
    `proxy_buffering ${buffering};`,
    ...lines.map((line) => line.replace(/^proxy_cache +(?! |off;).*/, useCache)),
  ];
}

/** The defaults are those of ingress-nginx. */
function corsLines(given: Annotations): readonly string[] {
  const origins = (given['cors-allow-origin'] ?? '*').split(',').map((origin) => origin.trim());
  const pattern = origins.map((origin) => literally(origin).replace('\\*', '[a-z0-9-]+')).join('|');
  const headers = {
    'Allow-Origin': '$cors_origin',
    'Allow-Credentials': given['cors-allow-credentials'] === 'false' ? '' : 'true',
    'Allow-Methods': given['cors-allow-methods'] ?? 'GET, PUT, POST, DELETE, PATCH, OPTIONS',
    'Allow-Headers':
      given['cors-allow-headers'] ??
      'DNT,Keep-Alive,User-Agent,X-Requested-With,If-Modified-Since,Cache-Control,Content-Type,Range,Authorization',
    'Expose-Headers': given['cors-expose-headers'] ?? '',
    'Max-Age': given['cors-max-age'] ?? '1728000',
  };
  return [
    origins.includes('*')
      ? 'set $cors_origin "*";'
      : `if ($http_origin ~* ${quoted(`^(${pattern})$`)}) { set $cors_origin $http_origin; }`,
    ...Object.entries(headers)
      .filter(([, value]) => value !== '')
      .flatMap(([name, value]) => [
        `proxy_hide_header Access-Control-${name};`,
        `add_header Access-Control-${name} ${quoted(value)} always;`,
      ]),
    'if ($request_method = OPTIONS) { return 204; }',
  ];
}

function passwordLines(
  { metadata }: Ingress,
  given: Annotations,
  references: References,
  needs: Needs,
): readonly string[] {
  const secret = references.secret(metadata.namespace ?? '', given['auth-secret'] ?? '');
  const data = 'problem' in secret ? undefined : secret.data;
  const users = () => Object.entries(data ?? {}).map(([user, hash]) => `${user}:${textOf(hash).trim()}\n`);
  const file = given['auth-secret-type'] === 'auth-map' ? encodeBase64(encodeText(users().join(''))) : data?.['auth'];
  if (!file) {
    needs.problems.set(
      'problem' in secret ? secret.problem : `The Secret "${secret.metadata.name}" has no key "auth".`,
      { topic: 'setting' },
    );
    return ['return 503;'];
  }
  const name = `${fileName(metadata)}.users`;
  needs.files.set(name, file);
  return [
    `auth_basic ${quoted(given['auth-realm']?.replace(/^off$/, 'Off') ?? '')};`,
    `auth_basic_user_file ${filesFolder}/${name};`,
  ];
}
