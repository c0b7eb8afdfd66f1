import { createDeferred, encodeText } from '../../base/index.ts';
import { NetworkError, NoEndpointsError } from '../../linux/kernel/net/index.ts';
import { TlsError } from '../../platform/index.ts';
import {
  clientLeftStatus,
  type ClientRequest,
  type ClientResponse,
  giveWay,
  hostOf,
  HttpProtocolError,
  type HttpResponse,
  type HttpUrl,
  parseUrl,
  rawHeaders,
  sendRequest,
} from '../../linux/lib/index.ts';
import { withHeaders } from '../response-headers.ts';
import { inherited, setting, wordsOf } from './block.ts';
import { throughCache } from './cache.ts';
import { takeConnections } from './connections.ts';
import { readMs } from './units.ts';
import { encodePath } from '../encode-path.ts';
import type { Exchange } from './exchange.ts';
import { logRequestError } from './logs.ts';
import type { Outcome } from './error-pages.ts';
import { type DefaultRedirect, rewriteHeaders } from './proxy-response.ts';
import { implicitUpstreamKey } from './resolve-names.ts';
import { type Peer, type Upstream, UpstreamError } from './upstream.ts';
import { cookie, fill } from './variables.ts';

const notForwarded = /^(?:connection|keep-alive|transfer-encoding|content-length|host|upgrade|te|expect)$/;
const notReturned = /^(?:connection|keep-alive|transfer-encoding|content-length)$/;

/** Passes a request on as `proxy_pass` says, and returns the answer. */
export async function proxy(exchange: Exchange, pass: string): Promise<Outcome> {
  const text = await fill(exchange, pass);
  const url = parseUrl(text);
  if (url === undefined || !/^https?:/i.test(text)) {
    logRequestError(exchange, `invalid URL prefix in "${text}"`);
    return { status: 500 };
  }
  if (!takeConnections(exchange)) return { status: 500 };
  const hasPath = /^https?:\/\/[^/]+\//i.test(text);
  const hasVariables = text !== pass;
  const { block, variables } = exchange;
  variables.set('proxy_host', hostOf(url)).set('proxy_port', String(url.port));
  const body = await requestBody(exchange);
  const request: ClientRequest = {
    method: await fill(exchange, setting(block, 'proxy_method') ?? exchange.method),
    host: url.host,
    port: url.port,
    target: hasPath && hasVariables ? url.target : targetOf(exchange, hasPath ? url.target : undefined),
    headers: await requestHeaders(exchange, url, body),
    body,
    tls: url.scheme === 'https' ? { serverName: await serverName(exchange, url) } : undefined,
    client: `${exchange.request.remoteIp}:${exchange.request.remotePort}`,
  };
  exchange.backendTarget = request.target;
  const { upstreams } = exchange.config;
  const upstream = upstreams.get(url.host.toLowerCase()) ?? upstreams.get(implicitUpstreamKey(url));
  const send = async (sent: ClientRequest) =>
    upstream === undefined
      ? ask(exchange, hasVariables ? { ...sent, host: await resolve(exchange, url.host) } : sent)
      : askUpstream(exchange, upstream, sent);
  try {
    const origin = /^\w+:\/\/[^/?]*/.exec(text)?.[0] ?? '';
    exchange.isPassedOn = true;
    exchange.received = await throughCache(exchange, origin, request, send);
    const redirect: DefaultRedirect = hasPath ? [pass, block.path] : [`${pass}/`, '/'];
    return { response: await rewriteHeaders(exchange, exchange.received, hasVariables ? undefined : redirect) };
  } catch (error) {
    if (!(error instanceof UpstreamError)) throw error;
    if (exchange.request.life.hasClientLeft) return { status: clientLeftStatus };
    logRequestError(exchange, error.message, `${url.scheme}://${hostOf(url)}${request.target}`);
    exchange.finding ??= findingOf(exchange, error);
    exchange.variables.set('upstream_status', String(error.status));
    return { status: error.status };
  }
}

/** The network itself records a connection that fails. */
function findingOf({ block }: Exchange, { message, status }: UpstreamError): Exchange['finding'] {
  if (message.startsWith('SSL_')) return { reason: 'BackendNotTLS' };
  if (!message.endsWith('header from upstream')) return undefined;
  return status === 504
    ? { reason: 'BackendTimeout', detail: setting(block, 'proxy_read_timeout') ?? '60s' }
    : { reason: 'BackendNotHTTP' };
}

