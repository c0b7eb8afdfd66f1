import { decodeBase64, decodeText } from '../../base/index.ts';
import { formatCalendar, giveWay, type HttpResponse } from '../../linux/lib/index.ts';
import { headerOf, lengthOf } from '../response-headers.ts';
import { findAccessRule } from './access.ts';
import { setting } from './block.ts';
import type { VariableMap } from './config.ts';
import { type Exchange, matches } from './exchange.ts';
import { fromPrefix, version } from './invocation.ts';
import { hostName, rankOfName } from './servers.ts';

/** Variables can double each other's length. */
const valueLengthMax = 64 * 1024;
/** After a longer value, the cluster may work. */
const shortLengthMax = 4096;
const variablePattern = /\$(?:(\d)|\{(\w+)\}|(\w+))/g;

/** Plain text, a variable, or a group of the last pattern. */
type Part = string | { readonly name: string; readonly group: number | undefined };

let latest: { readonly text: string; readonly parts: readonly Part[] } | undefined;

/** Replaces nginx's variables in a text by their values. Unknown ones are empty. */
export async function fill(exchange: Exchange, text: string, encode = (value: string) => value): Promise<string> {
  if (!text.includes('$')) return text;
  const { config, variables } = exchange;
  for (const [, , braced, plain] of config.maps.size === 0 ? [] : text.matchAll(variablePattern)) {
    const name = (braced ?? plain ?? '').toLowerCase();
    const map = config.maps.get(name);
    if (map === undefined || variables.has(name)) continue;
    variables.set(name, ''); // a map may name itself
    variables.set(name, await lookUp(exchange, map));
  }
  let filled = '';
  for (const part of partsOf(text)) {
    if (typeof part === 'string') filled += part;
    else if (filled.length <= valueLengthMax) {
      const { name, group } = part;
      filled += encode(
        (group === undefined ? (variables.get(name) ?? builtIn(exchange, name)) : exchange.groups[group]) ?? '',
      );
    }
  }
  if (filled.length > shortLengthMax) await giveWay(exchange.process);
  return filled;
}

/** True for nginx's own variables that the lab fills. */
export function hasValue(name: string): boolean {
  const setLater =
    /^(?:status|body_bytes_sent|proxy_(?:host|port)|limit_(?:rate|req_status|conn_status)|upstream_(?:addr|status|cache_status|(?:response|connect|header)_time))$/;
  const families = /^(?:http|arg|cookie|sent_http|upstream_http|upstream_cookie)_/;
  return Object.hasOwn(builtIns, name) || families.test(name) || setLater.test(name);
}

/** The user and the password of the header Authorization. */
export function credentials({ request }: Exchange): readonly [string, string] | undefined {
  const [, encoded] = /^basic +(\S+)$/i.exec(request.header('authorization') ?? '') ?? [];
  if (encoded === undefined) return undefined;
  const text = decodeText(decodeBase64(encoded) ?? new Uint8Array(0));
  const colon = text.indexOf(':');
  return colon <= 0 ? undefined : [text.slice(0, colon), text.slice(colon + 1)];
}

/** The value of a cookie of the request. */
export function cookie({ request }: Exchange, name: string): string | undefined {
  return pairValue((request.header('cookie') ?? '').split(/[;,]/), name);
}

/** The folder of `root`. */
export function rootOf({ process, block }: Exchange): string {
  const root = setting(block, 'root') ?? 'html';
  return (root.startsWith('$') ? root : fromPrefix(process, root)).replace(/\/$/, '');
}

/** Splits a text at its variables. The last one is kept, because each request fills the format of the log. */
function partsOf(text: string): readonly Part[] {
  if (latest?.text === text) return latest.parts;
  const parts: Part[] = [];
  let end = 0;
  for (const { 0: whole, 1: digit, 2: braced, 3: plain, index } of text.matchAll(variablePattern)) {
    const name = (braced ?? plain ?? '').toLowerCase();
    parts.push(text.slice(end, index), { name, group: digit === undefined ? undefined : Number(digit) });
    end = index + whole.length;
  }
  parts.push(text.slice(end));
  latest = { text, parts };
  return parts;
}

async function lookUp(exchange: Exchange, map: VariableMap): Promise<string> {
  const { source, values, patterns, networks, fallback } = map;
  await giveWay(exchange.process); // this also keeps a long chain of maps off the stack
  const key = await fill(exchange, source);
  if (networks !== undefined) return findAccessRule(networks, key)?.value ?? fallback;
  const exact = values.get(map.hasHostNames ? bestHostName(map, key.toLowerCase()) : key.toLowerCase());
  if (exact !== undefined) return fill(exchange, exact);
  for (const [pattern, value] of patterns) if (await matches(exchange, pattern, key)) return fill(exchange, value);
  return fill(exchange, fallback);
}

function bestHostName({ values }: VariableMap, host: string): string {
  let best = host;
  let bestRank = 0;
  for (const name of values.keys()) {
    const rank = rankOfName(name, host);
    if (rank <= bestRank) continue;
    best = name;
    bestRank = rank;
  }
  return best;
}

function responseHeader(response: HttpResponse | undefined, variable: string): string | undefined {
  if (response === undefined) return undefined;
  if (variable === 'content_length') return lengthOf(response)?.toString();
  return headerOf(response, variable.replaceAll('_', '-'));
}

