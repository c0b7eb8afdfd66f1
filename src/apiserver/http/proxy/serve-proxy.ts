import { encodeText, messageOf, metricsType } from '../../../base/index.ts';
import type { HttpDeps } from '../deps.ts';
import { internalError } from '../errors.ts';
import type { Exchange } from '../exchange.ts';
import type { HttpCall } from '../http-call.ts';
import { dialError, kubeletOf } from '../pod-target.ts';
import { respondNotFoundText, respondText } from '../respond.ts';
import { forwardRequest } from './forward.ts';
import { encodePods, podsOfNode, podTarget, serviceTarget } from './target.ts';

/** Serves pods/proxy, services/proxy and nodes/proxy. The caller has checked the permission. */
export async function serveProxy(deps: HttpDeps, call: HttpCall): Promise<void> {
  const { exchange } = call;
  const { target } = exchange;
  const question = target.indexOf('?');
  const query = question < 0 ? '' : target.slice(question);
  const ownPath = question < 0 ? target : target.slice(0, question);
  if (call.resource === 'nodes') return serveNodeProxy(deps, exchange, call.name, call.rest);
  const destination =
    call.resource === 'pods'
      ? await podTarget(deps, call.namespace, call.name)
      : await serviceTarget(deps, call.namespace, call.name);
  if (call.rest === '' && exchange.upgrade === undefined && (exchange.method === 'GET' || exchange.method === 'HEAD')) {
    // Without the slash, a page's relative links would lead to a wrong path.
    return exchange.respond(301, { location: `${ownPath}/${query}` });
  }
  const prefix = ownPath.slice(0, ownPath.length - call.rest.length);
  await forwardRequest(deps, exchange, destination, { prefix, path: `${call.rest === '' ? '/' : call.rest}${query}` });
}

/** Answers like a kubelet's own server, for the few paths that are supported. */
async function serveNodeProxy(deps: HttpDeps, exchange: Exchange, id: string, rest: string): Promise<void> {
  const parts = id.split(':');
  const nodeName = (parts.length === 3 ? parts[1] : parts[0]) ?? id;
  const kubelet = await kubeletOf(
    deps,
    nodeName,
    (address) => `error trying to reach service: ${dialError(address)}`,
  ).catch((error: unknown) => {
    throw internalError(messageOf(error));
  });
  switch (rest) {
    case '/healthz':
    case '/healthz/':
      return respondText(exchange, 200, 'ok');
    case '/pods':
    case '/pods/':
      return exchange.respond(
        200,
        { 'content-type': 'application/json' },
        encodePods(await podsOfNode(deps, nodeName)),
      );
    default: {
      const text = kubelet.metrics(rest);
      if (text === undefined) return respondNotFoundText(exchange);
      return exchange.respond(200, { 'content-type': metricsType }, encodeText(text));
    }
  }
}
