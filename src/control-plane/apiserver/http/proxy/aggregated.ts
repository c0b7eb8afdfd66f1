import type { ClientRequest, IncomingMessage, OutgoingHttpHeaders } from 'node:http';
import type { Duplex } from 'node:stream';
import type { AggregatedRoute, BuiltInServer, RemoteTarget } from '../../aggregator/index.ts';
import { plainJson } from '../content-negotiation.ts';
import { authorizeOrThrow } from '../authorization.ts';
import type { HttpDeps } from '../deps.ts';
import { methodNotAllowed } from '../http-errors.ts';
import type { HttpCall } from '../http-call.ts';
import { describeFailure, hasMetClosedConnection } from '../outbound/failure.ts';
import type { HttpOutbound } from '../outbound/outbound.ts';
import { textParameter } from '../query.ts';
import { respondObject, respondText } from '../respond.ts';
import { joinUpgraded, passAnswer, requestHeaders, responseHeaders, sendBody } from './pass-on.ts';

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
  const { exchange, parameters } = call;
  authorizeOrThrow(deps, call, call); // a selector's name does not count, because that server may ignore the selector
  if (route.type === 'builtIn') {
    if (exchange.method !== 'GET') throw methodNotAllowed();
    const { server, groupVersion } = route;
    const { group, version, resource, name, namespace, subresource = '' } = call;
    const query = { labelSelector: textParameter(parameters, 'labelSelector') ?? '' };
    const answer =
      call.path === undefined
        ? await server.read({ verb: 'get', group, version, resource, subresource, namespace, name, query })
        : { kind: 'APIResourceList', apiVersion: 'v1', groupVersion, resources: server.resources };
    return respondObject(exchange, 200, answer, plainJson);
  }
  const { outbound } = deps;
  if (route.type === 'unavailable' || outbound === undefined)
    return respondText(exchange, 503, 'service unavailable\n');
  await forward(deps, outbound, call, route.target);
}

function forward(deps: HttpDeps, outbound: HttpOutbound, call: HttpCall, target: RemoteTarget): Promise<void> {
  const { exchange, urlPath } = call;
  const url = `${target.origin}${exchange.target}`;
  const refuse = (error: unknown) =>
    respondText(
      exchange,
      503,
      `error trying to reach service: ${describeFailure(error, { url, at: target.connection.at })}\n`,
    );
  return new Promise((resolve) => {
    let outgoing: ClientRequest;
    try {
      outgoing = outbound.open({
        ...target.connection,
        method: exchange.method,
        url,
        headers: headersFor(call, target),
      });
    } catch (error) {
      refuse(error);
      resolve();
      return;
    }
    const isDiscovery = urlPath.replace(/^\/|\/$/g, '').split('/').length === 3;
    const timeout = isDiscovery
      ? deps.world.clock.schedule(discoveryTimeoutMs, () => outgoing.destroy(new Error('context deadline exceeded')))
      : undefined;
    let canRepeat = exchange.method === 'GET' || exchange.method === 'HEAD';
    exchange.onClose(() => {
      canRepeat = false;
      timeout?.dispose();
      outgoing.destroy();
      resolve();
    });
    const fail = (error: unknown) => {
      timeout?.dispose();
      if (exchange.answered) exchange.destroy();
      else refuse(error);
      resolve();
    };
    outgoing.on('error', (error) => {
      if (!canRepeat || exchange.answered || !hasMetClosedConnection(outgoing, error)) return fail(error);
      timeout?.dispose();
      resolve(forward(deps, outbound, call, target));
    });
    outgoing.on('response', (response) => {
      passAnswer(exchange, response, responseHeaders(response)).catch(fail); // Node.js refuses some codes and headers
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
    sendBody(exchange, outgoing);
  });
}

/** The client's headers, with its name instead of its credentials. Kubernetes: transport.SetAuthProxyHeaders. */
function headersFor({ exchange, user, urlPath }: HttpCall, { address }: RemoteTarget): OutgoingHttpHeaders {
  const headers = requestHeaders(exchange, address, urlPath);
  // The other server believes these headers, so the client must not choose them.
  for (const name of Object.keys(headers)) if (name.startsWith('x-remote-')) delete headers[name];
  headers['x-forwarded-host'] = address;
  headers['x-forwarded-proto'] = 'https';
  headers['x-remote-user'] = user.name;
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