function builtIn(exchange: Exchange, name: string): string | undefined {
  if (Object.hasOwn(builtIns, name)) return builtIns[name]?.(exchange);
  if (name.startsWith('http_')) return exchange.request.header(name.slice(5).replaceAll('_', '-'));
  if (name.startsWith('arg_')) return pairValue(exchange.query.split('&'), name.slice(4));
  if (name.startsWith('sent_http_')) return responseHeader(exchange.sent, name.slice(10));
  if (name.startsWith('upstream_http_')) return responseHeader(exchange.received, name.slice(14));
  if (name.startsWith('upstream_cookie_')) {
    const cookies = exchange.received?.headers?.filter(([header]) => /^set-cookie$/i.test(header)) ?? [];
    return pairValue(
      cookies.map(([, value]) => value.split(';')[0] ?? ''),
      name.slice(16),
    );
  }
  return name.startsWith('cookie_') ? cookie(exchange, name.slice(7)) : undefined;
}

function pairValue(pairs: readonly string[], name: string): string | undefined {
  const start = `${name.toLowerCase()}=`;
  return pairs
    .map((pair) => pair.trim())
    .find((pair) => pair.toLowerCase().startsWith(start))
    ?.slice(start.length);
}

const builtIns: Readonly<Record<string, (exchange: Exchange) => string | undefined>> = {
  hostname: ({ process }) => process.system.hostname,
  nginx_version: ({ process }) => version(process),
  pid: ({ process }) => String(process.pid),
  server_addr: ({ process }) => process.system.network.ip,
  server_name: ({ server }) => server.names[0]?.text,
  server_port: ({ port }) => String(port),
  server_protocol: ({ request }) => `HTTP/${request.version}`,
  scheme: ({ request }) => (request.tls === undefined ? 'http' : 'https'),
  https: ({ request }) => request.tls && 'on',
  host: ({ request, server }) => hostName(request) || server.names[0]?.text,
  uri: ({ path }) => path,
  document_uri: ({ path }) => path,
  document_root: rootOf,
  request_filename: (exchange) => rootOf(exchange) + exchange.path,
  args: ({ query }) => query,
  query_string: ({ query }) => query,
  is_args: ({ query }) => (query === '' ? '' : '?'),
  request: ({ request }) => request.head.startLine,
  request_uri: ({ request }) => request.target,
  lab_escaped_request_uri: ({ request }) => encodeURIComponent(request.target),
  request_method: ({ method, request, isSubrequest }) => (isSubrequest ? request.method : method),
  request_body: ({ request }) => decodeText(request.body.subarray(0, valueLengthMax)),
  request_time: ({ process, startedAtMs }) => ((process.system.nowMs() - startedAtMs) / 1000).toFixed(3),
  request_id: ({ process, variables }) =>
    variables.set('request_id', process.system.host.random.uuid().replaceAll('-', '')).get('request_id'),
  content_type: ({ request }) => request.header('content-type'),
  content_length: ({ request }) => request.header('content-length'),
  remote_addr: ({ clientIp }) => clientIp,
  binary_remote_addr: ({ clientIp }) => clientIp,
  realip_remote_addr: ({ request }) => request.remoteIp,
  realip_remote_port: ({ request }) => String(request.remotePort),
  request_port: ({ request }) => /:(\d+)$/.exec(request.header('host') ?? '')?.[1],
  is_request_port: ({ request }) => (/:\d+$/.test(request.header('host') ?? '') ? ':' : ''),
  date_gmt: ({ process }) => formatCalendar('%A, %d-%b-%Y %H:%M:%S GMT', process.system.nowMs()),
  date_local: ({ process }) => formatCalendar('%A, %d-%b-%Y %H:%M:%S UTC', process.system.nowMs()),
  remote_port: ({ request }) => String(request.remotePort),
  remote_user: (exchange) => credentials(exchange)?.[0],
  proxy_add_x_forwarded_for: ({ request, clientIp }) =>
    [request.header('x-forwarded-for'), clientIp].filter((part) => part !== undefined).join(', '),
  time_local: ({ process }) => formatCalendar('%d/%b/%Y:%H:%M:%S +0000', process.system.nowMs()),
  time_iso8601: ({ process }) => formatCalendar('%Y-%m-%dT%H:%M:%S+00:00', process.system.nowMs()),
  msec: ({ process }) => (process.system.nowMs() / 1000).toFixed(3),
  ssl_protocol: ({ request }) => request.tls?.version,
  ssl_cipher: ({ request }) => request.tls?.cipher,
  ssl_server_name: ({ request }) => request.tls?.serverName,
  ssl_client_s_dn: ({ request }) => request.tls?.peer?.subject.toReversed().join(','),
  ssl_client_i_dn: ({ request }) => request.tls?.peer?.issuer.toReversed().join(','),
  ssl_client_serial: ({ request }) => request.tls?.peer?.serialNumber,
  ssl_client_escaped_cert: ({ request }) => encodeURIComponent(request.tls?.peer?.pem ?? ''),
  ssl_client_verify: ({ request: { tls } }) =>
    tls && (tls.peer === undefined ? 'NONE' : tls.distrust === undefined ? 'SUCCESS' : 'FAILED'),
};
