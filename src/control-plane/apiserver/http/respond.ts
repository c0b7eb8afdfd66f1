import { pipeline } from 'node:stream';
import { promisify } from 'node:util';
import { createGzip, gzip } from 'node:zlib';
import { toYaml } from '../../../formats/index.ts';
import { assertDefined, parseBool } from '../../../base/index.ts';
import { encodedJson, encodeProtobuf, type KubernetesList } from '../../../kubernetes/api/index.ts';
import { asStatusError } from '../errors.ts';
import { mediaTypeOf, negotiate, type Negotiated, plainJson } from './content-negotiation.ts';
import type { Exchange, ResponseHeaders } from './exchange.ts';
import { isList } from './table.ts';
import { warningHeaders } from './warning-headers.ts';

/** Larger answers are compressed if the client allows it. Kubernetes: responsewriters, defaultGzipThresholdBytes. */
const gzipBytesMin = 128 * 1024;
const plainText = 'text/plain; charset=utf-8';
const gzipAsync = promisify(gzip);
const comma = Buffer.from(',');
const lineEnd = Buffer.from('\n');
/** A long list is sent in chunks of about this size. */
const chunkBytes = 64 * 1024;

/** Sends an object or list in the negotiated format. A frozen object is encoded only once for all answers. */
export function respondObject(
  exchange: Exchange,
  code: number,
  object: object,
  negotiated: Negotiated,
  warnings: readonly string[] = [],
  pretty = false,
): void {
  const headers: ResponseHeaders = { 'content-type': mediaTypeOf[negotiated.encoding] };
  if (warnings.length > 0) headers['warning'] = warningHeaders(warnings);
  if (negotiated.encoding !== 'json' || pretty || !isEncodedList(object))
    return respondBytes(exchange, code, headers, encode(object, negotiated, pretty));
  const chunks = listChunks(object);
  const first = chunks.next().value ?? new Uint8Array();
  const second = chunks.next();
  if (second.done === true) respondBytes(exchange, code, headers, first);
  else respondChunks(exchange, code, headers, [first, second.value], chunks);
}

function encode(object: object, negotiated: Negotiated, pretty: boolean): Uint8Array {
  // Negotiation allows protobuf only for objects that have this form.
  if (negotiated.encoding === 'protobuf')
    return assertDefined(encodeProtobuf(object), 'the protobuf form of an answer');
  if (negotiated.encoding === 'yaml') return Buffer.from(toYaml(object), 'utf8');
  return pretty ? Buffer.from(JSON.stringify(object, null, 2), 'utf8') : jsonLine(object);
}

/** Sends bytes. Compresses them if that is worth it. */
export function respondBytes(exchange: Exchange, code: number, headers: ResponseHeaders, body: Uint8Array): void {
  if (body.length < gzipBytesMin || !acceptsGzip(exchange.headers['accept-encoding'])) {
    exchange.respond(code, headers, body);
    return;
  }
  headers['content-encoding'] = 'gzip';
  headers['vary'] = headers['vary'] === undefined ? 'Accept-Encoding' : `${String(headers['vary'])}, Accept-Encoding`;
  gzipAsync(body, { level: 1 }).then(
    (packed) => exchange.respond(code, headers, packed),
    () => exchange.destroy(),
  );
}

/** Sends a large answer in chunks. Each waits until the client has read the ones before it. */
function respondChunks(
  exchange: Exchange,
  code: number,
  headers: ResponseHeaders,
  first: readonly Uint8Array[],
  rest: Iterable<Uint8Array>,
): void {
  const all = function* (): Generator<Uint8Array> {
    yield* first;
    yield* rest;
  };
  const isPacked = acceptsGzip(exchange.headers['accept-encoding']);
  if (isPacked) {
    headers['content-encoding'] = 'gzip';
    headers['vary'] = 'Accept-Encoding';
  }
  const stream = exchange.respondStream(code, headers);
  const done = (error: Error | null | undefined): void => {
    if (error) exchange.destroy();
  };
  if (isPacked) pipeline(all, createGzip({ level: 1 }), stream, done);
  else pipeline(all, stream, done);
}

/** Ignores gzip with a quality, as upstream does. Kubernetes: responsewriters, negotiateContentEncoding. */
function acceptsGzip(header: string | string[] | undefined): boolean {
  return typeof header === 'string' && header.split(',').some((token) => token.trim() === 'gzip');
}

