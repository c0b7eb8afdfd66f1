import type { ClientRequest, IncomingMessage, OutgoingHttpHeaders } from 'node:http';
import type { Duplex } from 'node:stream';
import type { AggregatedRoute, BuiltInServer, RemoteTarget } from '../../aggregator/index.ts';
import type { UserInfo } from '../../attributes.ts';
import { authorizeOrThrow } from '../authorization.ts';
import type { HttpDeps } from '../deps.ts';
import { methodNotAllowed } from '../errors.ts';
import type { Exchange } from '../exchange.ts';
import type { HttpCall } from '../http-call.ts';
import { describeFailure } from '../outbound/failure.ts';
import type { HttpOutbound } from '../outbound/outbound.ts';
import { textParameter } from '../query.ts';
import { respondObject } from '../respond.ts';
import { hopByHop, joinUpgraded, responseHeaders } from './forward.ts';

const aggregatedPath = /^\/(?:openapi\/v3\/)?apis\/([^/]+)\/([^/?]+)/;
/** Every client needs discovery, so a slow server must not stop it. Kubernetes: aggregatedDiscoveryTimeout. */
const discoveryTimeoutMs = 5000;

type Route =
  AggregatedRoute | { readonly type: 'builtIn'; readonly server: BuiltInServer; readonly groupVersion: string };

/** The server for a path, if another server serves it. */
export function aggregatedRoute(deps: HttpDeps, path: string): Route | undefined {
  const { aggregator } = deps.apiServer;
  if (!aggregator.isUsed && !path.includes('.metrics.k8s.io/')) return undefined;
  const [, group, version] = aggregatedPath.exec(path) ?? [];
  if (group === undefined || version === undefined) return undefined;
  const server = path.startsWith('/apis/') ? aggregator.builtIn(group, version) : undefined;
  return (
    aggregator.route(group, version) ?? (server && { type: 'builtIn', server, groupVersion: `${group}/${version}` })
  );
}

/** Authorizes a request, and sends it to an APIService's server. Kubernetes: kube-aggregator, proxyHandler. */
export async function serveAggregated(deps: HttpDeps, call: HttpCall, route: Route): Promise<void> {
  const { exchange, user, urlPath: path, parameters } = call;
  authorizeOrThrow(deps, call, call); // a selector's name does not count, because that server may ignore the selector
  if (route.type === 'builtIn') {
    if (exchange.method !== 'GET') throw methodNotAllowed();
    const { server, groupVersion } = route;
    const { group, version, resource } = call;
    const query = { labelSelector: textParameter(parameters, 'labelSelector') ?? '' };
    const answer =
      call.path === undefined
        ? await server.read({
            group,
            version,
            resource,
            name: call.name,
            namespace: call.namespace,
            subresource: call.subresource ?? '',
            verb: 'get',
            query,
          })
        : { kind: 'APIResourceList', apiVersion: 'v1', groupVersion, resources: server.resources };
    return respondObject(exchange, 200, answer, { encoding: 'json', as: 'object', asVersion: '', pretty: false });
  }
  const { outbound } = deps;
  if (route.type === 'unavailable' || outbound === undefined) return respondPlain(exchange, 'service unavailable');
  await forward(deps, outbound, exchange, user, route.target, path);
}

/** Kubernetes: http.Error. */
function respondPlain(exchange: Exchange, text: string): void {
  exchange.respond(
    503,
    { 'content-type': 'text/plain; charset=utf-8', 'x-content-type-options': 'nosniff' },
    Buffer.from(`${text}\n`, 'utf8'),
  );
}

