import { newUnknownResource } from '../../errors.ts';
import { mediaTypeOf, negotiate } from '../content-negotiation.ts';
import type { HttpDeps } from '../deps.ts';
import type { HttpCall } from '../http-call.ts';
import { methodNotAllowed, notAcceptable } from '../http-errors.ts';
import { respondBytes, respondDocument, respondNotFoundText, respondObject, wantsPretty } from '../respond.ts';

/** Serves /api, /apis and the paths of their groups and versions. */
export function serveDiscovery({ documents }: HttpDeps, { exchange, urlPath: path }: HttpCall): void {
  const document = documents.discovery(path);
  if (document === undefined) {
    // If the group is served, upstream's router answers with a Status. Otherwise the answer is plain text.
    const group = /^\/apis\/[^/]+/.exec(path)?.[0];
    if (path.startsWith('/api/') || (group !== undefined && documents.discovery(group) !== undefined))
      throw newUnknownResource();
    return respondNotFoundText(exchange);
  }
  if (exchange.method !== 'GET' && exchange.method !== 'HEAD') throw methodNotAllowed();
  const root = path === '/api' || path === '/apis' ? path : undefined;
  const negotiated = negotiate(exchange.headers.accept, root === undefined ? 'plain' : 'discovery');
  // In upstream, the router knows all of these paths except /apis. So the message differs.
  if (negotiated === undefined) throw notAcceptable(path === '/apis' ? undefined : exchange.headers.accept);
  if (root !== undefined && negotiated.as === 'APIGroupDiscoveryList') {
    const contentType = `${mediaTypeOf[negotiated.encoding]};g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList`;
    return respondDocument(exchange, documents.aggregated(root, negotiated.encoding), {
      'content-type': contentType,
      'cache-control': 'public',
      vary: 'Accept',
    });
  }
  if (negotiated.encoding !== 'json' || negotiated.pretty || wantsPretty(exchange)) {
    return respondObject(exchange, 200, JSON.parse(document.bytes.toString('utf8')) as object, negotiated, [], true);
  }
  respondBytes(exchange, 200, { 'content-type': 'application/json' }, document.bytes);
}