/** A path in `proxy_pass` replaces the location's path. */
function targetOf({ request, block, path, query, isChanged }: Exchange, replacement: string | undefined): string {
  const suffix = query === '' ? '' : `?${query}`;
  if (replacement !== undefined && path.startsWith(block.path))
    return replacement + encodePath(path.slice(block.path.length)) + suffix;
  return isChanged || query !== request.query ? encodePath(path) + suffix : request.target;
}

async function requestBody(exchange: Exchange): Promise<Uint8Array | undefined> {
  const { block, request, isSubrequest } = exchange;
  const given = setting(block, 'proxy_set_body');
  if (given !== undefined) return encodeText(await fill(exchange, given));
  if (isSubrequest || setting(block, 'proxy_pass_request_body') === 'off') return undefined;
  return request.body.length > 0 || request.header('content-length') !== undefined ? request.body : undefined;
}

/** nginx sends a name in the TLS handshake only with `proxy_ssl_server_name on`. */
async function serverName(exchange: Exchange, url: HttpUrl): Promise<string> {
  if (setting(exchange.block, 'proxy_ssl_server_name') !== 'on') return '';
  return (await fill(exchange, setting(exchange.block, 'proxy_ssl_name') ?? url.host)).replace(/:\d+$/, '');
}

async function requestHeaders(
  exchange: Exchange,
  url: HttpUrl,
  body: Uint8Array | undefined,
): Promise<ClientRequest['headers']> {
  const { request, block } = exchange;
  const headers: (readonly [string, string])[] = [];
  for (const { args } of inherited(block, 'proxy_set_header'))
    headers.push([args[0] ?? '', await fill(exchange, args[1] ?? '')]);
  const names = new Set(headers.map(([name]) => name.toLowerCase()));
  if (!names.has('host')) headers.push(['Host', hostOf(url)]);
  if (!names.has('connection')) headers.push(['Connection', 'close']);
  if (!names.has('content-length') && body !== undefined) headers.push(['Content-Length', String(body.length)]);
  const keepsUnderscores =
    setting(block, 'underscores_in_headers') === 'on' || setting(block, 'ignore_invalid_headers') === 'off';
  const passesHeaders = setting(block, 'proxy_pass_request_headers') !== 'off';
  const passed = rawHeaders(request.head).filter(
    ([name]) =>
      passesHeaders &&
      !notForwarded.test(name.toLowerCase()) &&
      !names.has(name.toLowerCase()) &&
      (keepsUnderscores || !name.includes('_')),
  );
  return [...headers.filter(([, value]) => value !== ''), ...passed];
}

/** A name with variables needs a `resolver`, and the search domains of /etc/resolv.conf don't count. */
async function resolve({ process, block }: Exchange, host: string): Promise<string> {
  if (/^[\d.]+$/.test(host)) return host;
  if (setting(block, 'resolver') === undefined) throw new UpstreamError(`no resolver defined to resolve ${host}`);
  try {
    return (await process.block(process.system.network.lookup(`${host.replace(/\.$/, '')}.`)))[0] ?? host;
  } catch (error) {
    if (!(error instanceof NetworkError)) throw error;
    throw new UpstreamError(`${host} could not be resolved (3: Host not found)`);
  }
}

/** After a failure that `proxy_next_upstream` lists, the next server is asked. */
async function askUpstream(exchange: Exchange, upstream: Upstream, request: ClientRequest): Promise<HttpResponse> {
  const { system } = exchange.process;
  const { sticky } = upstream;
  const id = sticky && cookie(exchange, sticky.name);
  const key = upstream.key && (await fill(exchange, upstream.key));
  const tried = new Set<Peer>();
  let failure = new UpstreamError('no live upstreams while connecting to upstream');
  for (;;) {
    const peer = upstream.pick({ nowMs: system.nowMs(), id, key, tried });
    if (peer === undefined) break;
    tried.add(peer);
    peer.active++;
    try {
      const { host = '', port = 80 } = parseUrl(peer.address) ?? {};
      const response = await ask(exchange, { ...request, host, port }, () => peer.active--);
      if (mayTryNext(exchange, upstream, tried.size, `http_${response.status}`, true)) {
        response.close?.();
        if (response.status !== 403 && response.status !== 404) peer.restsUntilMs = system.nowMs() + peer.restMs;
        continue;
      }
      if (sticky === undefined || id === peer.id) return response;
      return withHeaders(response, [['Set-Cookie', `${sticky.name}=${peer.id}${sticky.attributes}; HttpOnly`]]);
    } catch (error) {
      peer.active--;
      if (!(error instanceof UpstreamError) || exchange.request.life.hasClientLeft) throw error;
      peer.restsUntilMs = system.nowMs() + peer.restMs;
      failure = error;
      await giveWay(exchange.process);
      const trouble = error.status === 504 ? 'timeout' : 'error';
      if (!mayTryNext(exchange, upstream, tried.size, trouble, !error.message.endsWith('connecting to upstream')))
        break;
      logRequestError(exchange, error.message, `http://${peer.address}${request.target}`);
    }
  }
  throw failure;
}

