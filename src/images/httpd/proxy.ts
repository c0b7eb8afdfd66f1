// ProxyPass and ProxyPassReverse. Apache: mod_proxy, mod_proxy_http.
import { createDeferred } from '../../base/index.ts';
import type { Process } from '../../linux/kernel/index.ts';
import { NetworkError } from '../../linux/kernel/net/index.ts';
import { hostOf, type HttpUrl, parseUrl, rawHeaders, sendRequest } from '../../linux/lib/index.ts';
import { encodePath } from '../encode-path.ts';
import type { Header } from '../response-headers.ts';
import { editHeaders } from './edit-headers.ts';
import { type Directive, isOn, named, setting } from './parse.ts';
import { absoluteUrl, applying, fail, hostName, type Outcome, restAfter, type Visit } from './visit.ts';

const hopHeaders = /^(?:connection|keep-alive|transfer-encoding|content-length|te|upgrade|expect)$/i;
/** Apache's default of MaxRequestWorkers. It ends a proxy that leads to itself. */
const passingMax = 400;
const passing = new WeakMap<Process, number>();

/** The URL to which a ProxyPass leads a request, without the query. */
export function findProxyUrl({ server, path }: Visit): string | undefined {
  for (const [prefix, url] of mappingsOf(server, 'proxypass')) {
    const rest = restAfter(path, prefix);
    if (rest !== undefined) return url === '!' ? undefined : url + encodePath(rest);
  }
  return undefined;
}

/** Pairs of a path and a URL, the strongest first. In a `<Location>`, a directive has no path of its own. */
function mappingsOf(server: readonly Directive[], name: string): readonly (readonly [string, string])[] {
  const inLocations = named(server, '<location').flatMap(({ args: [path = ''], children }) =>
    named(children, name).map(({ args: [url = ''] }) => [path, url] as const),
  );
  return [
    ...inLocations.toReversed(),
    ...named(server, name).map(({ args: [path = '', url = ''] }) => [path, url] as const),
  ];
}

/** Passes a request on, and returns the answer. */
export async function proxy(visit: Visit, address: string): Promise<Outcome> {
  const { process, config, request, server, query } = visit;
  const url = parseUrl(address.replace(/^ws/i, 'http') + (query && `?${query}`));
  if (url === undefined) return fail(visit, 400, 'proxy', `AH00898: URI cannot be parsed: ${address}`);
  if (config.needsModules && !config.modules.has('proxy_http'))
    return fail(
      visit,
      500,
      'proxy',
      `AH01144: No protocol handler was valid for the URL ${visit.path} (scheme 'http')`,
    );
  const count = (change: number) => passing.set(process, (passing.get(process) ?? 0) + change).get(process) ?? 0;
  request.life.whenOver(() => count(-1));
  if (count(1) > passingMax) return fail(visit, 503, 'mpm_event', 'AH00484: server reached MaxRequestWorkers setting');

  const late = createDeferred<never>();
  const timeoutMs = 1000 * Math.min(Number(setting(server, 'proxytimeout') ?? setting(server, 'timeout')) || 60, 1e6);
  const timer = process.system.clock.schedule(timeoutMs, () => late.reject(new NetworkError('ETIMEDOUT', 'timeout')));
  let isConnected = false;
  const onConnected = (close: () => void) => {
    isConnected = true;
    request.life.whenOver(close);
  };
  try {
    const { host, port, target } = url;
    const sent = { method: visit.method, host, port, target, headers: requestHeaders(visit, url), body: request.body };
    const { status, head, body, tunnel, close } = await Promise.race([
      sendRequest(process, { ...sent, onConnected }),
      late.promise,
    ]);
    const length = head.headers.has('transfer-encoding') ? undefined : head.headers.get('content-length');
    const headers = rawHeaders(head)
      .filter(
        ([name]) =>
          (tunnel !== undefined && /^upgrade$/i.test(name)) ||
          !(hopHeaders.test(name) || /^(?:date|server)$/i.test(name)),
      )
      .map(([name, value]): Header => [name, /^location$/i.test(name) ? reverse(visit, value) : value]);
    const statusText = head.startLine.replace(/^\S+ \d+ ?/, '');
    const streamBytes = length === undefined ? undefined : Number(length);
    return { response: { status, statusText, headers, stream: body, streamBytes, tunnel, close } };
  } catch (error) {
    if (process.exitCode !== undefined) throw error;
    if (isConnected)
      return fail(visit, 502, 'proxy_http', `AH01102: error reading status line from remote server ${hostOf(url)}`);
    if (error instanceof NetworkError && error.code === 'ENOTFOUND')
      return fail(visit, 500, 'proxy', `AH00898: DNS lookup failure for: ${url.host} returned by ${visit.path}`);
    return fail(visit, 503, 'proxy_http', `AH01114: HTTP: failed to make connection to backend: ${url.host}`);
  } finally {
    timer.dispose();
  }
}

function requestHeaders(visit: Visit, url: HttpUrl): readonly Header[] {
  const { request, server } = visit;
  const directives = applying(visit);
  const host = request.header('host') ?? '';
  const upgrade = request.header('upgrade');
  const edited = editHeaders(rawHeaders(request.head), named(directives, 'requestheader'));
  const forwarded = (name: string, value: string): Header => [
    name,
    [...edited.flatMap(([given, text]) => (given.toLowerCase() === name.toLowerCase() ? text : [])), value].join(', '),
  ];
  const passed = edited.filter(
    ([name]) => !hopHeaders.test(name) && !/^(?:host|x-forwarded-(?:for|host|server))$/i.test(name),
  );
  return [
    ['Host', isOn(directives, 'proxypreservehost') ? host : hostOf(url)],
    ...passed,
    forwarded('X-Forwarded-For', request.remoteIp),
    forwarded('X-Forwarded-Host', host),
    forwarded('X-Forwarded-Server', setting(server, 'servername') ?? hostName(request)),
    ...(request.body.length > 0 || request.header('content-length')
      ? [['Content-Length', String(request.body.length)] as const]
      : []),
    ...(upgrade === undefined ? [] : [['Upgrade', upgrade] as const]),
    ['Connection', upgrade === undefined ? 'close' : 'Upgrade'],
  ];
}

/** A redirect to the server behind httpd leads to httpd instead. */
function reverse(visit: Visit, location: string): string {
  const [path, url] = mappingsOf(visit.server, 'proxypassreverse').find(([, each]) => location.startsWith(each)) ?? [];
  return url === undefined ? location : absoluteUrl(visit, path + location.slice(url.length));
}
