import { bestMediaType } from '../content-negotiation.ts';
import type { HttpDeps } from '../deps.ts';
import type { ResponseHeaders } from '../exchange.ts';
import type { HttpCall } from '../http-call.ts';
import { textParameter } from '../query.ts';
import { respondDocument } from '../respond.ts';

const index = '/openapi/v3';
const jsonType = 'application/json';
const yearMs = 365 * 24 * 60 * 60 * 1000;

/** Serves /openapi/v2, /openapi/v3 and the documents below it. Kubernetes: kube-openapi/pkg/handler and handler3. */
export async function serveOpenApi(deps: HttpDeps, { exchange, urlPath: path, parameters }: HttpCall): Promise<void> {
  const { documents } = deps;
  if (path === index) return respondDocument(exchange, documents.openApiV3Index(), { 'content-type': jsonType });
  const isV2 = path === '/openapi/v2';
  const name = path.slice(index.length + 1);
  const hash = isV2 ? '' : documents.openApiV3Hash(name);
  if (hash === undefined) return exchange.respond(404, {});

  // Clients ask for protobuf with an @. A valid media type can't contain that, so the answer has a dot instead.
  const protobufType = (mark: string) =>
    `application/com.github.proto-openapi.spec.v${isV2 ? 2 : 3}${mark}v1.0+protobuf`;
  const type = bestMediaType(exchange.headers.accept, [jsonType, protobufType('@'), protobufType('.')]);
  if (type === undefined) return exchange.respond(406, { vary: 'Accept' });
  const form = type === jsonType ? 'json' : 'protobuf';
  const headers: ResponseHeaders = { vary: 'Accept', 'content-type': form === 'json' ? type : protobufType('.') };
  if (isV2) return respondDocument(exchange, await documents.openApiV2(form), headers);

  const wanted = textParameter(parameters, 'hash') ?? '';
  if (wanted !== '' && wanted !== hash) {
    // The client has an old index, so the hash in the URL is no longer valid.
    return exchange.respond(301, { ...headers, etag: `"${hash}"`, location: `${path}?hash=${hash}` });
  }
  if (wanted !== '') {
    // A URL with a hash always has the same document.
    headers['cache-control'] = 'public, immutable';
    headers['expires'] = new Date(deps.world.clock.nowMs() + yearMs).toUTCString().replace('GMT', 'UTC');
  }
  const document = await documents.openApiV3(name, form);
  if (document === undefined) return exchange.respond(404, {});
  respondDocument(exchange, document, headers);
}
