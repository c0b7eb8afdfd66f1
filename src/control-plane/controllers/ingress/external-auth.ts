// The annotation `auth-url` and its companions. ingress-nginx: internal/ingress/annotations/authreq.
import type { Annotations } from './annotations.ts';
import { quoted, type Route } from './route.ts';

/** What a route needs to ask another server whether a request may pass. */
export type ExternalAuth = Required<Pick<Route, 'lines' | 'headers' | 'innerLocations'>>;

/** Empty without `auth-url`. `id` is a word that only this Ingress has. */
export function externalAuth(id: string, given: Annotations): ExternalAuth {
  const { 'auth-url': url, 'auth-signin': signIn } = given;
  if (url === undefined) return { lines: [], headers: [], innerLocations: [] };

  const path = quoted(`/_external-auth-${id}`);
  const names = given['auth-response-headers']?.match(/[\w-]+/g) ?? [];
  const cookie = `add_header Set-Cookie $auth_cookie${given['auth-always-set-cookie'] === 'true' ? ' always' : ''};`;
  const lines = [
    `auth_request ${path};`,
    'auth_request_set $auth_cookie $upstream_http_set_cookie;',
    cookie,
    ...names.map((name, index) => `auth_request_set $auth_${index} $upstream_http_${name.replaceAll('-', '_')};`),
  ];
  const innerLocations: [string, readonly string[]][] = [[`= ${path}`, askingLines(url, given)]];
  if (signIn !== undefined) {
    const target = withReturnAddress(signIn, given['auth-signin-redirect-param'] ?? 'rd');
    lines.push(`error_page 401 = @sign-in-${id};`);
    innerLocations.push([`@sign-in-${id}`, [cookie, `return 302 ${nginxText(target)};`]]);
  }
  return { lines, innerLocations, headers: names.map((name, index) => [name, `$auth_${index}`]) };
}

/** The URL stands in a variable, as in ingress-nginx. So its host needs a full name, without search domains. */
function askingLines(url: string, given: Annotations): readonly string[] {
  const method = given['auth-method'];
  const headers = {
    Host: url.split(/[/:?]+/)[1] ?? '',
    'X-Original-URL': '$scheme://$http_host$request_uri',
    'X-Original-Method': '$request_method',
    'X-Auth-Request-Redirect': given['auth-request-redirect'] ?? '$request_uri',
    'X-Sent-From': 'nginx-ingress-controller',
    'X-Request-ID': '$req_id',
    'X-Real-IP': '$remote_addr',
    'X-Forwarded-For': '$remote_addr',
    'X-Forwarded-Proto': '',
    ...(method !== undefined && { 'X-Original-URI': '$request_uri', 'X-Scheme': '$scheme' }),
  };
  return [
    'internal;',
    'resolver kube-dns.kube-system.svc.cluster.local;',
    'proxy_ssl_server_name on;',
    ...(method === undefined ? [] : [`proxy_method ${method};`]),
    ...Object.entries(headers).map(([name, value]) => `proxy_set_header ${name} ${nginxText(value)};`),
    `set $auth_url ${nginxText(url)};`,
    'proxy_pass $auth_url;',
  ];
}

/** Tells the page for signing in where the client wanted to go, unless the URL does that already. */
function withReturnAddress(url: string, parameter: string): string {
  const query = url.split('?')[1];
  if (new URLSearchParams(query).get(parameter)) return url;
  return `${url}${query === undefined ? '?' : '&'}${parameter}=$scheme://$http_host$escaped_request_uri`;
}

/** Quotes a text. ingress-nginx has `$escaped_request_uri` from a module that plain nginx lacks. */
function nginxText(text: string): string {
  return quoted(text.replaceAll('$escaped_request_uri', '$lab_escaped_request_uri'));
}