/** The JSON of an object with a line end. The JSON of a list is joined from its items. */
function jsonLine(object: object): Uint8Array {
  if (!Object.isFrozen(object) && !isList(object)) return Buffer.from(`${JSON.stringify(object)}\n`, 'utf8');
  return Buffer.concat(isEncodedList(object) ? [...listChunks(object)] : [encodedJson(object), lineEnd]);
}

/** True if the items of a list are frozen, so that their JSON is already known. */
function isEncodedList(object: object): object is KubernetesList {
  return isList(object) && (object.items.length === 0 || Object.isFrozen(object.items[0]));
}

/** The JSON of a list, joined from the JSON of its items. */
function* listChunks({ items, ...envelope }: KubernetesList): Generator<Uint8Array> {
  const text = JSON.stringify(envelope);
  let parts: Uint8Array[] = [Buffer.from(`${text.slice(0, -1)}${text === '{}' ? '' : ','}"items":[`, 'utf8')];
  let length = 0;
  for (let index = 0; index < items.length; index++) {
    if (index > 0) parts.push(comma);
    const item = encodedJson(items[index] as object);
    parts.push(item);
    length += item.length;
    if (length < chunkBytes) continue;
    yield Buffer.concat(parts);
    parts = [];
    length = 0;
  }
  parts.push(Buffer.from(']}\n', 'utf8'));
  yield Buffer.concat(parts);
}

/** Clients can ask for indented JSON. curl and browsers always get it. Kubernetes: negotiation.isPrettyPrint. */
export function wantsPretty({ target, headers }: Exchange): boolean {
  const asked = /[?&]pretty=([^&]+)/.exec(target)?.[1];
  if (asked !== undefined) return parseBool(asked) === true;
  return /^(?:curl|Wget|Mozilla\/5\.0)/.test(headers['user-agent'] ?? '');
}

/** Sends an error as a Status. Any error except a StatusError is a bug in Drydock, and the client gets 500. */
export function respondError(exchange: Exchange, error: unknown): void {
  if (exchange.answered) {
    exchange.destroy();
    return;
  }
  const failure = asStatusError(error);
  exchange.answer.audit?.noteResponseObject(failure.status);
  const negotiated = negotiate(exchange.headers.accept, 'plain') ?? plainJson;
  const body = encode(failure.status, negotiated, negotiated.pretty || wantsPretty(exchange));
  const headers: ResponseHeaders = { 'content-type': mediaTypeOf[negotiated.encoding] };
  const { retryAfterSeconds, causes } = failure.status.details ?? {};
  if (retryAfterSeconds !== undefined) headers['retry-after'] = String(retryAfterSeconds);
  // If a refusal has a cause, as for an eviction, the client must decide. With the header, clients would try again on
  // their own.
  else if (failure.code === 429 && causes === undefined) headers['retry-after'] = '1';
  exchange.respond(failure.code, headers, body);
}

/** Sends plain text. Go: http.Error. */
export function respondText(exchange: Exchange, code: number, text: string, more?: ResponseHeaders): void {
  const headers = { 'content-type': plainText, 'x-content-type-options': 'nosniff', ...more };
  exchange.respond(code, headers, Buffer.from(text, 'utf8'));
}

/** The answer if there are too many requests. Kubernetes: filters/maxinflight.go, tooManyRequests. */
export function respondTooManyRequests(exchange: Exchange, retryAfterSeconds: number): void {
  respondText(exchange, 429, 'Too many requests, please try again later.\n', {
    'retry-after': String(retryAfterSeconds),
  });
}

/** The answer for a path that is not served. */
export function respondNotFoundText(exchange: Exchange): void {
  respondText(exchange, 404, '404 page not found\n');
}

/** If the error can't be sent, because a header has forbidden characters, closes the connection. */
export function answerFailure(exchange: Exchange, error: unknown): void {
  try {
    respondError(exchange, error);
  } catch {
    exchange.destroy();
  }
}

/** Answers with a document, or with 304 if the client already has it. */
export function respondDocument(
  exchange: Exchange,
  document: { readonly bytes: Uint8Array; readonly etag: string },
  headers: ResponseHeaders,
): void {
  headers['etag'] = document.etag;
  const known = exchange.headers['if-none-match'];
  if (
    known !== undefined &&
    (known === '*' || known.split(',').some((item) => item.trim().replace(/^W\//, '') === document.etag))
  ) {
    return exchange.respond(304, headers);
  }
  respondBytes(exchange, 200, headers, document.bytes);
}