function forward(
  deps: HttpDeps,
  outbound: HttpOutbound,
  exchange: Exchange,
  user: UserInfo,
  target: RemoteTarget,
  path: string,
): Promise<void> {
  const url = `${target.origin}${exchange.target}`;
  return new Promise((resolve) => {
    let outgoing: ClientRequest;
    try {
      outgoing = outbound.open({
        method: exchange.method,
        url,
        at: target.at,
        asFrontProxy: true,
        headers: requestHeaders(exchange, user, target, path),
        ...(target.caBundle === undefined ? {} : { caBundle: target.caBundle }),
        ...(target.skipsVerification ? { skipsVerification: true as const } : {}),
      });
    } catch (error) {
      respondPlain(exchange, `error trying to reach service: ${describeFailure(error, { url, at: target.at })}`);
      resolve();
      return;
    }
    const isDiscovery = path.replace(/^\/|\/$/g, '').split('/').length === 3;
    const timeout = isDiscovery
      ? deps.world.clock.schedule(discoveryTimeoutMs, () => outgoing.destroy(new Error('context deadline exceeded')))
      : undefined;
    exchange.onClose(() => {
      timeout?.dispose();
      outgoing.destroy();
      resolve();
    });
    outgoing.on('error', (error) => {
      timeout?.dispose();
      if (exchange.answered) exchange.destroy();
      else respondPlain(exchange, `error trying to reach service: ${describeFailure(error, { url, at: target.at })}`);
      resolve();
    });
    outgoing.on('response', (response) => {
      answer(exchange, response);
      response.once('close', () => {
        timeout?.dispose();
        resolve();
      });
    });
    outgoing.on('upgrade', (response: IncomingMessage, socket: Duplex, head: Buffer) => {
      timeout?.dispose();
      joinUpgraded(exchange, response, socket, head);
      resolve();
    });
    if (exchange.upgrade !== undefined || exchange.method === 'GET' || exchange.method === 'HEAD') outgoing.end();
    else exchange.body.pipe(outgoing);
  });
}

function answer(exchange: Exchange, response: IncomingMessage): void {
  const code = response.statusCode ?? 502;
  const headers = responseHeaders(response);
  if (exchange.method === 'HEAD' || code === 204 || code === 304) {
    response.resume();
    exchange.respondStream(code, headers).end();
    return;
  }
  const body = exchange.respondStream(code, headers);
  response.pipe(body);
  response.on('aborted', () => exchange.destroy());
  body.on('error', () => response.destroy());
}

/** The client's headers, with its name instead of its credentials. Kubernetes: transport.SetAuthProxyHeaders. */
function requestHeaders(exchange: Exchange, user: UserInfo, target: RemoteTarget, path: string): OutgoingHttpHeaders {
  const headers: OutgoingHttpHeaders = {};
  const upgrading = exchange.upgrade !== undefined;
  for (const [name, value] of Object.entries(exchange.headers)) {
    if (
      value === undefined ||
      name.startsWith(':') ||
      name === 'authorization' ||
      name.startsWith('impersonate-') ||
      name.startsWith('x-remote-')
    )
      continue;
    if (hopByHop.has(name) && !(upgrading && (name === 'upgrade' || name === 'connection'))) continue;
    headers[name] = value;
  }
  const address = `${target.at.ip}:${target.at.port}`;
  const before = headers['x-forwarded-for'];
  Object.assign(headers, {
    host: address,
    'x-forwarded-for': typeof before === 'string' ? `${before}, 127.0.0.1` : '127.0.0.1',
    'x-forwarded-host': address,
    'x-forwarded-proto': 'https',
    'x-forwarded-uri': path,
    'x-remote-user': user.name,
  });
  if (user.uid !== undefined && user.uid !== '') headers['x-remote-uid'] = user.uid;
  if (user.groups.length > 0) headers['x-remote-group'] = [...user.groups];
  for (const [key, values] of Object.entries(user.extra ?? {}))
    headers[`x-remote-extra-${escapeHeaderKey(key)}`] = [...values];
  return headers;
}

/** Percent-encodes characters that a header's name can't have. Kubernetes: transport.headerKeyEscape. */
function escapeHeaderKey(key: string): string {
  return [...Buffer.from(key, 'utf8')]
    .map((byte) => {
      const character = String.fromCharCode(byte);
      return /[!#$&'*+.^_`|~0-9A-Za-z-]/.test(character)
        ? character
        : `%${byte.toString(16).toUpperCase().padStart(2, '0')}`;
    })
    .join('');
}