function mayTryNext(
  { block, method }: Exchange,
  upstream: Upstream,
  tries: number,
  trouble: string,
  wasSent: boolean,
): boolean {
  const given = wordsOf(block, 'proxy_next_upstream');
  const troubles = given.length > 0 ? given : ['error', 'timeout'];
  const triesMax = Math.min(upstream.size, Number(setting(block, 'proxy_next_upstream_tries')) || upstream.size);
  if (tries >= triesMax || troubles.includes('off') || !troubles.includes(trouble)) return false;
  // The server may have acted already.
  return !wasSent || !/^(?:POST|PATCH|LOCK)$/.test(method) || troubles.includes('non_idempotent');
}

/** Asks one server. Rejects with UpstreamError. */
async function ask(exchange: Exchange, request: ClientRequest, onClose?: () => void): Promise<HttpResponse> {
  const { process, block, variables } = exchange;
  const startedAtMs = process.system.nowMs();
  const late = createDeferred<never>();
  let doing = 'connecting to upstream';
  let isOver = false;
  let hangUp = () => {};
  const measure = (name: string) => variables.set(name, ((process.system.nowMs() - startedAtMs) / 1000).toFixed(3));
  const limit = (name: string) =>
    process.system.clock.schedule(Math.min(readMs(setting(block, name) ?? '60s'), 2 ** 30), () =>
      late.reject(new NetworkError('ETIMEDOUT', name)),
    );
  let timer = limit('proxy_connect_timeout');
  const onConnected = (close: () => void) => {
    if (isOver) return close();
    timer.dispose();
    measure('upstream_connect_time');
    timer = limit('proxy_read_timeout');
    doing = 'reading response header from upstream';
    hangUp = close;
  };
  exchange.request.life.whenOver(() => {
    if (!isOver) late.reject(new NetworkError('ECONNRESET', 'the client has left'));
    hangUp();
  });
  variables.set('upstream_addr', `${request.host}:${request.port}`);
  try {
    const answer = await Promise.race([sendRequest(process, { ...request, onConnected }), late.promise]);
    variables.set('upstream_status', String(answer.status));
    measure('upstream_header_time');
    return toResponse(answer, onClose);
  } catch (error) {
    hangUp();
    if (error instanceof NoEndpointsError && setting(block, 'lab_check_endpoints') === 'on')
      throw new UpstreamError(`the Service has no ready endpoints while ${doing}`, 503);
    throw process.exitCode === undefined ? new UpstreamError(`${describe(error)} while ${doing}`) : error;
  } finally {
    isOver = true;
    timer.dispose();
    measure('upstream_response_time');
  }
}

function describe(error: unknown): string {
  if (error instanceof TlsError) return `SSL_do_handshake() failed (SSL: ${error.reason || 'unexpected eof'})`;
  if (error instanceof HttpProtocolError) return 'upstream sent no valid HTTP/1.0 header';
  const texts: Readonly<Record<string, string>> = {
    ETIMEDOUT: 'upstream timed out (110: Connection timed out)',
    ENOTFOUND: 'host not found in upstream',
    ECONNREFUSED: 'connect() failed (111: Connection refused)',
    EHOSTUNREACH: 'connect() failed (113: No route to host)',
    ECONNRESET: 'recv() failed (104: Connection reset by peer)',
  };
  return texts[error instanceof NetworkError ? error.code : ''] ?? 'upstream prematurely closed connection';
}

function toResponse(answer: ClientResponse, onClose?: () => void): HttpResponse {
  const { status, head, body, tunnel } = answer;
  const length = head.headers.has('transfer-encoding') ? undefined : head.headers.get('content-length');
  return {
    status,
    statusText: head.startLine.replace(/^\S+ \d+ ?/, ''),
    headers: rawHeaders(head).filter(([name]) => !notReturned.test(name.toLowerCase())),
    stream: body,
    streamBytes: length === undefined ? undefined : Number(length),
    tunnel,
    close() {
      answer.close();
      onClose?.();
    },
  };
}
